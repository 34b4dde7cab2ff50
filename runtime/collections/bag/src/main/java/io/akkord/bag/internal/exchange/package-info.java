/**
 * Both halves of each exchange: an ending that sorts a partition and cuts it into parts, and a step that merges the parts of all
 * producers. For this module, in the thread of one task.
 */
package io.akkord.bag.internal.exchange;
