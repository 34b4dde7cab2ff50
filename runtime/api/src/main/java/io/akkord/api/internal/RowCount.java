package io.akkord.api.internal;

/** Lets an operation tell its worker how many rows it has produced. The number is only shown, and decides nothing. */
public final class RowCount {
    public static final long NONE = -1;

    private static final ThreadLocal<long[]> REPORTED =
            TaskLocals.register(ThreadLocal.withInitial(() -> new long[] {NONE}));

    private RowCount() {}

    public static void report(long rows) {
        REPORTED.get()[0] = rows;
    }

    /** Returns what this thread has reported since the last call, or {@link #NONE}. */
    public static long take() {
        long[] reported = REPORTED.get();
        long rows = reported[0];
        reported[0] = NONE;
        return rows;
    }
}
