/** Runs the recorded batches of a stream of release 0.2 under its rules, and converts its state. */
@NullMarked
package io.akkord.legacy.stream;

import org.jspecify.annotations.NullMarked;
