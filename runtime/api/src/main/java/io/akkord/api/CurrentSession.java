package io.akkord.api;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** For runtimes: says what {@link Session#current()} is in this thread, until it is closed. */
public final class CurrentSession implements AutoCloseable {

    private static final ThreadLocal<@Nullable Supplier<Session>> BOUND = new ThreadLocal<>();

    private final @Nullable Supplier<Session> before = BOUND.get();

    private CurrentSession() {}

    /** @param session is asked only if a task wants one */
    public static CurrentSession bind(Supplier<Session> session) {
        CurrentSession binding = new CurrentSession();
        BOUND.set(session);
        return binding;
    }

    /** Whether this thread runs a task. */
    public static boolean isBound() {
        return BOUND.get() != null;
    }

    static Session get() {
        Supplier<Session> session = BOUND.get();
        if (session == null) {
            throw new IllegalStateException(
                    "this thread runs no task; ask in the thread that runs the operation, or begin with"
                            + " Akkord.local() or Akkord.connect()");
        }
        return session.get();
    }

    @Override
    public void close() {
        BOUND.set(before);
    }
}
