/** Benchmarks of large clusters: many real workers in a few JVMs, and stand-ins for more. Classes are for one thread unless they say otherwise. */
@NullMarked
package io.akkord.samples.bench.cluster;

import org.jspecify.annotations.NullMarked;
