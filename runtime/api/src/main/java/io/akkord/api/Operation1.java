package io.akkord.api;

/** Represents an {@link Operation} that accepts one argument and returns a result. */
@FunctionalInterface
public non-sealed interface Operation1<A, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a) throws Exception;
}
