/**
 * How records stream through one task: steps that pull from each other, and an ending that makes the result. For this module.
 * Steps and endings are records that travel; what they open belongs to the thread of the task.
 */
package io.akkord.bag.internal.flow;
