package io.akkord.api;

/** Represents an {@link Operation} that accepts seven arguments and returns a result. */
@FunctionalInterface
public non-sealed interface Operation7<A, B, C, D, E, F, G, R> extends Operation {
    /**
     * Computes the result of the task.
     *
     * @throws Exception to fail the current attempt of the task
     */
    R apply(A a, B b, C c, D d, E e, F f, G g) throws Exception;
}
