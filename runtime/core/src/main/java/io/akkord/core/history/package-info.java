/** A graph at each of its events, without replaying them again: for the console and traces. One thread at a time. */
@NullMarked
package io.akkord.core.history;

import org.jspecify.annotations.NullMarked;
