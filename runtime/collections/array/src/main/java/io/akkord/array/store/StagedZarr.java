package io.akkord.array.store;

import io.akkord.api.internal.Surroundings;
import io.akkord.array.Block;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.store.Concurrently;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * Operations that save a Zarr array without touching the one before it until all chunks are written. The chunks wait under
 * hidden names, and one task moves them to their places. In a directory without an array they are written there at once.
 */
public final class StagedZarr {

    /** A written chunk, whose two files are the same if it is in its place already. */
    public record Part(String file, String target, long checksum) {}

    private StagedZarr() {}

    /** Returns how the names of the waiting chunks begin, or the empty string if there is no array to keep. */
    public static String begin(String directory) {
        ArrayFile path = ArrayFile.of(directory);
        try {
            Zarr.refuseGroup(path);
            return Zarr.exists(path) ? ".part-" + Surroundings.uniqueId() + "-" : "";
        } catch (IOException e) {
            throw path.failed("replace the array in", e);
        }
    }

    public static Part write(String prefix, Zarr.Chunk chunk, Block block) {
        String name = chunk.meta().chunkName(chunk.place());
        ArrayFile file =
                ArrayFile.of(chunk.directory()).resolve(prefix.isEmpty() ? name : prefix + name.replace('/', '.'));
        byte[] bytes = Zarr.bytesOf(chunk, block);
        file.write(Storage.Content.of(bytes));
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return new Part(file.located(), chunk.file().located(), checksum.getValue());
    }

    /** Can be repeated after a crash at any point. The directory has no metadata while it has chunks of both arrays. */
    public static String complete(String directory, ZarrMeta meta, int version, List<Part> parts) {
        ArrayFile path = ArrayFile.of(directory);
        Storage storage = path.storage();
        List<Part> staged =
                parts.stream().filter(part -> !part.file.equals(part.target)).toList();
        try {
            List<Part> waiting = Concurrently.map(staged, part -> unlessMoved(storage, part)).stream()
                    .flatMap(Optional::stream)
                    .toList();
            if (!waiting.isEmpty()) {
                Zarr.begin(directory);
            }
            Concurrently.map(waiting, part -> {
                storage.move(part.file, part.target);
                return part;
            });
        } catch (IOException e) {
            throw path.failed("replace the array in", e);
        }
        return Zarr.writeMeta(directory, meta, version);
    }

    /** The checksum tells a chunk that an earlier try has moved from one of the old array whose successor was deleted. */
    private static Optional<Part> unlessMoved(Storage storage, Part part) throws IOException {
        if (storage.find(part.file).isPresent()) {
            return Optional.of(part);
        }
        Optional<StoredFile> target = storage.find(part.target);
        if (target.isEmpty() || checksumOf(storage, target.get()) != part.checksum) {
            throw new IllegalStateException(ArrayFile.of(part.file) + ", which was to become "
                    + ArrayFile.of(part.target) + ", has been deleted; save the array again");
        }
        return Optional.empty();
    }

    private static long checksumOf(Storage storage, StoredFile file) throws IOException {
        try (CheckedInputStream in = new CheckedInputStream(storage.open(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return in.getChecksum().getValue();
        }
    }
}
