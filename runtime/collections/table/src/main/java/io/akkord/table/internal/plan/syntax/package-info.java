/** DuckDB's syntax trees, and expressions over columns that have one name in a whole plan. For the planner, in the thread of its task. */
package io.akkord.table.internal.plan.syntax;
