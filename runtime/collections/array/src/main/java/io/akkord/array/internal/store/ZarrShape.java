package io.akkord.array.internal.store;

import io.akkord.array.DType;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.Optional;

/**
 * What a Zarr array holds.
 *
 * @param part lengths in which it is best read: a stored chunk, or as much of a shard as is not too large
 * @param version of the files, as {@link StoredPart} has it
 * @param packing what the attributes say about the meaning of the stored numbers
 */
public record ZarrShape(DType type, long[] shape, int[] part, Optional<String> version, Optional<Packing> packing) {

    /** A program may want a small part of a huge array, and should not wait for a listing of all of it. */
    private static final int MAX_LISTED_CHUNKS = 20_000;

    /** Reads a directory's metadata, and its attributes unless the stored numbers are wanted as they are. */
    public static ZarrShape of(ArrayFile directory, boolean isRaw) {
        ZarrArray array = ZarrArray.open(directory);
        try {
            int format = directory.resolve(Zarr.metadataName(3)).exists() ? 3 : 2;
            return new ZarrShape(
                    array.code().type(),
                    array.shape(),
                    array.part(),
                    Optional.of(
                            directory.resolve(Zarr.metadataName(format)).version() + versionOfChunks(directory, array)),
                    isRaw
                            ? Optional.empty()
                            : ZarrAttributes.read(directory, format, array.code())
                                    .packing());
        } catch (IOException e) {
            throw directory.failed("read", e);
        }
    }

    /** Other programs write chunks in place, and leave the metadata as it is. */
    private static String versionOfChunks(ArrayFile directory, ZarrArray array) throws IOException {
        if (Zarr.chunkCount(array) > MAX_LISTED_CHUNKS
                || Location.of(directory.located()).isWeb()) {
            return "";
        }
        try {
            return " "
                    + InputVersions.digest(Zarr.chunkFiles(directory).stream()
                            .map(InputVersions::versionOf)
                            .toList());
        } catch (AccessDeniedException _) {
            // Who may read need not be allowed to list.
            return "";
        }
    }
}
