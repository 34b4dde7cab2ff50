package io.akkord.array;

import io.akkord.api.Task;
import io.akkord.array.expr.Lowering;
import io.akkord.array.expr.Node;
import io.akkord.array.store.ArrayFile;
import io.akkord.array.store.Npy;
import io.akkord.array.store.NpyShape;
import io.akkord.array.store.Npz;
import io.akkord.array.store.Stack;
import io.akkord.array.store.StoredPart;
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
 * NumPy's files as arrays, and arrays as NumPy's files. A file is read by the tasks of the chunks, each its part, so it
 * must have the same path on all workers, or a URL, below their {@code akkord.files.allow}; only its header is read when the
 * expression is built.
 */
public final class NumpyFiles {

    private NumpyFiles() {}

    /** The array of an {@code .npy} file, in chunks of about {@link Chunks#AUTO_BYTES}. */
    public static Chunked open(Path path) {
        return open(ArrayFile.of(path).url());
    }

    /** As {@link #open(Path)}, of a URL or a path. */
    public static Chunked open(String url) {
        NpyShape file = NpyShape.of(url);
        return open(ArrayFile.of(url), file, Chunks.auto(file.shape(), file.type()));
    }

    /** The array of an {@code .npy} file in these chunks. */
    public static Chunked open(Path path, Chunks chunks) {
        return open(ArrayFile.of(path).url(), chunks);
    }

    /** As {@link #open(Path, Chunks)}, of a URL or a path. */
    public static Chunked open(String url, Chunks chunks) {
        return open(ArrayFile.of(url), NpyShape.of(url), chunks);
    }

    private static Chunked open(ArrayFile path, NpyShape file, Chunks chunks) {
        if (!Arrays.equals(file.shape(), chunks.shape())) {
            throw new IllegalArgumentException("the chunks are of shape " + Shapes.text(chunks.shape()) + ", but "
                    + path + " of " + Shapes.text(file.shape()));
        }
        String name = path.url();
        return Chunked.of(new Node(
                "read-npy",
                file.type(),
                chunks,
                List.of(),
                (chunk, lowering) ->
                        Task.call(Npy::readPart, new StoredPart(name, file.type(), chunks.region(chunk)))));
    }

    /** An array of an {@code .npz} file. It is read here and travels with the graph. */
    public static Chunked openArchive(Path path, String name) {
        return openArchive(ArrayFile.of(path).url(), name);
    }

    /** As {@link #openArchive(Path, String)}, of a URL or a path. */
    public static Chunked openArchive(String url, String name) {
        Block block = Npz.read(ArrayFile.of(url), name);
        return Create.of(block, Chunks.auto(Shapes.toLongs(block.shape()), block.dtype()));
    }

    /** Files one after the other along the first axis, each a chunk. */
    public static Chunked stack(List<Path> files) {
        return stack(files.stream().map(file -> ArrayFile.of(file).url()).toArray(String[]::new));
    }

    /** As {@link #stack(List)}, of URLs or paths. */
    public static Chunked stack(String... urls) {
        return Create.concatenate(0, Stream.of(urls).map(NumpyFiles::openWhole).toArray(Chunked[]::new));
    }

    private static Chunked openWhole(String url) {
        NpyShape file = NpyShape.of(url);
        return open(ArrayFile.of(url), file, Chunks.regular(file.shape(), -1));
    }

    /**
     * The stack that {@link #saveStack} wrote: {@code 0.npy}, {@code 1.npy} and so on.
     *
     * @throws IllegalArgumentException if one of them is missing
     */
    public static Chunked openStack(Path directory) {
        return openStack(ArrayFile.of(directory).url());
    }

    /** As {@link #openStack(Path)}, of a URL or a path. */
    public static Chunked openStack(String url) {
        ArrayFile directory = ArrayFile.of(url);
        Set<Integer> numbers = new TreeSet<>();
        try {
            directory.names().stream()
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
        return stack(files.toArray(String[]::new));
    }

    /**
     * Saves an array as files {@code NUMBER.npy} in the directory, one for each chunk along the first axis; other axes
     * become whole. Each task gives the path of one file, and is done when all of them are there: until then there is
     * no stack in the directory, or an earlier one. The tasks rest on effects that may be repeated.
     *
     * @throws IllegalArgumentException if the array is read from the stack in this directory
     */
    public static List<Task<String>> saveStack(Chunked array, Path directory) {
        return saveStack(array, ArrayFile.of(directory).url());
    }

    /** As {@link #saveStack(Chunked, Path)}, to a URL or a path. */
    public static List<Task<String>> saveStack(Chunked array, String url) {
        ArrayFile directory = ArrayFile.of(url);
        int[] chunk = new int[array.rank()];
        Arrays.fill(chunk, -1);
        Chunks whole = Chunks.regular(array.shape(), chunk);
        Node node = array.rechunk(whole.with(0, array.chunks().lengths(0))).node();
        List<Task<Block>> tasks = new Lowering(List.of(node)).all(node);
        Sources.of(tasks).refuseStack(directory);
        Task<String> target = Task.literal(directory.url());
        List<Task<String>> parts = tasks.stream()
                .map(task -> Task.combine(Stack::writePart, target, task).effect())
                .toList();
        Task<String> complete =
                Task.combine(Stack::complete, target, Task.gather(parts)).effect();
        return IntStream.range(0, parts.size())
                .mapToObj(number -> Task.combine(Stack::file, complete, Task.literal(number)))
                .toList();
    }
}
