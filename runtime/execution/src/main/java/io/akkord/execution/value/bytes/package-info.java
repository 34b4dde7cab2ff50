/**
 * The numbers, texts and raw bytes of which encoded values consist, in arrays and in streams. Nothing here knows tags or classes.
 * Each reader and writer is used by one thread.
 */
@NullMarked
package io.akkord.execution.value.bytes;

import org.jspecify.annotations.NullMarked;
