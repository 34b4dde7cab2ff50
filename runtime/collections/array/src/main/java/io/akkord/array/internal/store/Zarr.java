package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Region;
import io.akkord.array.internal.kernel.Rearrangement;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Operations that read and write parts of Zarr arrays. */
public final class Zarr {

    private static final String SECOND = ".zarray";
    private static final String THIRD = "zarr.json";

    private Zarr() {}

    /**
     * A chunk of a stored array.
     *
     * @param directory path or URL of the array; must mean the same on all workers
     * @param place of the chunk along each axis
     * @param shape of what of the chunk belongs to the array
     */
    public record Chunk(String directory, ZarrMeta meta, int[] place, int[] shape) {

        ArrayFile file() {
            return ArrayFile.of(directory).resolve(meta.chunkName(place));
        }
    }

    /** Reads a part. */
    public static Block readPart(StoredPart part) {
        ArrayFile directory = ArrayFile.of(part.path());
        ZarrArray array = ZarrArray.open(directory);
        part.check(array.code().type(), array.shape());
        return array.read(directory, part.region());
    }

    /** Reads a chunk by metadata that the task brings; stored graphs have such tasks. */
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

    /** Begins a save that writes its chunks in place of any array; stored graphs have such tasks. */
    public static String begin(String directory) {
        ArrayFile path = ArrayFile.of(directory);
        try {
            StagedZarr.requireWritable(path, true);
            path.resolve(SECOND).delete();
            path.resolve(THIRD).delete();
            return directory;
        } catch (IOException e) {
            throw path.notSaved(e);
        }
    }

    static String metadataName(int version) {
        return version == 2 ? SECOND : THIRD;
    }

    /** Whether a directory has the metadata of an array. */
    public static boolean exists(ArrayFile directory) throws IOException {
        return directory.resolve(SECOND).exists() || directory.resolve(THIRD).exists();
    }

    /** Writes a chunk after {@link #begin}. */
    public static String writeAfter(String begun, Chunk chunk, Block block) {
        return write(chunk, block);
    }

    /** Writes a chunk, whole or not at all, and returns its file's path. */
    public static String write(Chunk chunk, Block block) {
        ArrayFile file = chunk.file();
        file.write(Storage.Content.of(bytesOf(chunk, block)));
        return file.url();
    }

    static byte[] bytesOf(Chunk chunk, Block block) {
        Block whole = block;
        if (!Arrays.equals(block.shape(), chunk.meta().chunk())) {
            int[] origin = new int[block.rank()];
            whole = Rearrangement.assemble(
                    new Rearrangement.Assembly(chunk.meta().chunk(), List.of(origin)), List.of(block));
        }
        return ElementCode.parse(chunk.meta().code())
                .write(whole.data(), 0, whole.size())
                .array();
    }

    /** Writes the metadata, without which there is no array, and returns the directory. */
    public static String writeMeta(String directory, ZarrMeta meta, int version) {
        ArrayFile path = ArrayFile.of(directory);
        byte[] json = meta.json(version).getBytes(StandardCharsets.UTF_8);
        path.resolve(metadataName(version)).write(Storage.Content.of(json));
        return directory;
    }
}
