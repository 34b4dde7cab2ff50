/** The commands that start, end and set up nodes. */
@NullMarked
package io.akkord.cluster.cli.node;

import org.jspecify.annotations.NullMarked;
