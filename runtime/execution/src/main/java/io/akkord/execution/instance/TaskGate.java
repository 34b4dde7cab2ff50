package io.akkord.execution.instance;

import io.akkord.api.internal.CurrentSession;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds tasks back while their application starts or shuts down. The only exception is made for graphs that the starting or
 * stopping code itself asks for, because it may be waiting for their results.
 */
public final class TaskGate {
    /** For programs without a life cycle; it is never closed. */
    static final TaskGate ALWAYS_OPEN = new TaskGate(null);

    /** The worker whose tasks pass the gate. */
    public interface Worker {
        /** Tries the tasks again that were held back. */
        void resume();

        /** Lets running tasks end, and interrupts those that take too long. Returns when they have ended, or ignore the interrupt. */
        void drain();
    }

    /**
     * @param asker whether the calling thread may ask for a graph
     * @param asked the graphs that run although the gate is closed
     */
    private record Closure(BooleanSupplier asker, Set<String> asked) {
        Closure(BooleanSupplier asker) {
            this(asker, ConcurrentHashMap.newKeySet());
        }
    }

    private volatile @Nullable Closure closure;
    private volatile @Nullable Worker worker;

    private TaskGate(@Nullable Closure closure) {
        this.closure = closure;
    }

    /** A gate that is closed until the application has started. */
    public static TaskGate starting() {
        return new TaskGate(new Closure(() -> true));
    }

    public void attach(Worker served) {
        if (this != ALWAYS_OPEN) {
            worker = served;
        }
    }

    public boolean isOpen() {
        return closure == null;
    }

    /** Whether no task of the graph may begin now. If one that is running fails meanwhile, its failure does not count. */
    public boolean holds(String graph) {
        Closure present = closure;
        return present != null && !present.asked().contains(graph);
    }

    /** The calling thread has submitted a graph, or attached to it. */
    public void askedFor(String graph) {
        Closure present = closure;
        if (present != null && present.asker().getAsBoolean() && present.asked().add(graph)) {
            resume();
        }
    }

    public void open() {
        closure = null;
        resume();
    }

    private void resume() {
        Worker served = worker;
        if (served != null) {
            served.resume();
        }
    }

    /** Closes the gate and drains the worker. Afterwards only the calling thread, and the tasks that it asks for, can ask for graphs. */
    public void close() {
        Thread closer = Thread.currentThread();
        Worker served = worker;
        closure = new Closure(() -> false);
        if (served != null) {
            served.drain();
        }
        closure = new Closure(() -> Thread.currentThread().equals(closer) || CurrentSession.isBound());
    }
}
