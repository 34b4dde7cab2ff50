package io.akkord.array;

import io.akkord.api.Operation2;
import io.akkord.api.Task;
import io.akkord.api.internal.CheckReturnValue;
import io.akkord.api.internal.Recorded;
import io.akkord.array.internal.expr.Lowering;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.store.ArrayFile;
import io.akkord.array.internal.store.DaskInfo;
import io.akkord.array.internal.store.Npy;
import io.akkord.array.internal.store.NpyShape;
import io.akkord.array.internal.store.Npz;
import io.akkord.array.internal.store.Sources;
import io.akkord.array.internal.store.Stack;
import io.akkord.array.internal.store.StoredPart;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads and writes arrays in NumPy's file formats.
 *
 * <p>Opening an {@code .npy} file reads only its header, and each chunk's task later reads its own part. The path or
 * URL must therefore identify the same file on all workers and be permitted by their {@code akkord.files.allow}
 * setting.
 *
 * <p>{@link ChunkedArrays} writes an array immediately. The {@code savingStack} methods here only return tasks for a graph
 * of your own, and nothing is written until those tasks are computed.
 *
 * <pre>{@code
 * Chunked values = NumpyFiles.open("values.npy");
 * akkord.compute(NumpyFiles.savingStack(values.times(2), "doubled"));
 * }</pre>
 */
public final class NumpyFiles {

    private NumpyFiles() {}

    /**
     * Opens an {@code .npy} file as a lazy array with chunks of about {@link Chunks#AUTO_BYTES}.
     *
     * <p>The header is read immediately, and workers read the elements when the array is computed. Integers of 8 or 16
     * bits become ints, {@code uint32} and {@code uint64} become longs, and {@code float16} becomes float.
     *
     * @param path a path that identifies the same file in the calling program and on all workers
     */
    public static Chunked open(Path path) {
        return open(ArrayFile.of(path).url());
    }

    /**
     * Opens an {@code .npy} file by path or URL, like {@link #open(Path)}.
     *
     * <p>The header is read immediately, and workers read the elements when the array is computed. Integers of 8 or 16
     * bits become ints, {@code uint32} and {@code uint64} become longs, and {@code float16} becomes float.
     *
     * @param url a path or URL that the calling program and all workers can read
     */
    public static Chunked open(String url) {
        NpyShape file = shapeOf(url);
        return open(ArrayFile.of(url), file, Chunks.auto(file.shape(), file.type()));
    }

    /**
     * Opens an {@code .npy} file as a lazy array with the given chunks, which must match the file's shape.
     *
     * @throws IllegalArgumentException if the shape of the chunks differs from the file's shape
     */
    public static Chunked open(Path path, Chunks chunks) {
        return open(ArrayFile.of(path).url(), chunks);
    }

    /**
     * Opens an {@code .npy} file by path or URL, like {@link #open(Path, Chunks)}.
     *
     * @throws IllegalArgumentException if the shape of the chunks differs from the file's shape
     */
    public static Chunked open(String url, Chunks chunks) {
        return open(ArrayFile.of(url), shapeOf(url), chunks);
    }

    private static NpyShape shapeOf(String url) {
        return Recorded.value("the header of " + url, () -> NpyShape.of(url));
    }

    private static Chunked open(ArrayFile path, NpyShape file, Chunks chunks) {
        if (!Arrays.equals(file.shape(), chunks.shape())) {
            throw new IllegalArgumentException("the chunks are of shape " + Shapes.text(chunks.shape()) + ", but "
                    + path + " has shape " + Shapes.text(file.shape()));
        }
        String name = path.url();
        return Chunked.of(new Node(
                "read-npy",
                file.type(),
                chunks,
                List.of(),
                (chunk, lowering) -> Task.call(
                        Npy::readPart, new StoredPart(name, file.type(), chunks.region(chunk), file.version()))));
    }

    /** Implements {@link ChunkedArrays#npz}. */
    static Chunked openArchive(String url, String name) {
        Block block = Recorded.value("the array " + name + " of " + url, () -> Npz.read(ArrayFile.of(url), name));
        return Create.of(block, Chunks.auto(Shapes.toLongs(block.shape()), block.dtype()));
    }

    /**
     * Concatenates {@code .npy} files along the first axis, with one chunk per file.
     *
     * <p>Only the headers are read immediately. Each file must fit into one worker's memory, and mixed element types
     * are promoted.
     *
     * @param files the files in result order
     * @throws IllegalArgumentException if the list is empty or the shapes differ beyond the first axis
     */
    public static Chunked stack(List<Path> files) {
        return stack(files.stream().map(file -> ArrayFile.of(file).url()).toArray(String[]::new));
    }

    /** Concatenates {@code .npy} files by path or URL, like {@link #stack(List)}. */
    public static Chunked stack(String... urls) {
        return Create.concatenate(0, Stream.of(urls).map(NumpyFiles::openWhole).toArray(Chunked[]::new));
    }

    private static Chunked openWhole(String url) {
        NpyShape file = shapeOf(url);
        return open(ArrayFile.of(url), file, Chunks.regular(file.shape(), -1));
    }

    /**
     * Opens a directory of files named {@code 0.npy}, {@code 1.npy} and so on, as written by {@link #savingStack}.
     * A stack of Dask's {@code to_npy_stack} may lie along any axis.
     *
     * @throws IllegalArgumentException if the directory has no such files or their numbering has a gap
     */
    public static Chunked openStack(Path directory) {
        return openStack(ArrayFile.of(directory).url());
    }

