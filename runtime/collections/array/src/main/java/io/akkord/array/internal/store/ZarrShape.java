package io.akkord.array.internal.store;

import io.akkord.array.DType;

/**
 * What a Zarr array holds.
 *
 * @param part lengths in which it is best read: a stored chunk, or as much of a shard as is not too large
 */
public record ZarrShape(DType type, long[] shape, int[] part) {

    /** Reads a directory's metadata. */
    public static ZarrShape of(ArrayFile directory) {
        ZarrArray array = ZarrArray.open(directory);
        return new ZarrShape(array.code().type(), array.shape(), array.part());
    }
}
