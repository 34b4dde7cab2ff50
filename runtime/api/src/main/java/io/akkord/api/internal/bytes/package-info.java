/** The reader and the writer of numbers, bytes and texts in binary formats. An object is for one thread. */
@NullMarked
package io.akkord.api.internal.bytes;

import org.jspecify.annotations.NullMarked;
