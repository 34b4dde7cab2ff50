package io.akkord.execution.parking;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The bodies of a worker that have a thread of their own. Safe for use by several threads. */
public final class ParkedBodies implements AutoCloseable {

    /** A replay repeats what an impure body does by itself, so such bodies get a thread until there are so many times the limit. */
    private static final int TIMES_FOR_IMPURE = 16;

    private final int limit;
    private final Set<Coroutine> all = new HashSet<>();
    private boolean closed;

    public ParkedBodies(int limit) {
        this.limit = limit;
    }

    /** Gives this thread to its body; null if too many have one. */
    public synchronized @Nullable Coroutine admit(boolean impure) {
        if (all.size() >= (impure ? limit * TIMES_FOR_IMPURE : limit)) {
            return null;
        }
        Coroutine body = new Coroutine();
        all.add(body);
        if (closed) {
            body.abandon();
        }
        return body;
    }

    public synchronized void ended(Coroutine body) {
        all.remove(body);
    }

    /** Ends those that wait, and others when they do. */
    @Override
    public synchronized void close() {
        closed = true;
        all.forEach(Coroutine::abandon);
    }
}
