/** What operators ask of running tasks and do to graphs, on the side of the client. For the command line and the console; safe for use by several threads. */
@NullMarked
package io.akkord.actors.operator;

import org.jspecify.annotations.NullMarked;
