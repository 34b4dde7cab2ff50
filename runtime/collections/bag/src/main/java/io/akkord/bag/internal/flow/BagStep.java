package io.akkord.bag.internal.flow;

import java.util.Iterator;

/**
 * Makes records of records, as they are asked for. Whoever takes a record may change it, and whoever gave it may use the object again
 * for the next: a step that keeps one {@linkplain StageScope#copy copies} or encodes it.
 */
public interface BagStep<A, B> {
    Iterator<B> apply(Iterator<A> records, StageScope scope) throws Exception;
}
