/** Reads the versions of events that are no longer written. Only {@code GraphEventSchema} uses this package. */
@NullMarked
package io.akkord.persistence.compat;

import org.jspecify.annotations.NullMarked;
