/**
 * Provides lazy, chunked n-dimensional arrays that follow NumPy's rules for shapes and types. Start with
 * {@link io.akkord.array.Chunked}, and with {@link io.akkord.array.ChunkedArrays} for files.
 *
 * <p>Applications need only this package. Expressions are immutable and thread-safe, and run when a session computes
 * them. The implementation uses OpenBLAS, and aircompressor for compressed files.
 */
@NullMarked
package io.akkord.array;

import org.jspecify.annotations.NullMarked;
