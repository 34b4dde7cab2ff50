/**
 * Provides process functions with keyed state, timers and side outputs. A context and its state objects are valid only
 * during the call that received the context.
 */
@NullMarked
package io.akkord.stream.process;

import org.jspecify.annotations.NullMarked;
