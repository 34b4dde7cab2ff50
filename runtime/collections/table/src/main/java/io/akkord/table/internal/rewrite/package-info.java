/** Spreads operators that seem to need all rows in one task, by rewriting them with exchanges, joins and groupings. For the thread that plans. */
package io.akkord.table.internal.rewrite;
