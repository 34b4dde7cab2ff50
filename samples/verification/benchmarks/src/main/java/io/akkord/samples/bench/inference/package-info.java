/** The benchmark of batch inference on images. */
@NullMarked
package io.akkord.samples.bench.inference;

import org.jspecify.annotations.NullMarked;
