/**
 * A saga of five steps, a fake of its providers, and the command that sweeps it.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.samples.sweep;
