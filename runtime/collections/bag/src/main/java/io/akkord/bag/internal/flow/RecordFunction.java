package io.akkord.bag.internal.flow;

/** A function within one task. Unlike an operation it never travels, so no stored graph knows its name. */
@FunctionalInterface
public interface RecordFunction<A, B> {
    B apply(A record) throws Exception;
}
