/** Raises a PostgreSQL journal of an earlier release to the present version before it is written. */
@NullMarked
package io.akkord.persistence.migration;

import org.jspecify.annotations.NullMarked;
