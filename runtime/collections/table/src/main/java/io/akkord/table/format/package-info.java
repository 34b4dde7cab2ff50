/**
 * Provides options for reading tables from files and databases. Use them to override automatic detection. All option
 * types are immutable and thread-safe.
 */
package io.akkord.table.format;
