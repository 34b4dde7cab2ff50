/** Streams from topic to topic, exactly once, measured from outside. */
@NullMarked
package io.akkord.samples.bench.stream;

import org.jspecify.annotations.NullMarked;
