/**
 * Stores the values whose classes a program has bound to Akka Serialization Jackson. For sessions and workers, in any thread. Only
 * {@code BoundSerializer} needs that optional module.
 */
@NullMarked
package io.akkord.actors.jackson;

import org.jspecify.annotations.NullMarked;
