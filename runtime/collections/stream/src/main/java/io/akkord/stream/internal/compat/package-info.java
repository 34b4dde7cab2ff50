/**
 * The stream engine of release 0.2, which runs streams at cluster version 2 and converts them afterwards. Stored graphs
 * depend on its behavior. Only {@code Takeover} uses this package, from any thread.
 */
@NullMarked
package io.akkord.stream.internal.compat;

import org.jspecify.annotations.NullMarked;
