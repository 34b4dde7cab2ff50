package io.akkord.stream.internal.client;

import io.akkord.api.internal.TaskLocals;
import io.akkord.api.internal.WorkerEnvironment;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lends the connections that a worker keeps for its streams. A client is kept while a stream that has used it runs on this
 * worker. One that is only used outside of {@link #serving} is kept while it is in use. Safe for use by several threads.
 */
public final class Clients {

    private static final ScopedValue<ClientPool.Lease> SERVED = ScopedValue.newInstance();

    /** Is lent a client. */
    public interface Use<C, T, E extends Exception> {
        T with(C client) throws E, IOException;
    }

    public interface Maker<C, E extends Exception> {
        C make() throws E, IOException;
    }

    private Clients() {}

    /** A client with which something has gone wrong is not used again. */
    public static <C extends AutoCloseable, T, E extends Exception> T use(
            Object purpose, Maker<C, E> maker, Use<C, T, E> use) throws E, IOException {
        return use(purpose, kept -> true, maker, use);
    }

    /** @param isUsable is asked about a client that was kept. If it says no, the client is closed and replaced */
    @SuppressWarnings("unchecked") // a purpose has one kind of client
    public static <C extends AutoCloseable, T, E extends Exception> T use(
            Object purpose, Predicate<C> isUsable, Maker<C, E> maker, Use<C, T, E> use) throws E, IOException {
        ClientPool pool = pool();
        ClientPool.Kept kept = pool.take(purpose);
        if (kept != null && !isUsable.test((C) kept.client())) {
            kept.close();
            kept = null;
        }
        ClientPool.Kept lent = kept == null ? new ClientPool.Kept(purpose, maker.make()) : kept;
        boolean isKept = false;
        try {
            T result = use.with((C) lent.client());
            isKept = pool.keep(lent, TaskLocals.valueOf(SERVED));
            return result;
        } finally {
            if (!isKept) {
                lent.close();
            }
        }
    }

    /**
     * Shows that a stream still runs on this worker, and gives it the clients that the thread uses until the service is closed.
     *
     * @param pause how long the stream may then have nothing to do on this worker
     */
    public static <T extends @Nullable Object, E extends Exception> T serving(
            String stream, Duration pause, ScopedValue.CallableOp<T, E> work) throws E {
        ClientPool pool = pool();
        ClientPool.Lease lease = pool.enter(stream);
        try {
            return ScopedValue.where(SERVED, lease).call(work);
        } finally {
            pool.leave(lease, pause);
        }
    }

    /** Closes this worker's clients of a stream, except those that other streams use too. */
    public static void release(String stream) {
        pool().release(stream);
    }

    static ClientPool pool() {
        return WorkerEnvironment.current().shared(ClientPool.class, () -> new ClientPool(System::nanoTime));
    }
}
