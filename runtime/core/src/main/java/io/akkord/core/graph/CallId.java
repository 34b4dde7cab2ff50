package io.akkord.core.graph;

/**
 * Names a call that a body has made to its own graph. A call is {@linkplain #numbered numbered} by the attempt that made it
 * first, and a replay finds it again by its stored tasks. In release 0.2 it was named by its
 * content, as the parameters say.
 *
 * @param task whose body asks
 * @param high with {@code low}, a hash of the tasks that it asks for
 * @param nth how often it has asked for the same before, in this try
 */
public record CallId(int task, long high, long low, int nth) {

    private static final long NUMBERED = 0x4e554d4245524544L;

    public static CallId numbered(int task, int attempt, int number) {
        return new CallId(task, NUMBERED, attempt, number);
    }

    public boolean hasNumber() {
        return high == NUMBERED;
    }

    /** The attempt that made the call first; 0 if that is not known. */
    public int attempt() {
        return hasNumber() ? (int) low : 0;
    }
}
