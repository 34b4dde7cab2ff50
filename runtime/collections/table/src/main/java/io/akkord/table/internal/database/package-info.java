/**
 * Writes tables to relational databases, for {@code TableWriter}. Tasks fill a staging table, and one effect moves its rows to the
 * destination. The records are immutable, and an object that holds a connection belongs to one task.
 */
package io.akkord.table.internal.database;
