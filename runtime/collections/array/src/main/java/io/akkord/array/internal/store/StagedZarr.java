package io.akkord.array.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.Surroundings;
import io.akkord.array.Block;
import io.akkord.array.Shapes;
import io.akkord.array.internal.commit.ArrayCommit;
import io.akkord.array.internal.commit.ArrayFolder;
import io.akkord.array.internal.commit.WrittenFile;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/**
 * Operations that save a Zarr array. The chunks wait under hidden names for an {@link ArrayCommit}. Where a move is a copy, and
 * there is no array to keep, they take their places at once if these are free.
 */
public final class StagedZarr {

    /** A bucket creates no larger file on the condition that it is absent. */
    private static final int MAX_BYTES_IN_PLACE = 256 << 20;

    /** A written chunk, whose two files are the same if it is in its place already. */
    public record Part(String file, String target, long checksum) {}

    private StagedZarr() {}

    /** Returns how the names of the waiting chunks begin, or fails if there is an array. */
    public static String begin(String directory) {
        return prefixFor(ArrayFile.of(directory), false);
    }

    /** Like {@link #begin}, for a write that may replace an array. */
    public static String beginReplacement(String directory) {
        return prefixFor(ArrayFile.of(directory), true);
    }

    private static String prefixFor(ArrayFile path, boolean mayReplace) {
        try {
            boolean replaces = requireWritable(path, mayReplace);
            if (!replaces && path.path().isEmpty()) {
                path.folder(ArrayFolder.Format.ZARR).markUnfinished();
            }
            return (replaces ? ArrayFolder.REPLACEMENT : ArrayFolder.NEW) + Surroundings.uniqueId() + "-";
        } catch (IOException e) {
            throw path.notSaved(e);
        }
    }

    /** Returns whether there is an array to replace. */
    public static boolean requireWritable(ArrayFile path, boolean mayReplace) throws IOException {
        ZarrGroups.requireIndependent(path);
        return path.folder(ArrayFolder.Format.ZARR).requireWritable(mayReplace);
    }

    /** @param prefix the result of {@link #begin} */
    public static Part write(String prefix, Zarr.Chunk chunk, Block block) {
        ArrayFile target = chunk.file();
        byte[] bytes = Zarr.bytesOf(chunk, block);
        Storage.Content content = Storage.Content.of(bytes);
        try {
            boolean isPlaced = target.path().isEmpty()
                    && prefix.startsWith(ArrayFolder.NEW)
                    && bytes.length <= MAX_BYTES_IN_PLACE
                    && Storage.guarded().createIfAbsent(target.url(), content);
            String name = prefix + chunk.meta().chunkName(chunk.place()).replace('/', '.');
            ArrayFile file = isPlaced ? target : ArrayFile.of(chunk.directory()).resolve(name);
            if (!isPlaced) {
                file.write(content);
            }
            return new Part(file.located(), target.located(), WrittenFile.checksumOf(content));
        } catch (IOException e) {
            throw target.failed("write", e);
        }
    }

    /** Can be repeated after a crash at any point. */
    public static String complete(String directory, ZarrMeta meta, int version, List<Part> parts) {
        ArrayFile path = ArrayFile.of(directory);
        ArrayFolder folder = path.folder(ArrayFolder.Format.ZARR);
        long size = Shapes.size(meta.chunk()) * ElementCode.parse(meta.code()).width();
        List<WrittenFile> chunks = parts.stream()
                .map(part -> new WrittenFile(folder.pathOf(part.file), folder.pathOf(part.target), size, part.checksum))
                .toList();
        byte[] json = meta.json(version).getBytes(UTF_8);
        try {
            ZarrGroups.requireIndependent(path);
            ZarrGroups.requireVersion(path, version);
            long checksum = WrittenFile.checksumOf(Storage.Content.of(json));
            // Each attempt must find the same name, and no other write.
            String name =
                    ArrayFolder.NEW + UUID.nameUUIDFromBytes(chunks.toString().getBytes(UTF_8));
            path.resolve(name).write(Storage.Content.of(json));
            new ArrayCommit(folder, new WrittenFile(name, Zarr.metadataName(version), json.length, checksum), chunks)
                    .run();
            return directory;
        } catch (IOException e) {
            throw path.notSaved(e);
        }
    }
}
