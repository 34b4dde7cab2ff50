package io.akkord.api;

/** Represents an {@link Operation} that accepts one argument and returns nothing. See {@link Task#run(Procedure0)}. */
@FunctionalInterface
public interface Procedure1<A> extends Operation1<A, Void> {

    /**
     * Does the work of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    void run(A a) throws Exception;

    /** Calls {@link #run} and returns null. */
    @Override
    @SuppressWarnings("NullAway") // null is the only value of Void
    default Void apply(A a) throws Exception {
        run(a);
        return null;
    }
}
