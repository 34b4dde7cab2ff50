/** The task that plans a query: DuckDB binds and optimises it, and its plan is walked into stages. For the library only, in the thread of that task. */
package io.akkord.table.internal.plan;
