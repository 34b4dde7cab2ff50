package io.akkord.array;

import io.akkord.array.internal.expr.Node;

/** What the families of operations on {@link Chunked} share. */
sealed interface ArrayOperand
        permits Arithmetic, Functions, Reducible, Statistics, Indexable, Shapeable, Neighbourhoods {

    static Node nodeOf(ArrayOperand array) {
        return ((Chunked) array).node();
    }
}
