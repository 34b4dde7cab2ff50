package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.internal.kernel.Rearrangement;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Operations that read and write parts of Zarr arrays. */
public final class Zarr {

    private static final Pattern CHUNK = Pattern.compile("(c|\\d+)(\\.\\d+)*");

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

        public ArrayFile file() {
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

    public static String metadataName(int version) {
        return version == 2 ? SECOND : THIRD;
    }

    /** Whether a directory has the metadata of an array. */
    public static boolean exists(ArrayFile directory) throws IOException {
        return directory.resolve(SECOND).exists() || directory.resolve(THIRD).exists();
    }

    /** Returns the files of the chunks if a directory has an array with one for each, as Akkord writes it. */
    public static Optional<List<StoredFile>> allChunks(ArrayFile directory) throws IOException {
        if (!exists(directory)) {
            return Optional.empty();
        }
        List<StoredFile> files = chunkFiles(directory);
        return files.size() >= chunkCount(ZarrArray.open(directory)) ? Optional.of(files) : Optional.empty();
    }

    static double chunkCount(ZarrArray array) {
        return IntStream.range(0, array.shape().length)
                .mapToDouble(axis ->
                        (double) Math.ceilDiv(array.shape()[axis], array.grid().chunk()[axis]))
                .reduce(1, (product, count) -> product * count);
    }

    static List<StoredFile> chunkFiles(ArrayFile directory) throws IOException {
        return Storage.guarded().files(directory.located(), Integer.MAX_VALUE).stream()
                .filter(file -> CHUNK.matcher(file.name()).matches())
                .toList();
    }

    public static byte[] bytesOf(Chunk chunk, Block block) {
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
}
