/** A stream as a series of graphs, each with a bounded number of batches, and how a program takes it over. Any thread may use it. */
@NullMarked
package io.akkord.stream.internal.round;

import org.jspecify.annotations.NullMarked;
