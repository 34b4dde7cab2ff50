/**
 * Runs the action of a table as a job, which is resumed after a crash and planned anew after a failure. The classes are for
 * the thread that calls the action.
 */
package io.akkord.table.internal.job;
