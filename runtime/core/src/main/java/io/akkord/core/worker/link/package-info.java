/**
 * A worker's links to supervisors and to other workers. One thread at a time may use them.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.worker.link;
