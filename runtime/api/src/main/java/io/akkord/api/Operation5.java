package io.akkord.api;

/** An operation of five arguments. */
@FunctionalInterface
public non-sealed interface Operation5<A, B, C, D, E, R> extends Operation {
    R apply(A a, B b, C c, D d, E e) throws Exception;
}
