package io.akkord.api;

/** An operation of seven arguments. */
@FunctionalInterface
public non-sealed interface Operation7<A, B, C, D, E, F, G, R> extends Operation {
    R apply(A a, B b, C c, D d, E e, F f, G g) throws Exception;
}
