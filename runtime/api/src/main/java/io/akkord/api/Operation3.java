package io.akkord.api;

/** Represents an {@link Operation} that accepts three arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation3<A, B, C, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a, B b, C c) throws Exception;
}
