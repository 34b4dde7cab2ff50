package io.akkord.api;

/** Represents an {@link Operation} that accepts three arguments and returns nothing. See {@link Task#run(Procedure0)}. */
@FunctionalInterface
public interface Procedure3<A, B, C> extends Operation3<A, B, C, Void> {

    /**
     * Does the work of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    void run(A a, B b, C c) throws Exception;

    /** Calls {@link #run} and returns null. */
    @Override
    @SuppressWarnings("NullAway") // null is the only value of Void
    default Void apply(A a, B b, C c) throws Exception {
        run(a, b, c);
        return null;
    }
}
