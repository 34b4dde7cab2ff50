package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds the runs of a schedule that are due and have not started, by their due times. A run is <i>regular</i> if it became due on time.
 * The overlap policy may skip or cancel only such runs, and not those of a catch-up, a backfill or a trigger.
 */
public final class WaitingRuns {
    public static final int MOST = 1000;

    /** A client repeats a request only until its time-out, so few others can come between. */
    private static final int MOST_REQUESTS = 256;

    /** Whether each run is regular. */
    private final TreeMap<Long, Boolean> runs = new TreeMap<>();

    /** The first due time of each recent request. */
    private final Map<Long, Long> requests = new LinkedHashMap<>();

    private long lastTriggerMillis;
    private long sinceMillis;
    private boolean isPreviousRegular = true;

    void add(long[] dueMillis, boolean areRegular, long wallMillis) {
        sinceMillis = runs.isEmpty() ? wallMillis : sinceMillis;
        Arrays.stream(dueMillis).forEach(due -> runs.merge(due, areRegular, Boolean::logicalAnd));
    }

    void request(long request, long[] dueMillis, long wallMillis) {
        add(dueMillis, false, wallMillis);
        requests.put(request, dueMillis[0]);
        if (requests.size() > MOST_REQUESTS) {
            requests.remove(requests.keySet().iterator().next());
        }
        lastTriggerMillis = dueMillis[0] % 1000 == 0 ? lastTriggerMillis : dueMillis[0];
    }

    void start(long dueMillis, long wallMillis) {
        isPreviousRegular = Boolean.TRUE.equals(runs.remove(dueMillis));
        sinceMillis = wallMillis;
    }

    void removeRegular(long firstMillis, long lastMillis) {
        runs.subMap(firstMillis, true, lastMillis, true).values().removeIf(isRegular -> isRegular);
    }

    void removeAfter(long wallMillis) {
        runs.tailMap(wallMillis, false).clear();
        sinceMillis = Math.min(sinceMillis, wallMillis);
        lastTriggerMillis = Math.min(lastTriggerMillis, wallMillis);
    }

    public int size() {
        return runs.size();
    }

    public boolean contains(long dueMillis) {
        return runs.containsKey(dueMillis);
    }

    /** Returns the run that starts next. */
    public Optional<Long> oldest() {
        return runs.isEmpty() ? Optional.empty() : Optional.of(runs.firstKey());
    }

    public long[] after(long millis) {
        return runs.tailMap(millis, false).keySet().stream()
                .mapToLong(Long::longValue)
                .toArray();
    }

    public long[] regularUntil(long millis) {
        return runs.headMap(millis, true).entrySet().stream()
                .filter(Map.Entry::getValue)
                .mapToLong(Map.Entry::getKey)
                .toArray();
    }

    /** Whether both the run that started last and the one that starts next are regular. */
    public boolean mayReplacePrevious() {
        return isPreviousRegular && !runs.isEmpty() && runs.firstEntry().getValue();
    }

    /** Returns the wall time since which runs have been waiting without any of them starting. */
    public long sinceMillis() {
        return sinceMillis;
    }

    /** Returns the first due time of a request that was recorded before. */
    public Optional<Long> ofRequest(long request) {
        return Optional.ofNullable(requests.get(request));
    }

    /** Returns a due time for a trigger that no other run has. */
    public long ofTrigger(long wallMillis) {
        return RunIds.ofTrigger(Math.max(wallMillis, lastTriggerMillis + 1));
    }

    /** Returns a part of the schedule's status, which is empty if no run waits. */
    String status(long previousMillis) {
        return runs.isEmpty() || previousMillis == 0
                ? ""
                : "; " + runs.size() + (runs.size() == 1 ? " run waits" : " runs wait") + " until the run of "
                        + Instant.ofEpochMilli(previousMillis) + " is known to have ended";
    }

    void writeTo(PackedWriter out) {
        out.unsigned(runs.size());
        runs.forEach((due, isRegular) -> out.signed(due).oneByte(isRegular ? 1 : 0));
        out.unsigned(requests.size());
        requests.forEach((request, due) -> out.fixedLong(request).signed(due));
        out.signed(lastTriggerMillis).signed(sinceMillis).oneByte(isPreviousRegular ? 1 : 0);
    }

    void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            runs.put(in.signed(), in.oneByte() == 1);
        }
        for (int n = in.unsignedInt(); n > 0; n--) {
            requests.put(in.fixedLong(), in.signed());
        }
        lastTriggerMillis = in.signed();
        sinceMillis = in.signed();
        isPreviousRegular = in.oneByte() == 1;
    }
}
