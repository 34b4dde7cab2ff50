package io.akkord.api;

/** Represents an {@link Operation} that accepts five arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation5<A, B, C, D, E, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a, B b, C c, D d, E e) throws Exception;
}
