package io.akkord.api.internal;

import io.akkord.api.Session;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Binds the session that {@link Session#current()} returns to a thread until the binding is closed. */
public final class CurrentSession implements AutoCloseable {

    private static final ThreadLocal<@Nullable Supplier<Session>> BOUND = new ThreadLocal<>();

    private final @Nullable Supplier<Session> before = BOUND.get();

    private CurrentSession() {}

    /**
     * Binds a session to the calling thread.
     *
     * @param session the supplier of the session, which is called only when a task requests its session
     */
    public static CurrentSession bind(Supplier<Session> session) {
        CurrentSession binding = new CurrentSession();
        BOUND.set(session);
        return binding;
    }

    /** Returns whether the calling thread is running a task. */
    public static boolean isBound() {
        return BOUND.get() != null;
    }

    public static Session get() {
        Supplier<Session> session = BOUND.get();
        if (session == null) {
            throw new IllegalStateException(
                    "this thread is not running a task; call Session.current() in the thread that runs the"
                            + " operation, or open a session with" + " Akkord.local() or Akkord.connect()");
        }
        return session.get();
    }

    @Override
    public void close() {
        BOUND.set(before);
    }
}
