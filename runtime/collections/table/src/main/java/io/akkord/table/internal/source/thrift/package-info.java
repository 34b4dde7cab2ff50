/** Thrift's compact protocol, in which Parquet describes itself. For sources and exchanges only; an object is for one thread. */
package io.akkord.table.internal.source.thrift;
