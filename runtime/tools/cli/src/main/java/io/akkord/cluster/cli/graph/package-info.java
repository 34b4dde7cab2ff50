/** The commands about the graphs of a running cluster. */
@NullMarked
package io.akkord.cluster.cli.graph;

import org.jspecify.annotations.NullMarked;
