/**
 * Defines the interfaces for custom sources and sinks. Implementations are serialized with the stream's program, and
 * may be called from any thread of a worker.
 */
@NullMarked
package io.akkord.stream.connect;

import org.jspecify.annotations.NullMarked;
