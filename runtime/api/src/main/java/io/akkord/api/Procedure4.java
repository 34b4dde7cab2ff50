package io.akkord.api;

/** Represents an {@link Operation} that accepts four arguments and returns nothing. See {@link Task#run(Procedure0)}. */
@FunctionalInterface
public interface Procedure4<A, B, C, D> extends Operation4<A, B, C, D, Void> {

    /**
     * Does the work of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    void run(A a, B b, C c, D d) throws Exception;

    /** Calls {@link #run} and returns null. */
    @Override
    @SuppressWarnings("NullAway") // null is the only value of Void
    default Void apply(A a, B b, C c, D d) throws Exception {
        run(a, b, c, d);
        return null;
    }
}
