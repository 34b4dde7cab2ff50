/** The commands that show graphs and nodes. The command line finds them as services; for its thread. */
@NullMarked
package io.akkord.cluster.console;

import org.jspecify.annotations.NullMarked;
