package io.akkord.api;

/** Represents an {@link Operation} that accepts six arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation6<A, B, C, D, E, F, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a, B b, C c, D d, E e, F f) throws Exception;
}
