package io.akkord.core.supervisor.host;

/** The three answers that a journal or a store can give. */
public sealed interface StoreAnswer<T> {
    /** Why there is no value. It is empty if there is one. */
    default String reason() {
        return "";
    }

    record Done<T>(T value) implements StoreAnswer<T> {}

    /** Asking again would not help. */
    record Failed<T>(String reason) implements StoreAnswer<T> {}

    /** The store cannot tell now, which must never be recorded as a fact. */
    record Unknown<T>(String reason) implements StoreAnswer<T> {}
}
