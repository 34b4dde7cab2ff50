/** Decodes the Blosc format, in which Zarr arrays are often compressed. */
@NullMarked
package io.akkord.array.internal.blosc;

import org.jspecify.annotations.NullMarked;
