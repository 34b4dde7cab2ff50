/** The benchmark of learning. */
@NullMarked
package io.akkord.samples.bench.learn;

import org.jspecify.annotations.NullMarked;
