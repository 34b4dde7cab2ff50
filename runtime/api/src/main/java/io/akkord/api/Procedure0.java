package io.akkord.api;

/** Represents an {@link Operation} that accepts no arguments and returns nothing. See {@link Task#run(Procedure0)}. */
@FunctionalInterface
public interface Procedure0 extends Operation0<Void> {

    /**
     * Does the work of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    void run() throws Exception;

    /** Calls {@link #run} and returns null. */
    @Override
    @SuppressWarnings("NullAway") // null is the only value of Void
    default Void apply() throws Exception {
        run();
        return null;
    }
}
