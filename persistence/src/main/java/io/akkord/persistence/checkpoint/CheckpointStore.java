package io.akkord.persistence.checkpoint;

import io.akkord.api.GraphId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Durable results of tasks: one file each, {@code <directory>/<graph>/<task>.result}.
 *
 * <p>A result is there as a whole or not at all: it is written to a temporary file, synced, renamed, and the directory is
 * synced. Two processes may store the same result at the same time; one of the two stays. What cannot be trusted, because
 * it is damaged, cut short, of another task, or a symbolic link, reads as missing, with a warning: the task is run again.
 */
public final class CheckpointStore {

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointStore.class);

    /** Where a result begins in its file. */
    public static final int RESULT_OFFSET = CheckpointHeader.LENGTH;

    private final Path directory;

    /** The directory is made with the first result. */
    public CheckpointStore(Path directory) {
        this.directory = directory.toAbsolutePath().normalize();
    }

    /**
     * Stores a result; it is durable when this returns. Takes two syncs of the disk.
     *
     * @param task number of the task
     * @return CRC32C of the result, for the journal
     * @throws CheckpointException if it could not be made durable
     */
    public int store(GraphId graph, int task, byte[] encoded) {
        return store(graph, task, ResultBytes.of(encoded), () -> {});
    }

    /**
     * As {@link #store(GraphId, int, byte[])}, for a writer that may be given up while the disk keeps it waiting.
     *
     * @param beforeVisible runs when the bytes are on the disk and nobody can see them yet; if it throws, nobody ever does
     */
    public int store(GraphId graph, int task, ResultBytes encoded, Runnable beforeVisible) {
        try {
            return write(graph, task, encoded, beforeVisible, DurableFiles.Naming.REPLACE);
        } catch (IOException e) {
            throw unwritable(graph, task, e);
        }
    }

    /**
     * As {@link #store(GraphId, int, ResultBytes, Runnable)}, of a task whose attempts give different results: the one that was
     * stored first stays, since it may be recorded already.
     *
     * @return the other attempt's result; empty if this one is stored
     */
    public Optional<byte[]> storeFirst(GraphId graph, int task, ResultBytes encoded, Runnable beforeVisible) {
        try {
            write(graph, task, encoded, beforeVisible, DurableFiles.Naming.FIRST);
            return Optional.empty();
        } catch (FileAlreadyExistsException e) {
            return read(graph, task).or(() -> {
                store(graph, task, encoded, () -> {});
                return Optional.empty();
            });
        } catch (IOException e) {
            throw unwritable(graph, task, e);
        }
    }

    private int write(GraphId graph, int task, ResultBytes encoded, Runnable beforeVisible, DurableFiles.Naming naming)
            throws IOException {
        Path folder = folderOf(graph);
        CheckpointHeader header = CheckpointHeader.of(graph, task, encoded);
        if (Files.isSymbolicLink(folder)) {
            throw new IOException(folder + " is a symbolic link");
        }
        DurableFiles.write(folder, nameOf(task), header.toBytes(), encoded, beforeVisible, naming);
        return header.digest();
    }

    private CheckpointException unwritable(GraphId graph, int task, IOException cause) {
        return new CheckpointException(
                "the result of task " + task + " of graph " + graph + " cannot be stored in " + folderOf(graph) + ": "
                        + cause + "; check that it can be written and has space",
                cause);
    }

    /** The stored result; empty if there is none that can be trusted. */
    public Optional<byte[]> read(GraphId graph, int task) {
        Path file = folderOf(graph).resolve(nameOf(task));
        try {
            byte[] bytes = bytesOf(graph, file);
            Optional<String> problem = problem(bytes, graph, task);
            if (problem.isEmpty()) {
                return Optional.of(Arrays.copyOfRange(bytes, CheckpointHeader.LENGTH, bytes.length));
            }
            LOG.warn("the stored result {} counts as missing: {}", file, problem.get());
        } catch (NoSuchFileException e) {
            LOG.debug("there is no stored result {}", file);
        } catch (IOException e) {
            LOG.warn("the stored result {} counts as missing: {}", file, e.toString());
        }
        return Optional.empty();
    }

    /** The file of a result, for who reads some of it and checks that himself; empty unless its header is this task's. */
    public Optional<Path> locate(GraphId graph, int task) {
        Path file = folderOf(graph).resolve(nameOf(task));
        return exists(graph, task)
                ? ResultFolder.header(file)
                        .filter(header -> header.isOf(graph, task))
                        .map(header -> file)
                : Optional.empty();
    }

    /** The CRC32C that a {@linkplain #locate located} result should have. */
    public static Optional<Integer> digestOf(Path located) {
        return ResultFolder.header(located).map(CheckpointHeader::digest);
    }

    /**
     * Why the stored result of a task cannot be used; empty if it can.
     *
     * @param digest CRC32C of the result, as the journal has it
     */
    public Optional<String> problem(GraphId graph, int task, int digest) {
        try {
            byte[] bytes = bytesOf(graph, folderOf(graph).resolve(nameOf(task)));
            return problem(bytes, graph, task).or(() -> CheckpointHeader.read(bytes)
                    .filter(header -> header.digest() != digest)
                    .map(header -> String.format(
                            "it is intact, but its digest is %08x and the journal's %08x", header.digest(), digest)));
        } catch (NoSuchFileException e) {
            return Optional.of("the file is missing");
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    private byte[] bytesOf(GraphId graph, Path file) throws IOException {
        if (!isPlain(graph, file)) {
            throw new IOException("it is no plain file in a plain directory");
        }
        return DurableFiles.readWithoutLinks(file);
    }

    private static Optional<String> problem(byte[] bytes, GraphId graph, int task) {
        Optional<CheckpointHeader> header = CheckpointHeader.read(bytes);
        int length = bytes.length - CheckpointHeader.LENGTH;
        if (header.isEmpty() || !header.get().isOf(graph, task)) {
            return Optional.of("its header is damaged, or another task's");
        }
        if (header.get().length() != length) {
            return Optional.of("it has " + length + " of " + header.get().length() + " bytes");
        }
        return header.get().digest() == CheckpointHeader.crc(bytes, CheckpointHeader.LENGTH, length)
                ? Optional.empty()
                : Optional.of("its bytes do not give its checksum");
    }

    /** Whether a file for the result is there; only {@link #read} tells whether it can be trusted. */
    public boolean exists(GraphId graph, int task) {
        return size(graph, task).isPresent();
    }

    /** Bytes of the stored result, without reading it; empty if there is none. */
    public OptionalLong size(GraphId graph, int task) {
        Path file = folderOf(graph).resolve(nameOf(task));
        try {
            long size = isPlain(graph, file) ? Files.size(file) - CheckpointHeader.LENGTH : -1;
            return size < 0 ? OptionalLong.empty() : OptionalLong.of(size);
        } catch (IOException e) {
            return OptionalLong.empty();
        }
    }

    /**
     * Deletes all results of a graph, and what writers that died have left there. Anything else in its folder stays.
     *
     * @throws CheckpointException if some could not be deleted
     */
    public void delete(GraphId graph) {
        ResultFolder folder = new ResultFolder(folderOf(graph), graph);
        try {
            folder.delete();
        } catch (IOException | UncheckedIOException e) {
            throw new CheckpointException("the stored results in " + folder.path() + " cannot be deleted: " + e, e);
        }
    }

    /**
     * Makes room for a graph that begins, or comes from elsewhere: what is stored under its name is of another one, and would
     * pass for its results. It is renamed, as that one may live in another cluster.
     *
     * @throws CheckpointException if that fails
     */
    public void setAside(GraphId graph) {
        ResultFolder folder = new ResultFolder(folderOf(graph), graph);
        try {
            if (folder.hasResults()) {
                LOG.warn(
                        "graph {} begins where results of another one of this name are stored; they are in {} from now"
                                + " on: delete them if nobody needs them, and give graphs of other clusters other names",
                        graph,
                        folder.setAside());
            }
        } catch (IOException | UncheckedIOException e) {
            throw new CheckpointException(
                    "results of another graph " + graph + " are in " + folder.path() + ", and cannot be renamed: " + e
                            + "; rename the folder, or give the graph another name",
                    e);
        }
    }

    /**
     * Whether the stored results of a graph are those of another one with the same id: some are there of these tasks, and
     * none is the one that the journal has.
     *
     * @param digests task numbers and CRC32C of their results, as the journal has them
     */
    public boolean isAnothers(GraphId graph, Map<Integer, Integer> digests) {
        return new ResultFolder(folderOf(graph), graph).differs(digests);
    }

    /**
     * Those of the wanted graphs that have stored results here, whichever journal knows them; without other folders.
     *
     * @throws CheckpointException if the directory cannot be read
     */
    public List<GraphId> graphs(Predicate<GraphId> wanted) {
        try (Stream<Path> folders = Files.list(directory)) {
            List<GraphId> found = new ArrayList<>();
            for (Path folder : folders.sorted().toList()) {
                graphOf(folder)
                        .filter(wanted)
                        .filter(graph -> isReadable(new ResultFolder(folder, graph)))
                        .ifPresent(found::add);
            }
            return found;
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            throw new CheckpointException("the stored results in " + directory + " cannot be listed: " + e, e);
        }
    }

    /** Others may have folders there that are not for our eyes. */
    private static boolean isReadable(ResultFolder folder) {
        try {
            return folder.hasResults();
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} is left alone: {}", folder.path(), e.toString());
            return false;
        }
    }

    private static Optional<GraphId> graphOf(Path folder) {
        try {
            return Optional.of(new GraphId(folder.getFileName().toString()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** A graph's id has no separators and does not begin with a dot, so it stays within the directory. */
    Path folderOf(GraphId graph) {
        return directory.resolve(graph.value());
    }

    static String nameOf(int task) {
        if (task < 0) {
            throw new IllegalArgumentException("the task is " + task + "; task numbers are not negative");
        }
        return task + ".result";
    }

    private boolean isPlain(GraphId graph, Path file) throws IOException {
        if (Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new NoSuchFileException(file.toString());
        }
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && Files.isDirectory(folderOf(graph), LinkOption.NOFOLLOW_LINKS);
    }
}
