/**
 * What the worker of a node and the inline worker share. Task bodies run outside of the worker's lock, and everything
 * that touches the worker core runs under it.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.worker;
