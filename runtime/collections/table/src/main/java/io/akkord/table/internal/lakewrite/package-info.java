/** How a table reaches the optional module that writes Delta Lake. Its services run in the program, and are thread-safe. */
package io.akkord.table.internal.lakewrite;
