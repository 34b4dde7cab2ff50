/**
 * Provides a CSV source and a Parquet sink for streams. Both are thread-safe and require the {@code akkord-table}
 * dependency.
 */
@NullMarked
package io.akkord.stream.table;

import org.jspecify.annotations.NullMarked;
