package io.akkord.stream.kafka;

import io.akkord.api.TaskEnvironment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** The connections of a worker that no task uses at the moment. Safe for use by several threads. */
final class Clients implements AutoCloseable {

    private static final int MOST = 32;

    /** Is lent a client. */
    interface Use<C, T, E extends Exception> {
        T with(C client) throws E, IOException;
    }

    interface Maker<C> {
        C make() throws IOException;
    }

    private record Idle(Object purpose, AutoCloseable client) {}

    private final Deque<Idle> idle = new ArrayDeque<>();

    /** A client with which something has gone wrong is not used again. */
    static <C extends AutoCloseable, T, E extends Exception> T use(Object purpose, Maker<C> maker, Use<C, T, E> use)
            throws E, IOException {
        Clients clients = TaskEnvironment.current().shared(Clients.class, Clients::new);
        @SuppressWarnings("unchecked") // a purpose has one kind of client
        C kept = (C) clients.take(purpose);
        C client = kept == null ? maker.make() : kept;
        AutoCloseable surplus = client;
        try {
            T result = use.with(client);
            surplus = clients.keep(new Idle(purpose, client));
            return result;
        } finally {
            Utils.closeQuietly(surplus, "a client of Kafka");
        }
    }

    private synchronized @Nullable AutoCloseable take(Object purpose) {
        Optional<Idle> found =
                idle.stream().filter(each -> each.purpose().equals(purpose)).findFirst();
        found.ifPresent(idle::remove);
        return found.map(Idle::client).orElse(null);
    }

    /** Gives the one that has to go for it. */
    private synchronized @Nullable AutoCloseable keep(Idle client) {
        idle.addFirst(client);
        return idle.size() > MOST ? idle.removeLast().client() : null;
    }

    @Override
    public synchronized void close() {
        idle.forEach(each -> Utils.closeQuietly(each.client(), "a client of Kafka"));
        idle.clear();
    }
}
