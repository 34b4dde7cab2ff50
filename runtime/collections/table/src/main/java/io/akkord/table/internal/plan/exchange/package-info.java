/** Decides where rows must meet for each relational operator, and cuts a query into stages there. For the planner, in the thread of its task. */
package io.akkord.table.internal.plan.exchange;
