/**
 * Provides lazy, distributed tables that you query with SQL or Java methods. Start with {@link io.akkord.table.Tables}.
 * Tables and expressions can be shared between threads.
 */
package io.akkord.table;
