/**
 * Serves results, and puts inputs from other workers and from the checkpoint store into a worker's result store. On a
 * node, it runs on the fetch and reader threads.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.fetch;
