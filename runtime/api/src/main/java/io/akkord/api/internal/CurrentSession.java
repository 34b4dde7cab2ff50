package io.akkord.api.internal;

import io.akkord.api.Session;
import java.util.function.Supplier;

/** Holds the session that {@link Session#current()} returns during a call. */
public final class CurrentSession {

    private static final ScopedValue<Supplier<Session>> BOUND = ScopedValue.newInstance();

    private CurrentSession() {}

    /**
     * Returns a carrier that binds a session for the calls that it runs.
     *
     * @param session the supplier of the session, which is called only when a task requests its session
     */
    public static ScopedValue.Carrier bind(Supplier<Session> session) {
        return ScopedValue.where(BOUND, session);
    }

    /** Adds the session to a carrier. */
    public static ScopedValue.Carrier bind(ScopedValue.Carrier others, Supplier<Session> session) {
        return others.where(BOUND, session);
    }

    /** Returns whether the calling thread is running a task. */
    public static boolean isBound() {
        return BOUND.isBound();
    }

    public static Session get() {
        Supplier<Session> session = TaskLocals.valueOf(BOUND);
        if (session == null) {
            throw new IllegalStateException(
                    "this thread is not running a task; call Session.current() in the thread that runs the"
                            + " operation, or open a session with" + " Akkord.local() or Akkord.connect()");
        }
        return session.get();
    }
}