    /** Opens a directory of numbered files by path or URL, like {@link #openStack(Path)}. */
    public static Chunked openStack(String url) {
        List<String> files = Recorded.value("the stack " + url, () -> filesOfStack(ArrayFile.of(url)));
        ArrayFile last = ArrayFile.of(files.getLast());
        return last.equals(ArrayFile.of(url).resolve(DaskInfo.NAME))
                ? stackOfDask(last, files.subList(0, files.size() - 1))
                : stack(files.toArray(String[]::new));
    }

    /** Dask stacks along any axis, and leaves the further files of a longer stack that it has overwritten. */
    private static Chunked stackOfDask(ArrayFile info, List<String> files) {
        Chunks chunks = Chunks.of(Recorded.value("the chunks in " + info.url(), () -> DaskInfo.chunks(info)));
        int axis = IntStream.range(0, chunks.rank())
                .filter(each -> chunks.lengths(each).length > 1)
                .findFirst()
                .orElse(0);
        Chunked[] parts =
                files.stream().limit(chunks.count()).map(NumpyFiles::openWhole).toArray(Chunked[]::new);
        for (int i = 0; i < chunks.count(); i++) {
            if (i == parts.length || !Arrays.equals(parts[i].shape(), Shapes.toLongs(chunks.chunkShape(i)))) {
                throw new IllegalArgumentException(info + " describes a stack with the chunks " + chunks + ", but " + i
                        + ".npy " + (i == parts.length ? "is missing" : "has shape " + Shapes.text(parts[i].shape()))
                        + "; save the stack again");
            }
        }
        return Create.concatenate(axis, parts);
    }

    /** Returns the numbered files in their order, followed by the description if Dask has written one. */
    private static List<String> filesOfStack(ArrayFile directory) {
        boolean hasInfo;
        Set<Integer> numbers = new TreeSet<>();
        try {
            List<String> names = directory.names();
            hasInfo = names.contains(DaskInfo.NAME);
            names.stream()
                    .filter(name -> name.matches("(0|[1-9]\\d{0,8})\\.npy"))
                    .forEach(name -> numbers.add(Integer.parseInt(name.substring(0, name.indexOf('.')))));
        } catch (IOException e) {
            throw directory.failed("read", e);
        }
        if (numbers.isEmpty()) {
            throw new IllegalArgumentException(directory + " has no files 0.npy, 1.npy, …");
        }
        List<String> files = new ArrayList<>();
        for (int number : numbers) {
            if (number != files.size()) {
                throw new IllegalArgumentException(directory + " has " + number + ".npy, but no " + files.size()
                        + ".npy: the stack is not complete; save it again");
            }
            files.add(directory.resolve(number + ".npy").url());
        }
        if (hasInfo) {
            files.add(directory.resolve(DaskInfo.NAME).url());
        }
        return files;
    }

    /**
     * Returns tasks that save an array as numbered {@code .npy} files, with one file per chunk along the first axis.
     * Chunks along other axes are merged. <b>Nothing is written until the tasks are computed.</b> Use
     * {@link ChunkedArrays#writeNpyStack} to write immediately.
     *
     * <p>The writes are idempotent effects. The stack appears when all files are written. The tasks fail if the
     * directory holds a stack already. Use {@link #replacingStack} to overwrite it.
     *
     * <p>Prefer {@link ZarrArrays} in object stores, where completing a stack copies every file to its final name.
     *
     * @param array an array with at least one axis
     * @param directory a directory that all workers share
     * @return one task per file, which returns the file's path once the entire stack is complete
     * @throws IllegalArgumentException if the array has no axis or is read from the stack in the same directory
     * @see #openStack(Path)
     */
    @CheckReturnValue
    public static List<Task<String>> savingStack(Chunked array, Path directory) {
        return savingStack(array, ArrayFile.of(directory).url());
    }

    /**
     * Returns tasks that save an array to a path or URL, like {@link #savingStack(Chunked, Path)}. <b>Nothing is written
     * until the tasks are computed.</b> Use {@link ChunkedArrays#writeNpyStack} to write immediately.
     */
    @CheckReturnValue
    public static List<Task<String>> savingStack(Chunked array, String url) {
        return savingStack(array, url, false);
    }

    /**
     * Returns tasks like {@link #savingStack(Chunked, String)} that also overwrite an existing stack. That stack remains if
     * the write fails.
     */
    @CheckReturnValue
    public static List<Task<String>> replacingStack(Chunked array, String url) {
        return savingStack(array, url, true);
    }

    static List<Task<String>> savingStack(Chunked array, String url, boolean overwrites) {
        if (array.rank() == 0) {
            throw new IllegalArgumentException("a stack needs an array with at least one axis; call reshape(1) first");
        }
        ArrayFile directory = ArrayFile.of(url);
        int[] chunk = new int[array.rank()];
        Arrays.fill(chunk, -1);
        Chunks whole = Chunks.regular(array.shape(), chunk);
        Node node = array.rechunk(whole.with(0, array.chunks().lengths(0))).node();
        List<Task<Block>> tasks = new Lowering(List.of(node)).all(node);
        Sources.of(tasks).refuseStack(directory);
        Task<String> target = Task.literal(directory.url());
        Operation2<String, Block, String> write = overwrites ? Stack::writeReplacement : Stack::writePart;
        List<Task<String>> parts = tasks.stream()
                .map(task -> Task.combine(write, target, task).effect())
                .toList();
        Task<String> complete =
                Task.combine(Stack::complete, target, Task.gather(parts)).effect();
        return IntStream.range(0, parts.size())
                .mapToObj(number -> Task.combine(Stack::file, complete, Task.literal(number)))
                .toList();
    }

    /**
     * Same as {@link #savingStack(Chunked, Path)}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    @CheckReturnValue
    public static List<Task<String>> saveStack(Chunked array, Path directory) {
        return savingStack(array, directory);
    }
}
