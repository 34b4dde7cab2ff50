package io.akkord.api;

/** An operation of eight arguments. */
@FunctionalInterface
public non-sealed interface Operation8<A, B, C, D, E, F, G, H, R> extends Operation {
    R apply(A a, B b, C c, D d, E e, F f, G g, H h) throws Exception;
}
