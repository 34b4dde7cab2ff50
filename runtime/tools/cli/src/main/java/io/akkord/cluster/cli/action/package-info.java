/** What operators do to one graph or to many. The command line and the console share it. Its classes are safe for use by several threads. */
@NullMarked
package io.akkord.cluster.cli.action;

import org.jspecify.annotations.NullMarked;
