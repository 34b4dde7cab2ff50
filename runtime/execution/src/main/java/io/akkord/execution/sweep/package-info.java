/**
 * Runs a program once for each of its points and each disturbance, on a fresh inline cluster. Only one thread of a
 * run is active at a time, so its state needs no lock.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.execution.sweep;
