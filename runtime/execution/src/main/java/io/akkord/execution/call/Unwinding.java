package io.akkord.execution.call;

/** Thrown through the user's code where its wait has no end in this thread. What the body makes of it counts for nothing. */
public final class Unwinding extends Error {
    private static final long serialVersionUID = 1L;

    public Unwinding() {
        super("the task stops here because it will be replayed later or is no longer needed", null, false, false);
    }
}
