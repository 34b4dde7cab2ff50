/** Streams under faults: in processes that are killed, and in virtual time. */
@NullMarked
package io.akkord.samples.streams;

import org.jspecify.annotations.NullMarked;
