package io.akkord.array.internal.store;

import io.akkord.array.DType;
import java.io.IOException;
import java.util.Optional;

/**
 * What a Zarr array holds.
 *
 * @param part lengths in which it is best read: a stored chunk, or as much of a shard as is not too large
 * @param version of the metadata, as {@link StoredPart} has it
 * @param packing what the attributes say about the meaning of the stored numbers
 */
public record ZarrShape(DType type, long[] shape, int[] part, Optional<String> version, Optional<Packing> packing) {

    /** Reads a directory's metadata, and its attributes unless the stored numbers are wanted as they are. */
    public static ZarrShape of(ArrayFile directory, boolean isRaw) {
        ZarrArray array = ZarrArray.open(directory);
        try {
            int format = directory.resolve(Zarr.metadataName(3)).exists() ? 3 : 2;
            return new ZarrShape(
                    array.code().type(),
                    array.shape(),
                    array.part(),
                    Optional.of(directory.resolve(Zarr.metadataName(format)).version()),
                    isRaw
                            ? Optional.empty()
                            : ZarrAttributes.read(directory, format, array.code())
                                    .packing());
        } catch (IOException e) {
            throw directory.failed("read", e);
        }
    }
}
