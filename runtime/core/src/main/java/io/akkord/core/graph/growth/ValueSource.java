package io.akkord.core.graph.growth;

/**
 * Where a value comes from, as one number: a task of the graph by its number; or, negative, something that has none yet: what a
 * task will have returned, or a task that waits for such.
 */
final class ValueSource {

    private static final long LATE = 1L << 32;

    private ValueSource() {}

    /** What this task has not returned yet. */
    static long growthOf(int task) {
        return ~(long) task;
    }

    /** The task that waits under this number. */
    static long late(int id) {
        return ~(LATE + id);
    }

    static boolean isKnown(long source) {
        return source >= 0;
    }

    static boolean isLate(long source) {
        return ~source >= LATE;
    }

    /** The number of {@link #growthOf} or {@link #late}. */
    static int number(long source) {
        return (int) ~source;
    }
}
