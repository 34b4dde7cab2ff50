package io.akkord.execution.result;

import io.akkord.api.internal.memory.DiskReserve;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.core.graph.PartColumn;
import io.akkord.execution.log.LogFields;
import io.akkord.execution.value.Copies;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedValue;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The results that one worker holds, by graph and task. Small ones stay in memory; when all together have more encoded
 * bytes than the limit, large and long unused ones are spilled to files and read back when they are asked for. A file
 * that is gone or damaged makes its result missing, never wrong.
 *
 * <p>Safe for use by several threads. {@link #release} and {@link #closeGraph} never wait for a disk; {@link #put} may
 * spill in the calling thread, which slows down the slots that fill the memory.
 */
public final class ResultStore implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ResultStore.class);
    /** Smaller results are never spilled. */
    public static final int SMALL_BYTES = Spiller.LEAST_BYTES;

    private static final int STREAMED_BYTES = 64 * 1024;
    private static final int STRIPES = 64;

    private final Function<String, ValueCodec> decoders;
    private final @Nullable SpillDirectory directory;
    private final Spiller spiller;
    private final long memoryLimit;
    private final Map<String, GraphResults> graphs;
    private final RelayCopies relayCopies;
    private final Object[] stripes;

    private final BooleanSupplier isOutdated;

    /**
     * An empty store; deletes spilled results that an earlier process left.
     *
     * @param memoryLimit encoded bytes in memory above which results are spilled
     * @param spillDirectory made if it is missing; belongs to this store until it is closed
     * @throws io.akkord.api.SettingsException if the directory cannot be written or is used by another store
     */
    public ResultStore(ValueCodec codec, long memoryLimit, Path spillDirectory) {
        this(graph -> codec, memoryLimit, spillDirectory, DiskReserve.NONE);
    }

    /** As above, for graphs with classes of their own; {@code decoders} gives the codec of each. */
    public ResultStore(
            Function<String, ValueCodec> decoders, long memoryLimit, Path spillDirectory, DiskReserve reserve) {
        this(decoders, memoryLimit, SpillDirectory.open(spillDirectory), reserve);
    }

    /** Creates a store that keeps everything in memory. */
    public ResultStore(Function<String, ValueCodec> decoders) {
        this(decoders, Long.MAX_VALUE, (SpillDirectory) null, DiskReserve.NONE);
    }

    private ResultStore(
            Function<String, ValueCodec> decoders,
            long memoryLimit,
            @Nullable SpillDirectory directory,
            DiskReserve reserve) {
        this.decoders = decoders;

        this.memoryLimit = memoryLimit;
        this.directory = directory;
        this.spiller = new Spiller(decoders, directory, memoryLimit, reserve);
        this.graphs = new ConcurrentHashMap<>();
        this.relayCopies = new RelayCopies(this);
        this.isOutdated = () -> false;
        this.stripes = new Object[STRIPES];
        for (int i = 0; i < STRIPES; i++) {
            stripes[i] = new Object();
        }
    }

    private ResultStore(ResultStore shared, BooleanSupplier isOutdated) {
        this.decoders = shared.decoders;
        this.memoryLimit = shared.memoryLimit;
        this.directory = shared.directory;
        this.spiller = shared.spiller;
        this.graphs = shared.graphs;
        this.relayCopies = shared.relayCopies;
        this.stripes = shared.stripes;
        this.isOutdated = isOutdated;
    }

    /**
     * Returns a view for a writer whose graph may be closed and begin anew, with other code, while it writes.
     *
     * @param isWriterOutdated must hold from before {@link #closeGraph}; the view then discards all that it is given
     */
    public ResultStore discardingIf(BooleanSupplier isWriterOutdated) {
        return new ResultStore(this, isWriterOutdated);
    }

    /** The check follows the lookup, so that an outdated writer never gets the results of a later beginning. */
    GraphResults resultsToAddTo(String graph) {
        GraphResults results =
                graphs.computeIfAbsent(graph, id -> isOutdated.getAsBoolean() ? null : new GraphResults());
        return results == null || isOutdated.getAsBoolean() ? new GraphResults() : results;
    }

    /**
     * Keeps a result of a task that ran here, in place of one that was there.
     *
     * @param size bytes of its encoded form
     */
    public void put(String graph, int task, ResultSnapshot value, long size) {
        put(graph, task, value, size, List.of());
    }

    /** As above, with the files of its blobs: they stay as long as it does, and do not count as memory. */
    public void put(String graph, int task, ResultSnapshot value, long size, List<ScratchFile> files) {
        keep(graph, task, HeldResult.ofValue(spiller, graph, value, size, files));
        spiller.makeRoom();
    }

    /** As {@link #put}, of a value that was decoded from so many bytes. */
    public void putDecoded(String graph, int task, @Nullable Object value, long size, List<ScratchFile> files) {
        keep(
                graph,
                task,
                HeldResult.ofValue(spiller, graph, ResultSnapshot.shared(value), size, files)
                        .cameEncoded());
        spiller.makeRoom();
    }

    /** As {@link #put} of a small result, without ever waiting for a disk; {@link #makeRoom} is to follow. */
    public void putSmall(String graph, int task, ResultSnapshot value, long size) {
        keep(graph, task, HeldResult.ofValue(spiller, graph, value, size, List.of()));
    }

    /** Spills, in this thread, if there is more in memory than the limit allows. */
    public void makeRoom() {
        spiller.makeRoom();
    }

    /**
     * Fails a graph that holds much while results can be neither kept in memory nor spilled.
     *
     * @throws UncheckedIOException with the reason why they cannot be spilled
     */
    public void requireRoomFor(String graph) {
        if (spiller.obstacle() != null) {
            spiller.makeRoom();
            IOException obstacle = spiller.obstacle();
            if (obstacle != null && bytesOf(graph) >= Math.min(DiskReserve.SMALL_BYTES, memoryLimit / 4)) {
                throw new UncheckedIOException(
                        "results do not fit into akkord.worker.memory-limit, and cannot be spilled: "
                                + obstacle.getMessage(),
                        obstacle);
            }
        }
    }

    /** Returns the encoded bytes of a graph's results, in memory and on disk. */
    public long bytesOf(String graph) {
        GraphResults results = graphs.get(graph);
        return results == null ? 0 : results.bytes();
    }

    /** Keeps a result that came encoded from elsewhere; it is decoded when first asked for. A small one never waits. */
    public void putEncoded(String graph, int task, byte[] encoded) {
        keep(graph, task, HeldResult.ofBytes(spiller, graph, encoded));
        if (encoded.length >= Spiller.LEAST_BYTES) {
            spiller.makeRoom();
        }
    }

    /** As {@link #putEncoded}, of a result that is too large for an array and goes straight to disk. */
    public void putSpilled(String graph, int task, EncodedValue encoded) throws IOException {
        spiller.requireDisk(encoded.size());
        SpillFile file = spiller.writeFiles(List.of(encoded.content())).getFirst();
        keep(graph, task, HeldResult.ofFile(spiller, graph, file));
    }

    private void keep(String graph, int task, HeldResult held) {
        GraphResults results = resultsToAddTo(graph);
        HeldResult before = results.put(task, held);
        if (before != null) {
            before.release();
        }
        if (graphs.get(graph) != results && results.remove(task, held)) {
            held.release();
        }
    }

    public StoredParts parts() {
        return new StoredParts(this, graphs, spiller, decoders);
    }

    public RelayCopies relayCopies() {
        return relayCopies;
    }

    /** An object that stands for the result until it is released or replaced; empty if it is missing. */
    public Optional<Object> identity(String graph, int task) {
        return Optional.ofNullable(find(graph, task));
    }

    /** Whether the result is held, in memory or on disk. */
    public boolean contains(String graph, int task) {
        return find(graph, task) != null;
    }

    /** Bytes of the encoded result; empty if it is missing. */
    public Optional<Long> size(String graph, int task) {
        return Optional.ofNullable(find(graph, task)).map(HeldResult::size);
    }

    /**
     * The result as an object, decoded or read from disk if need be.
     *
     * @param shares whether the caller changes nothing of it, and gives it to nobody who does; else it is his own
     * @return empty if it is missing
     * @throws io.akkord.execution.value.type.UndecodableException if it came from elsewhere and cannot be decoded here
     */
    public Optional<Stored> get(String graph, int task, boolean shares) {
        HeldResult held = find(graph, task);
        if (held == null) {
            return Optional.empty();
        }
        if (held.isStreamed()) {
            return streamed(graph, task, held, result -> result.get(PartColumn.WHOLE, shares));
        }
        boolean isWantedAgain = held.touch();
        if (held.view().value() instanceof ResultSnapshot.Shared shared) {
            return Optional.of(new Stored(shared.read(decoders.apply(graph), shares)));
        }
        return shares
                ? share(graph, task, held).map(shared -> new Stored(shared.value()))
                : decode(graph, task, held).map(decoded -> new Stored(keep(held, decoded, isWantedAgain)));
    }

    /** Keeps what was decoded for one reader if the next ones have it, or a copy, sooner than anew; the reader's object. */
    private @Nullable Object keep(HeldResult held, ResultSnapshot.Shared decoded, boolean isWantedAgain) {
        Object value = decoded.value();
        Object copy = value == null || decoded.isImmutable() ? value : isWantedAgain ? Copies.of(value) : null;
        if (copy == null && value != null) {
            return value;
        }
        held.decoded(decoded);
        spiller.makeRoom();
        return copy;
    }

    /** Several that ask for it at the same time get the object that the first of them has decoded. */
    private Optional<ResultSnapshot.Shared> share(String graph, int task, HeldResult held) {
        synchronized (stripes[(task & 0x7FFFFFFF) % STRIPES]) {
            if (held.view().value() instanceof ResultSnapshot.Shared shared) {
                return Optional.of(shared);
            }
            Optional<ResultSnapshot.Shared> decoded = decode(graph, task, held);
            decoded.ifPresent(held::decoded);
            spiller.makeRoom();
            return decoded;
        }
    }

    private Optional<ResultSnapshot.Shared> decode(String graph, int task, HeldResult held) {
        HeldResult.View view = held.view();
        return view.value() instanceof ResultSnapshot.Encoded own
                ? Optional.of(ResultSnapshot.shared(own.read(decoders.apply(graph), true)))
                : encodedOf(graph, task, held, view)
                        .map(bytes ->
                                ResultSnapshot.shared(decoders.apply(graph).decode(bytes)));
    }

    /**
     * The encoded result, to be sent elsewhere. A large one is encoded as it is written, without holding its bytes together.
     *
     * @return empty if it is missing
     */
    public Optional<EncodedValue> encoded(String graph, int task) {
        return Optional.ofNullable(find(graph, task)).flatMap(held -> encoded(graph, task, held));
    }

    Optional<EncodedValue> encoded(String graph, int task, HeldResult held) {
        HeldResult.View view = held.view();
        SpillFile file = view.file();
        boolean isLargeFile =
                file != null && !view.isInMemory() && file.digest().size() > EncodedParts.MOST_CHECKED_FIRST;
        if (held.isStreamed() && !isLargeFile) {
            return streamed(graph, task, held, result -> result.encoded(PartColumn.WHOLE));
        }
        held.touch();
        ResultSnapshot kept = view.value();
        if (kept != null && held.size() >= STREAMED_BYTES) {
            ValueCodec codec = decoders.apply(graph);
            return Optional.of(new EncodedValue(held.sizeOf(kept, codec), kept.content(codec)));
        }
        if (file != null && !view.isInMemory() && file.digest().size() >= STREAMED_BYTES) {
            return Optional.of(new EncodedValue(file.digest().size(), stream -> copy(graph, task, held, file, stream)));
        }
        return encodedOf(graph, task, held, view).map(EncodedValue::of);
    }

    /** Readers of a spilled result do not bring it back into memory, each as a copy of its own. */
    private ValueCodec.Digest copy(String graph, int task, HeldResult held, SpillFile file, OutputStream stream)
            throws IOException {
        try {
            return file.copyTo(stream);
        } catch (SpillFile.DamagedException e) {
            dropDamaged(graph, task, held);
            throw e;
        }
    }

    <T> Optional<T> streamed(String graph, int task, HeldResult held, Function<StreamedResult, Optional<T>> reading) {
        Optional<T> read = reading.apply(new StreamedResult(held, decoders.apply(graph)));
        if (read.isEmpty()) {
            dropDamaged(graph, task, held);
        }
        return read;
    }

    void dropDamaged(String graph, int task, HeldResult held) {
        if (remove(graph, task, held)) {
            try (LogFields fields = LogFields.of(graph, task)) {
                log.warn(
                        "the spilled result of task {} of graph {} is gone or damaged; it is treated as missing",
                        task,
                        graph);
            }
        }
    }

    /** The bytes of the encoded result, if it is in memory and has at most {@code limit}; never reads from disk. */
    public Optional<byte[]> bytesUpTo(String graph, int task, int limit) {
        HeldResult held = find(graph, task);
        if (held == null || held.size() > limit) {
            return Optional.empty();
        }
        HeldResult.View view = held.view();
        return view.isInMemory() ? encodedOf(graph, task, held, view) : Optional.empty();
    }

    Optional<byte[]> encodedOf(String graph, int task, HeldResult held, HeldResult.View view) {
        if (view.encoded() != null) {
            return Optional.of(view.encoded());
        }
        if (view.value() != null) {
            return Optional.of(view.value().encoded(decoders.apply(graph)));
        }
        Optional<byte[]> read =
                view.file() == null ? Optional.empty() : view.file().read();
        if (read.isEmpty()) {
            dropDamaged(graph, task, held);
        }
        return read;
    }

    private boolean remove(String graph, int task, HeldResult held) {
        GraphResults results = graphs.get(graph);
        if (results == null || !results.remove(task, held)) {
            return false;
        }
        held.release();
        return true;
    }

    @Nullable
    HeldResult find(String graph, int task) {
        GraphResults results = graphs.get(graph);
        return results == null ? null : results.get(task);
    }

    /** Drops results; those that are not held are passed over. */
    public void release(String graph, int... tasks) {
        GraphResults results = graphs.get(graph);
        if (results == null) {
            return;
        }
        for (int task : tasks) {
            HeldResult held = results.remove(task);
            if (held != null) {
                held.release();
            }
        }
    }

    /** Drops all results of a graph. A result that is put afterwards, by a body that still runs, opens it again:
     * close it again then. */
    public void closeGraph(String graph) {
        GraphResults results = graphs.remove(graph);
        if (results != null) {
            results.clear(HeldResult::release);
            relayCopies.closeGraph(graph);
            spiller.resume();
        }
    }

    /** Encoded bytes of the results in memory. */
    public long memoryUsed() {
        return spiller.used();
    }

    /** Whether there are more bytes in memory than the limit allows, and nothing could be spilled. */
    public boolean isFull() {
        return spiller.used() > memoryLimit;
    }

    long memoryLimit() {
        return memoryLimit;
    }

    /** Encoded bytes of the results on disk, some of which may be in memory too. */
    public long spilledBytes() {
        return spiller.onDisk();
    }

    /** Drops everything and gives the directory up. */
    @Override
    public void close() {
        graphs.keySet().forEach(this::closeGraph);
        if (directory != null) {
            directory.close();
        }
    }
}
