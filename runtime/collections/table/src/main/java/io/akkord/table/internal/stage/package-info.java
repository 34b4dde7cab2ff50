/** Plans as they are stored, and the task that runs one partition of a stage. For the library only; values, for any thread. */
package io.akkord.table.internal.stage;
