package io.akkord.array;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.InputVersions;
import io.akkord.array.internal.store.OutputVersions;
import io.akkord.array.internal.store.Stack;
import io.akkord.array.internal.store.Zarr;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Opens arrays from files, and computes and writes arrays in a session. Instances are immutable and thread-safe.
 *
 * <p>Opening an array returns a lazy {@link Chunked}, whereas computing and writing run a graph and block until it
 * finishes. Arrays belong to no session, so those of {@link Create} and {@link Randoms} can be computed and written too.
 * A path or URL must identify the same file in the calling program and on all workers, and be permitted by the workers'
 * {@code akkord.files.allow} setting.
 *
 * <pre>{@code
 * ChunkedArrays arrays = ChunkedArrays.in(akkord);
 * Chunked temperature = arrays.zarr("temperature.zarr");
 * arrays.writeZarr(temperature.mean(0), "mean.zarr");
 * }</pre>
 */
public final class ChunkedArrays {

    private final Session session;
    private final @Nullable String graph;
    private final boolean overwrites;

    private ChunkedArrays(Session session, @Nullable String graph, boolean overwrites) {
        this.session = session;
        this.graph = graph;
        this.overwrites = overwrites;
    }

    /**
     * Returns an instance that computes and writes arrays in the given session.
     *
     * @param session the session, which must stay open until the last computation or write has finished
     */
    public static ChunkedArrays in(Session session) {
        return new ChunkedArrays(session, null, false);
    }

    /**
     * Returns a copy that runs one write or computation as a {@linkplain Session#compute(String, Task) named graph}. If
     * the program is killed and makes the same call again, the graph resumes, and a write skips the chunks that are
     * recorded as written.
     *
     * <p>Repeating a finished call returns its recorded result and writes nothing. It throws a
     * {@link io.akkord.api.GraphRejectedException} if the input files have changed or the output has changed. So does
     * another expression or destination under the same name, so use a different name for each call.
     *
     * <pre>{@code
     * ChunkedArrays.in(akkord).named("noise").writeZarr(Randoms.seeded(42).normal(1_000, 1_000), "noise.zarr");
     * }</pre>
     *
     * @param graph the non-empty name of the graph
     */
    public ChunkedArrays named(String graph) {
        return new ChunkedArrays(session, graph, overwrites);
    }

    /**
     * Returns a copy whose writes replace an existing array, which remains if the write fails. By default, they refuse a
     * directory that holds an array.
     */
    public ChunkedArrays overwrite() {
        return new ChunkedArrays(session, graph, true);
    }

    /**
     * Opens a Zarr array of version 2 or 3, without reading its chunks. As in xarray, the attributes {@code scale_factor}
     * and {@code add_offset} are applied, and elements that equal {@code _FillValue} or {@code missing_value} become NaN.
     *
     * @param url the path or URL of the array's directory
     * @throws IllegalArgumentException if the directory contains no array or uses an unsupported feature
     * @see ZarrArrays
     */
    public Chunked zarr(String url) {
        return ZarrArrays.open(url);
    }

    /**
     * Opens a Zarr array like {@link #zarr}, but ignores its attributes and gives the numbers as they are stored. This
     * corresponds to xarray's {@code mask_and_scale=False}.
     *
     * @param url the path or URL of the array's directory
     */
    public Chunked rawZarr(String url) {
        return ZarrArrays.open(ArrayFile.of(url), true);
    }

    /**
     * Opens an {@code .npy} file with chunks of about {@link Chunks#AUTO_BYTES}, reading only its header.
     *
     * @param url the path or URL of the file
     * @see NumpyFiles#open(String, Chunks)
     */
    public Chunked npy(String url) {
        return NumpyFiles.open(url);
    }

    /**
     * Reads an array from an {@code .npz} archive immediately. The elements are sent with each graph that uses them.
     *
     * @param url the path or URL of the archive
     * @param name the name of the array in the archive
     */
    public Chunked npz(String url, String name) {
        return NumpyFiles.openArchive(url, name);
    }

    /**
     * Opens the files {@code 0.npy}, {@code 1.npy} and so on as one array with a chunk per file, reading only their
     * headers.
     *
     * @param url the path or URL of the directory
     * @throws IllegalArgumentException if the directory has no such files or their numbering has a gap
     * @see NumpyFiles#stack(String...)
     */
    public Chunked npyStack(String url) {
        return NumpyFiles.openStack(url);
    }

    /**
     * Computes an entire array like {@link Chunked#compute(Session)}, under the {@linkplain #named graph name} if there
     * is one.
     */
    public Block compute(Chunked array) {
        Task<Block> task = array.task();
        if (graph != null) {
            InputVersions.check(session, graph, task);
        }
        return run(task);
    }

    /** Writes an array in version 3 of the Zarr format, like {@link #writeZarr(Chunked, String, int)}. */
    public void writeZarr(Chunked array, String url) {
        writeZarr(array, url, 3);
    }

    /**
     * Writes an array in Zarr format, and blocks until it is complete. Each chunk is written uncompressed by a separate
     * task, so the array may be larger than memory.
     *
     * <p>The directory must be empty or absent, unless it holds an array and you call {@link #overwrite}.
     *
     * @param array the array to write, whose largest chunk determines the shape of the stored chunks
     * @param url the path or URL of the array's directory
     * @param version the Zarr format version, 2 or 3
     * @throws IllegalArgumentException if the version is unsupported or the array is read from the same directory
     * @throws io.akkord.api.TaskFailedException if the directory is refused, or a chunk cannot be computed or written
     * @see ZarrArrays#saving(Chunked, String, int)
     */
    public void writeZarr(Chunked array, String url, int version) {
        ArrayFile directory = ArrayFile.of(url);
        write(ZarrArrays.saving(array, directory, version, overwrites), directory, _ -> Zarr.allChunks(directory));
    }

    /**
     * Writes an array as the files {@code 0.npy}, {@code 1.npy} and so on, and blocks until all are complete. There is
     * one file per chunk along the first axis, and chunks along other axes are merged.
     *
     * <p>An existing stack is refused unless you call {@link #overwrite}. Prefer Zarr in object stores, where
     * completing a stack copies every file to its final name.
     *
     * @param array an array with at least one axis
     * @param url the path or URL of the directory
     * @return the paths or URLs of the files, in the order of their numbers
     * @throws IllegalArgumentException if the array has no axis or is read from the stack in the same directory
     * @throws io.akkord.api.TaskFailedException if the directory is refused, or a chunk cannot be computed or written
     * @see NumpyFiles#savingStack(Chunked, String)
     */
    public List<String> writeNpyStack(Chunked array, String url) {
        return write(
                Task.gather(NumpyFiles.savingStack(array, url, overwrites)),
                ArrayFile.of(url),
                files -> Stack.allFiles(ArrayFile.of(url), files.size()));
    }

    /** Lists the files of an output, or nothing if one is missing. */
    private interface Output<T> {
        Optional<List<StoredFile>> files(T result) throws IOException;
    }

    private <T> T write(Task<T> task, ArrayFile directory, Output<T> output) {
        String name = graph;
        if (name == null) {
            return run(task);
        }
        boolean isRepeated = InputVersions.check(session, name, task);
        T result = run(task);
        new OutputVersions(session, name, directory.toString())
                .check(
                        isRepeated,
                        () -> output.files(result)
                                .orElseThrow(() -> InputVersions.refusal(
                                        name, "its output " + directory + " or a part of it has been deleted")));
        return result;
    }

    private <T> T run(Task<T> task) {
        return graph == null ? session.compute(task) : session.compute(graph, task);
    }
}
