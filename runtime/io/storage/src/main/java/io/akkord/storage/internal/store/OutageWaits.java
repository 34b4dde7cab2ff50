package io.akkord.storage.internal.store;

import io.akkord.api.internal.TaskLocals;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Lets a task wait for a server of its files for as long as that is away. A worker binds one to each thread that runs tasks. */
public abstract class OutageWaits {
    private static final ScopedValue<OutageWaits> BOUND = TaskLocals.newScopedValue();

    protected OutageWaits() {}

    /** Returns null outside of a task. */
    public static @Nullable OutageWaits ofThisThread() {
        return TaskLocals.valueOf(BOUND);
    }

    /** Adds these waits, or none, to a carrier. */
    public static ScopedValue.Carrier bind(ScopedValue.Carrier others, @Nullable OutageWaits waits) {
        return others.where(BOUND, waits);
    }

    /**
     * Returns whether the present task waits instead of failing.
     *
     * @param hasAnswered whether the server has ever answered this process, which rules out a mistyped address
     */
    protected abstract boolean waitsFor(boolean hasAnswered);

    /** Reports an outage that the caller waits out by itself, until it runs the returned action. */
    protected Runnable report(Location about, Unavailable outage) {
        return () -> {};
    }

    /** Repeats a call until it ends with anything but {@link Unavailable}, or until the thread is interrupted. */
    protected abstract <T> T repeat(Location about, Retries.Call<T> call) throws IOException;
}
