/**
 * Provides stream sources and sinks for Kafka topics, and access to schema registries. The
 * public types are thread-safe.
 */
@NullMarked
package io.akkord.stream.kafka;

import org.jspecify.annotations.NullMarked;
