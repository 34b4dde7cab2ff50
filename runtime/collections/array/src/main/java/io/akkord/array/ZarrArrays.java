package io.akkord.array;

import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.api.internal.Recorded;
import io.akkord.array.internal.expr.Lowering;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.Sources;
import io.akkord.array.internal.store.StagedZarr;
import io.akkord.array.internal.store.StoredPart;
import io.akkord.array.internal.store.Zarr;
import io.akkord.array.internal.store.ZarrMeta;
import io.akkord.array.internal.store.ZarrShape;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads and writes arrays in versions 2 and 3 of the Zarr format.
 *
 * <p>The reader supports transposed and sharded arrays and blosc, zstd, lz4, gzip and zlib compression. Each stored
 * chunk becomes one chunk, except that shards above {@link Chunks#AUTO_BYTES} are divided. Arrays are written
 * uncompressed. A path or URL must identify the same directory on all workers and be permitted by their
 * {@code akkord.files.allow} setting.
 *
 * <p>{@link ChunkedArrays} writes an array immediately. The {@code saving} methods here only return a task for a graph of
 * your own, and nothing is written until that task is computed.
 *
 * <pre>{@code
 * Chunked temperature = ZarrArrays.open("temperature.zarr");
 * akkord.compute(ZarrArrays.saving(temperature.mean(0), "mean.zarr", 3));
 * }</pre>
 */
public final class ZarrArrays {

    private ZarrArrays() {}

    /**
     * Opens a Zarr directory as a lazy array, without reading its chunks.
     *
     * <p>As in xarray, the attributes {@code scale_factor} and {@code add_offset} are applied, and elements that equal
     * {@code _FillValue} or {@code missing_value} become NaN. {@link ChunkedArrays#rawZarr} gives the stored numbers.
     *
     * <p>Groups, irregular chunks, filters, bz2 and lzma compression, and string, date and structured elements are not
     * supported.
     *
     * @param directory the directory of a single array in version 2 or 3, which all workers must be able to read
     * @throws IllegalArgumentException if the directory contains no array or uses an unsupported feature
     */
    public static Chunked open(Path directory) {
        return open(ArrayFile.of(directory), false);
    }

    /** Opens a Zarr array by path or URL, like {@link #open(Path)}. */
    public static Chunked open(String url) {
        return open(ArrayFile.of(url), false);
    }

    static Chunked open(ArrayFile directory, boolean isRaw) {
        ZarrShape stored = Recorded.value("the Zarr array " + directory.url(), () -> ZarrShape.of(directory, isRaw));
        Chunks chunks = stored.shape().length == 0 ? Chunks.of() : Chunks.regular(stored.shape(), stored.part());
        String path = directory.url();
        Chunked raw = Chunked.of(new Node(
                "read-zarr",
                stored.type(),
                chunks,
                List.of(),
                (chunk, lowering) -> Task.call(
                        Zarr::readPart, new StoredPart(path, stored.type(), chunks.region(chunk), stored.version()))));
        return stored.packing().map(packing -> packing.unpack(raw)).orElse(raw);
    }

    /**
     * Returns a task that writes an array in Zarr format and returns the directory. <b>Nothing is written until the task
     * is computed.</b> Use {@link ChunkedArrays#writeZarr(Chunked, String, int)} to write immediately.
     *
     * <p>The writes are idempotent effects. The task fails if the directory holds an array or other files. Use
     * {@link #replacing} to overwrite an array.
     *
     * <p>The array is rechunked to the shape of its largest chunk. Each chunk is written uncompressed by a separate task,
     * so the array may be larger than memory.
     *
     * @param array the array to write; rechunk it first to choose the stored chunk size
     * @param directory a directory that all workers share
     * @param version the Zarr format version, 2 or 3
     * @throws IllegalArgumentException if the version is unsupported or the array is read from the same directory
     */
    @CheckReturnValue
    public static Task<String> saving(Chunked array, Path directory, int version) {
        return saving(array, ArrayFile.of(directory), version, false);
    }

    /**
     * Returns a task that writes an array to a path or URL, like {@link #saving(Chunked, Path, int)}. <b>Nothing is written
     * until the task is computed.</b> Use {@link ChunkedArrays#writeZarr(Chunked, String, int)} to write immediately.
     */
    @CheckReturnValue
    public static Task<String> saving(Chunked array, String url, int version) {
        return saving(array, ArrayFile.of(url), version, false);
    }

    /**
     * Same as {@link #saving(Chunked, Path, int)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    @CheckReturnValue
    public static Task<String> save(Chunked array, Path directory, int version) {
        return saving(array, directory, version);
    }

    /**
     * Returns a task like {@link #saving(Chunked, String, int)} that also overwrites an existing array, including its
     * attributes. That array remains if the write fails.
     */
    @CheckReturnValue
    public static Task<String> replacing(Chunked array, String url, int version) {
        return saving(array, ArrayFile.of(url), version, true);
    }

    static Task<String> saving(Chunked array, ArrayFile directory, int version, boolean overwrites) {
        if (version != 2 && version != 3) {
            throw new IllegalArgumentException("Zarr has the versions 2 and 3, not " + version);
        }
        int[] largest = storedChunk(array.chunks());
        Node node = (array.rank() == 0 ? array : array.rechunk(largest)).node();
        ZarrMeta meta = ZarrMeta.of(array.dtype(), array.shape(), largest, version);
        List<Task<Block>> tasks = new Lowering(List.of(node)).all(node);
        Sources.of(tasks).refuseZarr(directory);
        String path = directory.url();
        List<Zarr.Chunk> chunks = IntStream.range(0, tasks.size())
                .mapToObj(i -> new Zarr.Chunk(
                        path, meta, node.chunks().place(i), node.chunks().chunkShape(i)))
                .toList();
        Task<String> prefix = (overwrites
                        ? Task.call(StagedZarr::beginReplacement, path)
                        : Task.call(StagedZarr::begin, path))
                .effect();
        List<Task<StagedZarr.Part>> parts = IntStream.range(0, tasks.size())
                .mapToObj(i -> Task.combine(StagedZarr::write, prefix, Task.literal(chunks.get(i)), tasks.get(i))
                        .effect())
                .toList();
        return Task.combine(
                        StagedZarr::complete,
                        Task.literal(path),
                        Task.literal(meta),
                        Task.literal(version),
                        Task.gather(parts))
                .effect();
    }

    /** A workflow whose history has saved chunks of the first one's shape goes on with these. */
    private static int[] storedChunk(Chunks chunks) {
        int[] first = new int[chunks.rank()];
        int[] largest = new int[chunks.rank()];
        Arrays.setAll(first, axis -> Math.max(1, chunks.lengths(axis)[0]));
        Arrays.setAll(largest, axis -> IntStream.of(chunks.lengths(axis)).reduce(1, Math::max));
        return Arrays.equals(first, largest) || Recorded.mayAdd("Zarr chunks of the largest shape") ? largest : first;
    }
}
