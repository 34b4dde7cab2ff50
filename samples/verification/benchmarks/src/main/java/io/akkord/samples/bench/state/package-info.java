/** Measures how the cost of a stream's batch depends on the size of its state. Only the command line imports it. */
@NullMarked
package io.akkord.samples.bench.state;

import org.jspecify.annotations.NullMarked;
