/** Contains the immutable records that streams produce, and the exception for permanent stream failures. */
@NullMarked
package io.akkord.stream.value;

import org.jspecify.annotations.NullMarked;
