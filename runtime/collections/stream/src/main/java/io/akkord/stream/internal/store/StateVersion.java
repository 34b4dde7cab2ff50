package io.akkord.stream.internal.store;

/**
 * Names the content of a partition: a snapshot, and a chain of change logs of which each names the file before it.
 *
 * @param head the newest file, or the empty string if the partition has never held anything
 * @param logs the number of change logs after the snapshot
 */
public record StateVersion(String head, String snapshot, long snapshotBytes, int logs, long logBytes) {

    public static final StateVersion EMPTY = new StateVersion("", "", 0, 0, 0);

    private static final int MAX_LOGS = 100;
    private static final long MIN_LOG_BYTES = 64 << 10;
    private static final long MAX_LOG_BYTES = 32 << 20;

    public boolean isEmpty() {
        return head.isEmpty();
    }

    /** The size in the checkpoint store. */
    public long bytes() {
        return snapshotBytes + logBytes;
    }

    /** Whether one more log would make a restore too slow. */
    boolean needsSnapshot(int moreBytes) {
        return isEmpty()
                || logs >= MAX_LOGS
                || logBytes + moreBytes > Math.clamp(snapshotBytes, MIN_LOG_BYTES, MAX_LOG_BYTES);
    }
}
