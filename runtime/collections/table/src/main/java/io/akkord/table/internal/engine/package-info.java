/** DuckDB on a worker, and what goes into and out of it. For the library only; a workspace belongs to the thread of its task. */
package io.akkord.table.internal.engine;
