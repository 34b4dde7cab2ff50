package io.akkord.api;

/** An operation of six arguments. */
@FunctionalInterface
public non-sealed interface Operation6<A, B, C, D, E, F, R> extends Operation {
    R apply(A a, B b, C c, D d, E e, F f) throws Exception;
}
