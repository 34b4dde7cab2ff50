/** Sorted runs of encoded records: in memory, spilled, or as results. For this module, in the thread of one task. */
package io.akkord.bag.internal.run;
