package io.akkord.simulation.store;

import io.akkord.core.collection.IntMap;
import io.akkord.simulation.check.Value;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The results that one worker has in its memory, and on its disk when that is full. */
public final class SimResultStore {

    private final long memory;
    private final long spillable;
    private final IntMap<Value> values = new IntMap<>();

    /** Copies of parts, by task and index. */
    private final IntMap<IntMap<Value>> parts = new IntMap<>();

    private long bytes;
    private long small;
    private long peak;
    private long spilled;

    /**
     * An empty store.
     *
     * @param memory bytes that there is room for
     * @param spillable results of more bytes than these go to disk when there is no room
     */
    public SimResultStore(long memory, long spillable) {
        this.memory = memory;
        this.spillable = spillable;
    }

    /** Whether the memory is full of what cannot be spilled. */
    public boolean isFull() {
        return small > memory;
    }

    @Nullable
    public Value get(int task) {
        return values.get(task);
    }

    public void put(int task, Value value) {
        remove(task);
        values.put(task, value);
        count(value);
    }

    @Nullable
    public Value getPart(int task, int part) {
        IntMap<Value> copies = parts.get(task);
        return copies == null ? null : copies.get(part);
    }

    public void putPart(int task, int part, Value value) {
        removePart(task, part);
        parts.computeIfAbsent(task, any -> new IntMap<>()).put(part, value);
        count(value);
    }

    private void count(Value value) {
        bytes += value.bytes();
        small += smallBytes(value);
        peak = Math.max(peak, bytes);
        spilled += Math.min(value.bytes(), Math.max(0, bytes - memory));
    }

    public void remove(int task) {
        discount(values.remove(task));
    }

    public void removePart(int task, int part) {
        IntMap<Value> copies = parts.get(task);
        if (copies != null) {
            discount(copies.remove(part));
            if (copies.size() == 0) {
                parts.remove(task);
            }
        }
    }

    /** The result is lost if it is here, else the first copy of a part. */
    public void lose(int task) {
        IntMap<Value> copies = parts.get(task);
        if (copies == null || values.containsKey(task)) {
            remove(task);
        } else {
            removePart(task, copies.sortedKeys()[0]);
        }
    }

    private void discount(@Nullable Value before) {
        if (before != null) {
            bytes -= before.bytes();
            small -= smallBytes(before);
        }
    }

    private long smallBytes(Value value) {
        return value.bytes() > spillable ? 0 : value.bytes();
    }

    /** Removes the results and parts of the tasks from {@code first} up to, but not including, {@code end}. */
    public void clear(int first, int end) {
        for (int task : values.sortedKeys()) {
            if (task >= first && task < end) {
                remove(task);
            }
        }
        for (int task : parts.sortedKeys()) {
            while (task >= first && task < end && parts.containsKey(task)) {
                lose(task);
            }
        }
    }

    public boolean isEmpty() {
        return values.size() + parts.size() == 0;
    }

    /** Tasks whose results are here, or parts of them, ascending. */
    public int[] tasks() {
        return IntStream.concat(Arrays.stream(values.sortedKeys()), Arrays.stream(parts.sortedKeys()))
                .sorted()
                .distinct()
                .toArray();
    }

    /** Most bytes that were here at a time. */
    public long peak() {
        return peak;
    }

    /** Bytes that came when the memory was full. */
    public long spilled() {
        return spilled;
    }
}
