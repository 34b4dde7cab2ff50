package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import io.akkord.api.internal.ApiAccess;
import io.akkord.core.supervisor.host.GraphFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Durable results of tasks: one file each, {@code <place>/<graph>/<task>.result}, in a directory, in a bucket or
 * {@linkplain TieredResults in the database}.
 *
 * <p>A result is there as a whole or not at all. Two processes may store the same result at the same time; one of the two stays.
 * What cannot be trusted, because it is damaged, cut short, of another task, or a symbolic link, reads as missing, with a
 * warning. While a bucket or the directory {@linkplain #ofNode of a node} is away, methods throw a {@link StoreAwayException}.
 */
public final class CheckpointStore {

    /** The folder of the store in which streams keep their state. The key of a graph never begins with a dot. */
    public static final String STATE_FOLDER = ".state";

    /** A conditional upload holds the whole file in memory, so for a larger one the bucket is asked beforehand. */
    private static final int MOST_CONDITIONAL_BYTES = 8 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(CheckpointStore.class);

    private final StoreLocation place;
    private final ResultFiles files;
    private final RetiredIncarnations retired;
    private final TrustedResults trusted;

    /** A directory is made with the first result. */
    public CheckpointStore(StoreLocation place) {
        this(place, ResultFiles.of(place));
    }

    private CheckpointStore(StoreLocation place, ResultFiles outside) {
        this(place, outside, "", new TrustedResults());
    }

    private CheckpointStore(StoreLocation place, ResultFiles outside, String fence, TrustedResults trusted) {
        this.trusted = trusted;
        this.place = place;
        this.files = place.database() == null ? outside : new TieredResults(place, outside, fence);
        this.retired = new RetiredIncarnations(files);
    }

    /** The store of a running node, which uses a directory only while it is {@linkplain StoreMarker#requireMounted mounted}. */
    public static CheckpointStore ofNode(StoreLocation place) {
        ResultFiles files = ResultFiles.of(place);
        return new CheckpointStore(place, files instanceof DiskResults disk ? new MountedResults(place, disk) : files);
    }

    /** Creates the store of an inline cluster, which treats a failed access as that of a node does. */
    public static CheckpointStore inMemory() {
        StoreLocation place = new StoreLocation("memory://checkpoints");
        return new CheckpointStore(place, new MountedResults(place, new MemoryResults()));
    }

    /** Whether its methods may wait for the network. */
    public boolean isRemote() {
        return isBucket() || place.database() != null;
    }

    /** Whether the files outside the database are in a bucket. */
    public boolean isBucket() {
        return files.outside() instanceof BucketResults;
    }

    /** Whether the database holds results. It may wait for the network. */
    public boolean usesDatabase() {
        return place.database() != null && files.database().isPresent();
    }

    /**
     * Returns why a result that is too large for the database can be stored nowhere. A configured store that other nodes do not see
     * may only be unmounted, so it is no reason.
     */
    public Optional<String> refusalOf(long size) {
        return files.database()
                .filter(rows -> rows.database().isDefault())
                .flatMap(rows -> rows.admitOutside(StoreRows.tooLarge("a result", size)));
    }

    /** Whether the database has this result, or refers to a file outside for the task. */
    public boolean hasRow(GraphId graph, int task, int digest) {
        return files.database()
                .flatMap(rows -> rows.read(folderOf(graph).fileOf(task), 0, CheckpointHeader.LENGTH))
                .filter(row -> row.isReference()
                        || CheckpointHeader.read(row.bytes())
                                .filter(header -> header.digest() == digest)
                                .isPresent())
                .isPresent();
    }

    /** Returns a view that writes no row once this incarnation is {@linkplain #retire retired}, however late the write arrives. */
    public CheckpointStore fencedBy(GraphId graph, long life) {
        return life == 0 || place.database() == null
                ? this
                : new CheckpointStore(place, files.outside(), RetiredIncarnations.fileOf(graph, life), trusted);
    }

    /** Returns a view in which all other results read as missing. */
    public CheckpointStore restrictedTo(TrustedResults results) {
        return new CheckpointStore(place, files.outside(), "", results);
    }

    /**
     * Stores a result; it is durable when this returns. In a directory it takes two syncs of the disk.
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
     * @param beforeVisible runs when the bytes are written and nobody can see them yet; if it throws, nobody ever does
     */
    public int store(GraphId graph, int task, ResultBytes encoded, Runnable beforeVisible) {
        write(graph, new ResultFiles.Draft(CheckpointHeader.of(graph, task, encoded), encoded, beforeVisible), true);
        return encoded.digest();
    }

    /**
     * As {@link #store(GraphId, int, ResultBytes, Runnable)}, for an attempt that may be outdated without knowing it.
     *
     * @param branch its check runs if a different result is stored already; if it throws, that result stays
     */
    public void storeOrOverwrite(GraphId graph, int task, ResultBytes encoded, Runnable beforeVisible, Branch branch) {
        ResultFiles.Draft draft =
                new ResultFiles.Draft(CheckpointHeader.of(graph, task, encoded, branch.id()), encoded, beforeVisible);
        boolean createsIfAbsent = !isBucket() || encoded.size() <= MOST_CONDITIONAL_BYTES;
        if (createsIfAbsent && write(graph, draft, false)) {
            return;
        }
        if (digest(graph, task).filter(stored -> stored != encoded.digest()).isPresent()) {
            branch.requireCurrent().run();
        }
        write(graph, draft, true);
    }

    /**
     * As {@link #store(GraphId, int, ResultBytes, Runnable)}, of a task whose attempts give different results: the one that was
     * stored first stays, since it may be recorded already.
     *
     * @return what the reader makes of the other attempt's result; empty if this one is stored
     */
    public <T> Optional<T> storeFirst(
            GraphId graph, int task, ResultBytes encoded, Runnable beforeVisible, ResultReader<T> reader) {
        return storeFirst(graph, task, encoded, beforeVisible, reader, Branch.FIRST);
    }

    /** As the other {@code storeFirst}, but replaces a result of another branch, where the number may be another task's. */
    public <T> Optional<T> storeFirst(
            GraphId graph,
            int task,
            ResultBytes encoded,
            Runnable beforeVisible,
            ResultReader<T> reader,
            Branch branch) {
        ResultFiles.Draft draft =
                new ResultFiles.Draft(CheckpointHeader.of(graph, task, encoded, branch.id()), encoded, beforeVisible);
        if (write(graph, draft, false)) {
            return Optional.empty();
        }
        if (branch.id() != 0) {
            branch.requireCurrent().run();
        }
        Optional<T> first = read(graph, task, header -> branch.id() == 0 || header.isOfBranch(branch.id()), reader);
        if (first.isEmpty()) {
            write(graph, draft, true);
        }
        return first;
    }

    /**
     * The branch of its graph in which an attempt runs. Each possible loss of commits and each replacement of
     * its code begins another one.
     *
     * @param requireCurrent throws if the attempt is outdated, so that it replaces nothing of a later branch
     */
    public record Branch(long id, Runnable requireCurrent) {
        static final Branch FIRST = new Branch(0, () -> {});
    }

    /**
     * Runs a write of a task's result on behalf of one incarnation of its graph.
     *
     * @param life see {@link io.akkord.core.graph.GraphIncarnation}
     * @param write is given what has to run before the result is visible
     * @throws CancellationException if the incarnation is {@linkplain #retire retired}
     */
    public <T> T asIncarnation(GraphId graph, long life, int task, ResultBytes encoded, Function<Runnable, T> write) {
        T outcome = write.apply(() -> requireCurrent(graph, life, () -> {}));
        if (isBucket() || usesDatabase()) {
            // These have no temporary file that the deletion could have taken away, so a late write is taken back.
            requireCurrent(graph, life, () -> takeBack(graph, task, encoded.digest()));
        }
        return outcome;
    }

    private void requireCurrent(GraphId graph, long life, Runnable otherwise) {
        try {
            if (life != 0 && retired.contains(graph, life)) {
                otherwise.run();
                throw new CancellationException("graph " + graph + " was deleted while this task ran");
            }
        } catch (IOException e) {
            throw new StoreAwayException(
                    "could not check in " + place + " whether graph " + graph + " was deleted: " + e, e);
        }
    }

    private void takeBack(GraphId graph, int task, int digest) {
        try {
            if (digest(graph, task).filter(stored -> stored == digest).isPresent()) {
                files.delete(folderOf(graph).fileOf(task));
            }
        } catch (IOException e) {
            throw new CheckpointException(
                    "the result " + placeOf(graph, task) + " of a deleted graph cannot be deleted: " + e, e);
        }
    }

    /**
     * From now on no attempt of this incarnation can store a result. To be called before its results are deleted.
     *
     * @param life nothing happens if it is 0, as no other graph gets the id
     * @throws CheckpointException if that cannot be made durable
     */
    public void retire(GraphId graph, long life) {
        try {
            if (life != 0) {
                retired.add(graph, life, System.currentTimeMillis());
            }
        } catch (IOException e) {
            throw new CheckpointException(
                    "could not record in " + place + " that graph " + graph + " is deleted: " + e, e);
        }
    }

    /** Undoes {@link #retire} for an incarnation that runs again, after an import or a restore for example. */
    public void reinstate(GraphId graph, long life) {
        try {
            if (life != 0) {
                retired.remove(graph, life);
            }
        } catch (IOException e) {
            throw new CheckpointException("could not record in " + place + " that graph " + graph + " runs: " + e, e);
        }
    }

    private boolean write(GraphId graph, ResultFiles.Draft draft, boolean replace) {
        int task = draft.header().task();
        try {
            return files.write(folderOf(graph).fileOf(task), draft, replace);
        } catch (IOException e) {
            throw new StoreAwayException(
                    "the result of task " + task + " of graph " + graph + " cannot be stored in " + placeOf(graph)
                            + ": " + e + "; check that it can be written and has space",
                    e);
        }
    }

    /** The {@linkplain ResultReader#bytes bytes} of the stored result; empty if there is none that can be trusted. */
    public Optional<byte[]> read(GraphId graph, int task) {
        return read(graph, task, ResultReader::bytes);
    }

    /** What the reader makes of a stored result of any size; empty if there is none that can be trusted. */
    public <T> Optional<T> read(GraphId graph, int task, ResultReader<T> reader) {
        return read(graph, task, header -> trusted.admits(graph, task, header), reader);
    }

    private <T> Optional<T> read(
            GraphId graph, int task, Predicate<CheckpointHeader> isTrusted, ResultReader<T> reader) {
        try {
            CheckedRead<T> read =
                    files.read(folderOf(graph).fileOf(task), CheckedRead.of(graph, task, isTrusted, reader));
            T value = read.value();
            if (value != null) {
                return Optional.of(value);
            }
            LOG.warn("the stored result {} is treated as missing: {}", placeOf(graph, task), read.problem());
        } catch (NoSuchFileException e) {
            LOG.debug("there is no stored result {}", placeOf(graph, task));
        } catch (IOException e) {
            LOG.warn("the stored result {} is treated as missing: {}", placeOf(graph, task), e.toString());
        }
        return Optional.empty();
    }

    /** Where a result is; empty unless the header there is this task's. */
    public Optional<ResultLocation> locate(GraphId graph, int task) {
        ResultFolder folder = folderOf(graph);
        try {
            ResultLocation found = files.locate(folder.fileOf(task));
            return folder.header(task)
                    .filter(header -> header.isOf(graph, task) && trusted.admits(graph, task, header))
                    .map(header -> found);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The CRC32C that a {@linkplain #locate located} result should have. */
    public Optional<Integer> digest(GraphId graph, int task) {
        return folderOf(graph).header(task).map(CheckpointHeader::digest);
    }

    /**
     * Why the stored result of a task cannot be used; empty if it can.
     *
     * @param digest CRC32C of the result, as the journal has it
     */
    public Optional<String> problem(GraphId graph, int task, int digest) {
        try {
            CheckedRead<Long> read =
                    files.read(folderOf(graph).fileOf(task), CheckedRead.of(graph, task, (in, size) -> size));
            if (read.value() == null) {
                return Optional.of(read.problem());
            }
            return read.digest() == digest
                    ? Optional.empty()
                    : Optional.of(String.format(
                            "it is intact, but its digest is %08x and the journal's %08x", read.digest(), digest));
        } catch (NoSuchFileException e) {
            return Optional.of("the file is missing");
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    /** Whether a file for the result is there; only {@link #read} tells whether it can be trusted. */
    public boolean exists(GraphId graph, int task) {
        return size(graph, task).isPresent();
    }

    /** Bytes of the stored result, without reading it; empty if there is none. */
    public OptionalLong size(GraphId graph, int task) {
        try {
            long size = files.size(folderOf(graph).fileOf(task)) - CheckpointHeader.LENGTH;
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
        try {
            folderOf(graph).delete();
        } catch (IOException e) {
            throw new CheckpointException("the stored results in " + placeOf(graph) + " cannot be deleted: " + e, e);
        }
    }

    /**
     * Deletes the results and values of a graph's earlier runs. The present run reuses their names, so a process that was frozen
     * meanwhile must not go on once its successor has finished the work.
     *
     * @throws StoreAwayException if some could not be deleted
     */
    public void clear(GraphId graph, GraphFiles.Clearing clearing) {
        retire(graph, clearing.retiredLife());
        try {
            folderOf(graph).delete(clearing.numbers(), () -> !retired.contains(graph, clearing.token()));
            if (clearing.isTakenOver()) {
                retired.add(graph, clearing.token(), System.currentTimeMillis());
            }

        } catch (IOException e) {
            throw new StoreAwayException("the stored results in " + placeOf(graph) + " cannot be deleted: " + e, e);
        }
    }

    /**
     * Makes room for a graph that begins, or comes from elsewhere: what is stored under its name is of another one, and would
     * pass for its results. It is renamed, as that one may live in another cluster.
     *
     * @throws CheckpointException if that fails
     */
    public void setAside(GraphId graph) {
        ResultFolder folder = folderOf(graph);
        try {
            if (folder.hasResults()) {
                LOG.warn(
                        "graph {} found stored results of another graph with the same name and moved them"
                                + " to {}; delete them if they are not needed, and use different graph names in"
                                + " different clusters",
                        graph,
                        place.resolve(folder.setAside()));
            }
        } catch (IOException e) {
            throw new CheckpointException(
                    "results of another graph " + graph + " are in " + placeOf(graph) + ", and cannot be renamed: " + e
                            + "; rename the directory, or give the graph another name",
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
        return folderOf(graph).differs(digests);
    }

    /**
     * Those of the wanted graphs that have stored results here, whichever journal knows them; without other folders.
     *
     * @throws CheckpointException if the store cannot be read
     */
    public List<GraphId> graphs(Predicate<GraphId> wanted) {
        try {
            return files.folders().stream()
                    .flatMap(folder -> graphOf(folder).stream())
                    .filter(wanted)
                    .filter(this::isReadable)
                    .toList();
        } catch (IOException e) {
            throw new CheckpointException("the stored results in " + place + " cannot be listed: " + e, e);
        }
    }

    /** Others may have folders there that are not for our eyes. */
    private boolean isReadable(GraphId graph) {
        try {
            return folderOf(graph).hasResults();
        } catch (IOException e) {
            LOG.debug("{} is left alone: {}", placeOf(graph), e.toString());
            return false;
        }
    }

    private static Optional<GraphId> graphOf(String folder) {
        try {
            return Optional.of(ApiAccess.INSTANCE.graphIdOfKey(folder));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    ResultFolder folderOf(GraphId graph) {
        return new ResultFolder(files, graph);
    }

    private String placeOf(GraphId graph) {
        return place.resolve(graph.key());
    }

    String placeOf(GraphId graph, int task) {
        return place.resolve(folderOf(graph).fileOf(task));
    }
}
