/** Hands rows that Java has read to DuckDB, as a plain Parquet file. For sources and exchanges only; an object is for one thread. */
package io.akkord.table.internal.source.staging;
