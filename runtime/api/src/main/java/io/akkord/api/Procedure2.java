package io.akkord.api;

/** Represents an {@link Operation} that accepts two arguments and returns nothing. See {@link Task#run(Procedure0)}. */
@FunctionalInterface
public interface Procedure2<A, B> extends Operation2<A, B, Void> {

    /**
     * Does the work of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    void run(A a, B b) throws Exception;

    /** Calls {@link #run} and returns null. */
    @Override
    @SuppressWarnings("NullAway") // null is the only value of Void
    default Void apply(A a, B b) throws Exception {
        run(a, b);
        return null;
    }
}
