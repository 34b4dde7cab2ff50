package io.akkord.api.internal.memory;

import io.akkord.api.internal.Surroundings;
import io.akkord.api.internal.WorkerEnvironment;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the working memory of one worker among all collections, in three ranks.
 *
 * <ol>
 * <li>Work that cannot spill {@linkplain #reserve reserves} its estimate, and waits only for other such work.
 * <li>Native libraries {@linkplain #report report} what they hold. A query ends if that {@linkplain #isOverdrawn overdraws} the budget.
 * <li>Tasks whose results do not depend on spilling {@linkplain #share share} the rest.
 * </ol>
 */
public final class MemoryBudget implements AutoCloseable {

    /** A large query fills all memory that it may, so without a tolerance the smallest reservation would end it. */
    private static final double TOLERANCE = 0.25;

    /** Gives memory back when it is closed, which happens once. */
    public interface Claim extends AutoCloseable {
        @Override
        void close();
    }

    private final long total;
    private final Map<Object, Long> reports = new HashMap<>();
    private long reserved;
    private long reported;
    private int sharers;
    private volatile long shareBytes;

    private MemoryBudget(long total) {
        this.total = total;
    }

    public static MemoryBudget of(WorkerEnvironment worker) {
        return worker.shared(MemoryBudget.class, () -> new MemoryBudget(worker.workingMemory()));
    }

    /** Waits until so much is free, or nothing else is reserved. */
    public synchronized Claim reserve(long bytes) throws InterruptedException {
        // The tasks of an inline session take turns, so no other one could free memory during this wait.
        while (Surroundings.ofThisThread() == null && reserved > 0 && bytes > free()) {
            wait();
        }
        return claim(bytes, 0);
    }

    /** Counts the caller among those that divide the free memory. */
    public Claim share() {
        return claim(0, 1);
    }

    /** Nothing is allocated after the claim is counted, so that a full heap cannot make it stay for ever. */
    private Claim claim(long bytes, int shares) {
        Claim claim = () -> change(-bytes, -shares);
        change(bytes, shares);
        return claim;
    }

    /** Returns what each task that shares may use now. It takes no lock. */
    public long shareBytes() {
        return shareBytes;
    }

    /** Replaces the holder's last report. */
    public synchronized void report(Object holder, long bytes) {
        reports.put(holder, bytes);
        reports.remove(holder, 0L);
        reported = reports.values().stream().mapToLong(Long::longValue).sum();
        change(0, 0);
    }

    /** Returns whether anybody depends on the reports. */
    public synchronized boolean needsReports() {
        return reserved > 0 || sharers > 0;
    }

    /** Returns the bytes that are neither reserved nor reported. */
    public synchronized long free() {
        return Math.max(0, total - used());
    }

    /** Returns whether a holder's use and the reservations are both considerable, and the budget is clearly exceeded. */
    public synchronized boolean isOverdrawn(Object holder) {
        long tolerated = (long) (TOLERANCE * total);
        return reserved > tolerated && reports.getOrDefault(holder, 0L) > tolerated && used() - total > tolerated;
    }

    private long used() {
        return reserved + reported;
    }

    private synchronized void change(long moreReserved, int moreSharers) {
        reserved += moreReserved;
        sharers += moreSharers;
        shareBytes = free() / Math.max(1, sharers);
        notifyAll();
    }

    @Override
    public void close() {}
}
