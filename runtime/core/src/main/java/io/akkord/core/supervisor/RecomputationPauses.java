package io.akkord.core.supervisor;

import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Limits how often a pure result is computed again because it cannot be read from the checkpoint store. The first time has no
 * pause, since the file may be damaged. If the new file cannot be read either, the reader probably lacks the store.
 */
final class RecomputationPauses {
    private static final long FIRST_NANOS = 15_000_000_000L;
    private static final long LONGEST_NANOS = 900_000_000_000L;

    /** @param sinceNanos when the first read of the new file failed */
    private record Pause(long nanos, OptionalLong sinceNanos) {}

    private final Map<Integer, Pause> byTask = new HashMap<>();

    /** Takes a failed read, and returns whether the result is to be computed again now. */
    boolean allow(int task, long nowNanos) {
        Pause pause = byTask.getOrDefault(task, new Pause(0, OptionalLong.empty()));
        long since = pause.sinceNanos().orElse(nowNanos);
        if (nowNanos - since < pause.nanos()) {
            byTask.put(task, new Pause(pause.nanos(), OptionalLong.of(since)));
            return false;
        }
        long next = Math.clamp(2 * pause.nanos(), FIRST_NANOS, LONGEST_NANOS);
        byTask.put(task, new Pause(next, OptionalLong.empty()));
        return true;
    }
}
