/**
 * Converts between tables and values whose class does not declare their columns, such as rows, maps and arrays. Its classes are
 * immutable or for one thread.
 */
package io.akkord.table.internal.convert;
