package io.akkord.api;

/** Represents an {@link Operation} that accepts no arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation0<R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply() throws Exception;
}
