package io.akkord.bag;

import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.List;

/** Makes bags. */
public final class Bags {
    private final Session session;

    private Bags(Session session) {
        this.session = session;
    }

    public static Bags in(Session session) {
        return new Bags(session);
    }

    /** The records that tasks give, a partition for each. */
    public <T> Bag<T> fromPartitions(List<Task<List<T>>> partitions) {
        return new Bag<>(session, partitions);
    }
}
