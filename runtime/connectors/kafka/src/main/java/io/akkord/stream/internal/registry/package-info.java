/** Implements {@link io.akkord.stream.kafka.SchemaRegistry}. All classes are safe for use by several threads. */
@NullMarked
package io.akkord.stream.internal.registry;

import org.jspecify.annotations.NullMarked;
