package io.akkord.api.internal;

import java.util.concurrent.Executor;

/** Runs work that may block for a long time on threads of its own, which do not keep the JVM from exiting. */
public final class DaemonThreads {

    private DaemonThreads() {}

    /** Runs the body on a new daemon thread with the given name. */
    public static void start(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns an executor that starts a new daemon thread with the given name for each piece of work. */
    public static Executor executor(String name) {
        return body -> start(name, body);
    }

    /**
     * Runs a body that mostly waits on a new virtual thread. Virtual threads share their carriers with the application, whose
     * computations can delay them without limit, so no lease, heartbeat or task may depend on the body.
     */
    public static void startVirtual(String name, Runnable body) {
        Thread.ofVirtual().name(name).start(body);
    }

    /** Returns an executor that calls {@link #startVirtual} for each piece of work. */
    public static Executor virtualExecutor(String name) {
        return body -> startVirtual(name, body);
    }
}
