/** The commands that run graphs on a simulated cluster, in virtual time. */
@NullMarked
package io.akkord.cluster.cli.simulate;

import org.jspecify.annotations.NullMarked;
