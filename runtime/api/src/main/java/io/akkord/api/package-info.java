/**
 * Provides the core API for building and running durable task graphs. Describe work with {@link io.akkord.api.Task},
 * run it in a {@link io.akkord.api.Session}, and follow its progress through a {@link io.akkord.api.GraphHandle}.
 *
 * <p>This package depends only on the JDK. Its value types are immutable and thread-safe unless their documentation
 * states otherwise.
 */
@NullMarked
package io.akkord.api;

import org.jspecify.annotations.NullMarked;
