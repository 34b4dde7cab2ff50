package io.akkord.bag.flow;

import java.util.Iterator;

/**
 * Makes records of records, as they are asked for. Whoever takes a record may change it, and whoever gave it may use the object again
 * for the next: a step that keeps one {@linkplain Scope#copy copies} or encodes it.
 */
public interface Step<A, B> {
    Iterator<B> apply(Iterator<A> records, Scope scope) throws Exception;
}
