package io.akkord.core.coordination;

/**
 * The time in which the line of a limit forms again after a crash. Who waits is not recorded, and graphs recover in any order, so the first
 * task to ask need not be the first in line. No place is granted until tasks from before the crash have stopped arriving.
 */
final class Regrouping {
    /** Supervisors look for lost workers once a second, so their tasks may come a second apart even on an idle machine. */
    private static final long QUIET_MILLIS = 2_500;

    private static final long LONGEST_MILLIS = 10_000;

    private long beganMillis = Long.MIN_VALUE;
    private long endMillis = Long.MIN_VALUE;

    /** When the first task from before the crash asked again; graphs may take a while to recover. */
    private long firstMillis = Long.MAX_VALUE;

    void begin(long nowMillis) {
        beganMillis = nowMillis;
        firstMillis = Long.MAX_VALUE;
    }

    /** A task has asked for places. */
    void heard(long submittedMillis, long nowMillis) {
        if (submittedMillis <= beganMillis && (firstMillis == Long.MAX_VALUE || nowMillis < endMillis)) {
            firstMillis = Math.min(firstMillis, nowMillis);
            endMillis = Math.min(nowMillis + QUIET_MILLIS, firstMillis + LONGEST_MILLIS);
        }
    }

    /** When it is over; {@link Long#MAX_VALUE} if it is not under way. */
    long endMillis(long nowMillis) {
        return nowMillis < endMillis ? endMillis : Long.MAX_VALUE;
    }
}
