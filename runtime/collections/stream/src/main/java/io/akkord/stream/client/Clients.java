package io.akkord.stream.client;

import io.akkord.api.TaskEnvironment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The connections of a worker that no task uses at the moment. Safe for use by several threads. */
public final class Clients implements AutoCloseable {

    private static final int MOST = 32;

    /** Is lent a client. */
    public interface Use<C, T, E extends Exception> {
        T with(C client) throws E, IOException;
    }

    public interface Maker<C, E extends Exception> {
        C make() throws E, IOException;
    }

    private record Idle(Object purpose, AutoCloseable client) {}

    private final Deque<Idle> idle = new ArrayDeque<>();

    /** A client with which something has gone wrong is not used again. */
    public static <C extends AutoCloseable, T, E extends Exception> T use(
            Object purpose, Maker<C, E> maker, Use<C, T, E> use) throws E, IOException {
        return use(purpose, kept -> true, maker, use);
    }

    /** @param isUsable is asked about a client that was kept. If it says no, the client is closed and replaced */
    public static <C extends AutoCloseable, T, E extends Exception> T use(
            Object purpose, Predicate<C> isUsable, Maker<C, E> maker, Use<C, T, E> use) throws E, IOException {
        Clients clients = TaskEnvironment.current().shared(Clients.class, Clients::new);
        @SuppressWarnings("unchecked") // a purpose has one kind of client
        C kept = (C) clients.take(purpose);
        if (kept != null && !isUsable.test(kept)) {
            close(kept);
            kept = null;
        }
        C client = kept == null ? maker.make() : kept;
        AutoCloseable surplus = client;
        try {
            T result = use.with(client);
            surplus = clients.keep(new Idle(purpose, client));
            return result;
        } finally {
            close(surplus);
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

    private static void close(@Nullable AutoCloseable client) {
        try (client) {
            // Only closes it.
        } catch (Exception e) {
            // All that counts was committed before, or has failed with an error of its own.
            System.getLogger(Clients.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "A connection of a stream did not close: {0}",
                            e.getClass().getName());
        }
    }

    @Override
    public synchronized void close() {
        idle.forEach(each -> close(each.client()));
        idle.clear();
    }
}
