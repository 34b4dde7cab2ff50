/**
 * Runs the benchmarks of the performance page and writes its tables, for the maintainers of a checkout. Everything here
 * is for one thread.
 */
@NullMarked
package io.akkord.samples.bench.report;

import org.jspecify.annotations.NullMarked;
