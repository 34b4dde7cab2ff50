/**
 * The benchmark of many graphs that compete for one cluster, which the command line runs. One thread drives each case,
 * and only the operations in {@link io.akkord.samples.bench.sharing.Sleepers} run on the workers.
 */
@NullMarked
package io.akkord.samples.bench.sharing;

import org.jspecify.annotations.NullMarked;
