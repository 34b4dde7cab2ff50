/**
 * The stream engine of release 0.2, which ends the rounds that it began, and converts their streams. Stored graphs
 * depend on its behavior. Only {@code Takeover} uses this package, from any thread.
 */
@NullMarked
package io.akkord.stream.internal.compat;

import org.jspecify.annotations.NullMarked;
