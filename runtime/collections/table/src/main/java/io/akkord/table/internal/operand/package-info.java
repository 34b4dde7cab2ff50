/**
 * Rewrites a query before it is planned, so that a value from outside the engine follows the column that it meets. The planner uses
 * these classes in one thread.
 */
package io.akkord.table.internal.operand;
