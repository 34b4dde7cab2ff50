/**
 * Provides the types shared throughout the table API: columns, intervals, output formats and errors. The value types
 * are immutable and thread-safe.
 */
package io.akkord.table.schema;
