package io.akkord.api;

/** Represents an {@link Operation} that accepts four arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation4<A, B, C, D, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a, B b, C c, D d) throws Exception;
}
