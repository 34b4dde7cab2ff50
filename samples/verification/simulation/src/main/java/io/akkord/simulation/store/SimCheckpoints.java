package io.akkord.simulation.store;

import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The checkpoint store that all workers share. Files may be damaged, or unreadable for a while. */
public final class SimCheckpoints {

    private final TreeMap<Integer, Value> files = new TreeMap<>();
    private int failingReads;
    private long writableFrom;

    public void refuseWritesUntil(long nanos) {
        writableFrom = nanos;
    }

    public boolean refusesWritesAt(long nanos) {
        return nanos < writableFrom;
    }

    public void write(int task, Value value) {
        files.put(task, value);
    }

    /** Of an impure task the stored value stays: an attempt that was given up must not replace what is recorded. */
    public Value first(int task, Value made) {
        return files.getOrDefault(task, made);
    }

    /** The value; null if there is none or it is damaged. */
    @Nullable
    public Value read(int task) {
        return files.get(task);
    }

    /** As {@link #read}, for a worker, which sees no file while the store is away. */
    @Nullable
    public Value load(int task) {
        if (failingReads > 0) {
            failingReads--;
            return null;
        }
        return read(task);
    }

    /** Destroys one file, and lets the next reads of the others fail too. */
    public void damageOne(SimRandom dice) {
        failingReads = 2;
        if (!files.isEmpty()) {
            files.remove(dice.oneOf(List.copyOf(files.keySet())));
        }
    }
}
