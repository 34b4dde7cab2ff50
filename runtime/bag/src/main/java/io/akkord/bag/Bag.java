package io.akkord.bag;

import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;

/** Typed records in partitions. */
public final class Bag<T> {
    private final Session session;
    private final List<Task<List<T>>> partitions;

    Bag(Session session, List<Task<List<T>>> partitions) {
        this.session = session;
        this.partitions = List.copyOf(partitions);
    }

    /** A task for the records of each partition, in their order. */
    public List<Task<List<T>>> partitions() {
        return partitions;
    }

    public List<T> toList() {
        return session.compute(partitions).stream().flatMap(List::stream).toList();
    }
}
