package io.akkord.api;

/** Represents an {@link Operation} that accepts two arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation2<A, B, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a, B b) throws Exception;
}
