package io.akkord.core.replay;

import io.akkord.api.RetryPolicy;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.message.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The recorded retries of the tasks that have not ended, and the attempts of effects that a pause or a move has taken back. Only events change it. */
public final class RetryTable {

    /**
     * @param failures how many tries have failed
     * @param dueMillis the wall time before which the next one does not begin; 0 once it has begun
     * @param cause what the last one threw
     * @param sinceMillis the wall time at which the first retry was recorded
     */
    public record Retry(int failures, long dueMillis, String cause, long sinceMillis) {
        Retry dueAt(long millis) {
            return new Retry(failures, millis, cause, sinceMillis);
        }
    }

    private static final int MOST_WORKERS = 16;

    private final Map<Integer, Retry> byTask = new TreeMap<>();
    private final Map<Integer, Integer> recalls = new TreeMap<>();

    /** This is only advice for placement, so snapshots leave it out. */
    private final Map<Integer, List<Integer>> failedOn = new TreeMap<>();

    public Map<Integer, Retry> byTask() {
        return Collections.unmodifiableMap(byTask);
    }

    public int failures(int task) {
        Retry retry = byTask.isEmpty() ? null : byTask.get(task);
        return retry == null ? 0 : retry.failures();
    }

    /** So many more tries of a task have failed. */
    public void add(int task, int tries, long dueMillis, Failure failure, RetryPolicy policy) {
        Retry before = byTask.get(task);
        long since = before == null ? dueMillis - policy.backoffAfter(tries).toMillis() : before.sinceMillis();
        byTask.put(task, new Retry(failures(task) + tries, dueMillis, failure.summary(), since));
    }

    /** Returns the latest workers on which a task has failed, ending with that of its last try. */
    public List<Integer> failedOn(int task) {
        return failedOn.isEmpty() ? List.of() : failedOn.getOrDefault(task, List.of());
    }

    public void addFailedWorker(int task, int worker) {
        List<Integer> workers = new ArrayList<>(failedOn(task));
        workers.removeIf(earlier -> earlier == worker);
        workers.add(worker);
        failedOn.put(task, List.copyOf(workers.subList(Math.max(0, workers.size() - MOST_WORKERS), workers.size())));
    }

    /** No pause lasts longer than until this wall time. */
    public void expedite(long wallMillis) {
        byTask.replaceAll((task, retry) -> retry.dueAt(Math.min(retry.dueMillis(), wallMillis)));
    }

    /** Whether the last try of a task has failed, and the next one has not been dispatched. */
    public boolean isBetweenTries(int task) {
        return failures(task) > 0 && Objects.requireNonNull(byTask.get(task)).dueMillis() != 0;
    }

    /** A pause or a move has taken an attempt of an effect back before it started. */
    public void recalled(int task) {
        recalls.merge(task, 1, Integer::sum);
    }

    /** Whether an effect was taken back, and none of its so many attempts is under way or has an unknown outcome. */
    public boolean isRecalled(int task, int attempts) {
        return recalls.containsKey(task) && recalls.get(task) + failures(task) == attempts;
    }

    /** Whether all of an effect's attempts were taken back. That stays known after it is cancelled. */
    public boolean hasNeverBegun(int task, int attempts) {
        return !recalls.isEmpty() && failures(task) == 0 && isRecalled(task, attempts);
    }

    public boolean isEmpty() {
        return byTask.isEmpty() && recalls.isEmpty();
    }

    public void dispatched(int task) {
        if (!byTask.isEmpty()) {
            byTask.computeIfPresent(task, (same, retry) -> retry.dueAt(0));
        }
    }

    /** The task has completed, or has failed for good. If it runs again it has all its tries. */
    public void forget(int task) {
        if (!isEmpty()) {
            byTask.remove(task);
            recalls.remove(task);
            failedOn.remove(task);
        }
    }

    public void writeTo(PackedWriter out) {
        out.unsigned(byTask.size());
        byTask.forEach((task, retry) -> out.unsigned(task)
                .unsigned(retry.failures())
                .signed(retry.dueMillis())
                .text(retry.cause()));
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            int task = in.unsignedInt();
            int failures = in.unsignedInt();
            long due = in.signed();
            byTask.put(task, new Retry(failures, due, in.text(), due));
        }
    }

    /** The times of the first retries, and the recalls, are in an optional section of a snapshot. */
    public void writeRestTo(PackedWriter out) {
        byTask.values().forEach(retry -> out.signed(retry.sinceMillis()));
        out.unsigned(recalls.size());
        recalls.forEach((task, count) -> out.unsigned(task).unsigned(count));
    }

    public void readRestFrom(PackedReader in) {
        byTask.replaceAll((task, retry) -> new Retry(retry.failures(), retry.dueMillis(), retry.cause(), in.signed()));
        for (int n = in.unsignedInt(); n > 0; n--) {
            recalls.put(in.unsignedInt(), in.unsignedInt());
        }
    }
}
