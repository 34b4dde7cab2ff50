package io.akkord.bag.internal.flow;

import io.akkord.api.Blob;
import io.akkord.api.internal.StateCodec;
import io.akkord.api.internal.TaskCodec;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.scratch.Holds;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** What the steps of one task share: the codec, a budget of memory, what they have spilled, and what is to be closed at the end. */
public final class StageScope implements Closeable {
    /** A task holds at most two groups, a table of keys and a sorter. */
    private static final int BUFFERS = 4;

    /** A buffer shrinks by at most this factor for its neighbours, so that it does not spill single records. */
    private static final int MOST_SHRINKING = 8;

    private static final int LARGEST_RECORD = 1 << 30;

    private final TaskCodec codec = TaskCodec.current();
    private final WorkerEnvironment environment = WorkerEnvironment.current();
    private final Deque<Closeable> resources = new ArrayDeque<>();
    private final Holds spills = new Holds();
    private final MemoryBudget budget = MemoryBudget.of(environment);
    private final MemoryBudget.Claim share;

    /** Weakly: a function may drop any number of iterators over a group halfway, and the JDK closes the files of those. */
    private final Set<InputStream> streams = Collections.newSetFromMap(new WeakHashMap<>());

    private final long heap = Runtime.getRuntime().maxMemory() / 2;
    private final int partition;
    private final List<Object> broadcasts;
    private final long memory;

    StageScope(int partition, List<Object> broadcasts, long spillBytes) {
        this.partition = partition;
        this.broadcasts = broadcasts;
        this.memory = Math.min(spillBytes, shareOf(Math.min(heap, environment.workingMemory())));
        this.share = budget.share();
    }

    private long shareOf(long bytes) {
        return bytes / environment.slots() / BUFFERS;
    }

    /** Counted from the first partition that has the same steps. */
    public int partition() {
        return partition;
    }

    public <T> T broadcast(Class<T> type) {
        return type.cast(broadcasts.getFirst());
    }

    /** Bytes of heap that one buffer may fill before it spills. It changes with what other collections use. */
    public long memory() {
        return Math.max(memory / MOST_SHRINKING, Math.min(memory, budget.shareBytes() / BUFFERS));
    }

    /** The upper limit of {@link #memory()}, which does not change with the neighbours. */
    public long mostMemory() {
        return memory;
    }

    /** Bytes of a line, block or file that is read in one piece. */
    public int largestRecord() {
        return (int) Math.min(LARGEST_RECORD, shareOf(heap));
    }

    public byte[] encode(@Nullable Object value) {
        return codec.encode(value);
    }

    public byte[] encodeKey(@Nullable Object key) {
        return ((StateCodec) codec).encodeKey(key);
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"
    }) // it is what was encoded, which may be null
    public <T> T decode(byte[] bytes) {
        return (T) codec.decode(bytes);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // a copy is like its original, which may be null
    public <T> T copy(T value) {
        // The codec knows that too, but takes as long as a sum to find it out.
        boolean isImmutable =
                value instanceof Long || value instanceof Integer || value instanceof Double || value instanceof String;
        return isImmutable ? value : (T) codec.copy(value);
    }

    /** A blob that ends with this task, in any session, and is told to the user as spilled. */
    public Blob spill(Blob.Writing writing) throws IOException {
        return environment.bind(spills).call(() -> {
            Blob blob = Blob.write(writing);
            environment.spilled(blob.size());
            return blob;
        });
    }

    /** A stream that is closed when the task ends, if not before. */
    public synchronized InputStream open(Blob blob) throws IOException {
        InputStream stream = blob.open();
        streams.add(stream);
        return stream;
    }

    /** Has something closed when the task ends, however it does. */
    public <C extends Closeable> C closing(C resource) {
        resources.push(resource);
        return resource;
    }

    /** Closes it now instead. */
    public void release(Closeable resource) throws IOException {
        resources.remove(resource);
        resource.close();
    }

    @Override
    public void close() throws IOException {
        try (share;
                spills) {
            closeResources();
        } finally {
            for (InputStream stream : streams) {
                stream.close();
            }
        }
    }

    private void closeResources() throws IOException {
        if (!resources.isEmpty()) {
            try (Closeable oldest = resources.removeLast()) {
                closeResources();
            }
        }
    }
}
