/**
 * Provides exactly-once stream processing with event-time windows, joins and keyed state. Start with
 * {@link io.akkord.stream.Streams}. All public types are immutable and thread-safe.
 */
@NullMarked
package io.akkord.stream;

import org.jspecify.annotations.NullMarked;
