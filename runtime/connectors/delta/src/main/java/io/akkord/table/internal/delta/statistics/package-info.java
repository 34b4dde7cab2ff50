/** Describes data files to the readers that skip them. */
@NullMarked
package io.akkord.table.internal.delta.statistics;

import org.jspecify.annotations.NullMarked;
