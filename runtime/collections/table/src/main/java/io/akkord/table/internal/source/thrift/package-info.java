/** Thrift's compact protocol, in which Parquet describes itself. For sources and exchanges only. */
package io.akkord.table.internal.source.thrift;
