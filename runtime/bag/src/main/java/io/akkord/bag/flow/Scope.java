package io.akkord.bag.flow;

import io.akkord.api.TaskCodec;
import io.akkord.api.TaskEnvironment;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the steps of one task share: the codec, a budget of memory, a file to spill to, and what is to be closed at the end. */
public final class Scope implements Closeable {
    /** A task holds at most two groups, a table of keys and a sorter. */
    private static final int BUFFERS = 4;

    private static final int LARGEST_RECORD = 1 << 30;

    private final TaskCodec codec = TaskCodec.current();
    private final TaskEnvironment environment = TaskEnvironment.current();
    private final Deque<Closeable> resources = new ArrayDeque<>();
    private final long heap = Runtime.getRuntime().maxMemory() / 2;
    private final int partition;
    private final List<Object> broadcasts;
    private final long memory;
    private @Nullable ScratchFile scratch;

    Scope(int partition, List<Object> broadcasts, long spillBytes) {
        this.partition = partition;
        this.broadcasts = broadcasts;
        this.memory = Math.min(spillBytes, shareOf(Math.min(heap, environment.workingMemory())));
    }

    private long shareOf(long bytes) {
        return bytes / environment.slots() / BUFFERS;
    }

    /** Counted from the first partition that has the same steps. */
    public int partition() {
        return partition;
    }

    public <T> T broadcast(Class<T> type) {
        return type.cast(broadcasts.get(0));
    }

    /** Bytes of heap that one buffer may fill before it spills. */
    public long memory() {
        return memory;
    }

    /** Bytes of a line, block or file that is read in one piece. */
    public int largestRecord() {
        return (int) Math.min(LARGEST_RECORD, shareOf(heap));
    }

    public byte[] encode(@Nullable Object value) {
        return codec.encode(value);
    }

    @SuppressWarnings({"unchecked", "NullAway", "TypeParameterUnusedInFormals"
    }) // it is what was encoded, which may be null
    public <T> T decode(byte[] bytes) {
        return (T) codec.decode(bytes);
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // a copy is like its original, which may be null
    public <T> T copy(T value) {
        return (T) codec.copy(value);
    }

    public ScratchFile scratch() throws IOException {
        if (scratch == null) {
            scratch = closing(new ScratchFile(newFile()));
        }
        return scratch;
    }

    /** An empty file, which the caller deletes. */
    public Path newFile() throws IOException {
        return Files.createTempFile(environment.scratch(), "bag-", ".run");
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
        if (!resources.isEmpty()) {
            try (Closeable oldest = resources.removeLast()) {
                close();
            }
        }
    }
}
