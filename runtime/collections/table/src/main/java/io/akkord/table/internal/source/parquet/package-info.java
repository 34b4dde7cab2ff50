/** Tables of Parquet files. For the library only; what is public is a value, for any thread. */
package io.akkord.table.internal.source.parquet;
