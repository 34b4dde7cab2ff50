package io.akkord.legacy.array;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.internal.commit.WrittenFile;
import io.akkord.array.internal.kernel.Rearrangement;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.ByteCodec;
import io.akkord.array.internal.store.ChunkCoding;
import io.akkord.array.internal.store.ChunkGrid;
import io.akkord.array.internal.store.ChunkNames;
import io.akkord.array.internal.store.ElementCode;
import io.akkord.array.internal.store.FillValue;
import io.akkord.array.internal.store.StagedZarr;
import io.akkord.array.internal.store.Zarr;
import io.akkord.array.internal.store.Zarr.Chunk;
import io.akkord.array.internal.store.ZarrArray;
import io.akkord.array.internal.store.ZarrMeta;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Operations on the chunks of Zarr arrays, which write them in their places without a commit. */
public final class InPlaceZarr {

    private InPlaceZarr() {}

    /** Reads a chunk by metadata that the task brings. */
    public static Block read(Chunk chunk) {
        ZarrMeta meta = chunk.meta();
        ElementCode code = ElementCode.parse(meta.code());
        List<ByteCodec> codecs = meta.codec().equals("none") ? List.of() : List.of(ByteCodec.of(meta.codec()));
        ZarrArray array = new ZarrArray(
                code,
                meta.shape(),
                new ChunkGrid(meta.chunk()),
                new ChunkNames(meta.prefix(), meta.separator()),
                new ChunkCoding.Packed(codecs, new ChunkCoding.Elements(code)),
                new FillValue(Rearrangement.filled(code.type(), meta.fill(), 1)));
        long[] from = new long[chunk.place().length];
        Arrays.setAll(from, axis -> (long) chunk.place()[axis] * meta.chunk()[axis]);
        return array.read(ArrayFile.of(chunk.directory()), new Region(from, chunk.shape(), meta.shape()));
    }

    /** Begins a save that writes its chunks in place of any array. */
    public static String begin(String directory) {
        ArrayFile path = ArrayFile.of(directory);
        try {
            StagedZarr.requireWritable(path, true);
            path.resolve(Zarr.metadataName(2)).delete();
            path.resolve(Zarr.metadataName(3)).delete();
            return directory;
        } catch (IOException e) {
            throw path.notSaved(e);
        }
    }

    /** Writes a chunk after {@link #begin}. */
    public static String writeAfter(String begun, Chunk chunk, Block block) {
        return write(chunk, block);
    }

    /** Writes a chunk, whole or not at all, and returns its file's path. */
    public static String write(Chunk chunk, Block block) {
        ArrayFile file = chunk.file();
        file.write(Storage.Content.of(Zarr.bytesOf(chunk, block)));
        return file.url();
    }

    /** Writes the metadata, without which there is no array, and returns the directory. */
    public static String finish(String directory, ZarrMeta meta, int version, List<String> written) {
        ArrayFile path = ArrayFile.of(directory);
        byte[] json = meta.json(version).getBytes(StandardCharsets.UTF_8);
        path.resolve(Zarr.metadataName(version)).write(Storage.Content.of(json));
        return directory;
    }

    /** Writes a chunk of a staged save. An empty prefix asked for its place, in a directory without an array. */
    public static StagedZarr.Part writeStaged(String prefix, Chunk chunk, Block block) throws IOException {
        if (!prefix.isEmpty()) {
            return StagedZarr.write(prefix, chunk, block);
        }
        Storage.Content content = Storage.Content.of(Zarr.bytesOf(chunk, block));
        ArrayFile file = chunk.file();
        file.write(content);
        return new StagedZarr.Part(file.located(), file.located(), WrittenFile.checksumOf(content));
    }
}
