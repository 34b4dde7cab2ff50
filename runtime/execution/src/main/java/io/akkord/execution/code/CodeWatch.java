package io.akkord.execution.code;

import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.api.internal.reference.UnreadableClassError;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Looks for the missing code of a worker's graphs until it is back, so that their supervisors need not try tasks and record each
 * try. It has a thread only while code is missing. Safe for use by several threads.
 */
public final class CodeWatch {

    private static final long PAUSE_MILLIS = 2_000;

    /** A damaged jar is copied and checked at each look, which must not keep a processor busy. */
    private static final int PAUSE_FACTOR = 50;

    private final Function<String, Optional<GraphCode>> codes;
    private final Consumer<String> found;
    private final Map<String, Throwable> graphs = new LinkedHashMap<>();
    private boolean isWatching;

    /**
     * @param codes gives the code of a graph, or nothing once the worker has forgotten the graph
     * @param found is told of each graph whose code is back
     */
    public CodeWatch(Function<String, Optional<GraphCode>> codes, Consumer<String> found) {
        this.codes = codes;
        this.found = found;
    }

    /** @param cause the error with which a task has missed its code */
    public synchronized void add(String graph, Throwable cause) {
        graphs.put(graph, cause);
        if (!isWatching) {
            isWatching = true;
            DaemonThreads.start("akkord-missing-code", () -> HeapReserve.retry(this::watch));
        }
    }

    private synchronized Map<String, Throwable> takeAll() {
        Map<String, Throwable> all = new LinkedHashMap<>(graphs);
        graphs.clear();
        isWatching = !all.isEmpty();
        return all;
    }

    private void watch() {
        long tookNanos = 0;
        Map<String, Throwable> waiting;
        do {
            LockSupport.parkNanos(Math.min(
                    TimeUnit.MINUTES.toNanos(1),
                    TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS) + PAUSE_FACTOR * tookNanos));
            long began = System.nanoTime();
            waiting = takeAll();
            look(waiting);
            tookNanos = System.nanoTime() - began;
        } while (!waiting.isEmpty());
    }

    private void look(Map<String, Throwable> waiting) {
        Map<ClassLoader, Boolean> programs = new HashMap<>();
        waiting.forEach((graph, cause) -> codes.apply(graph).ifPresent(code -> {
            if (programs.computeIfAbsent(code.codec().loader(), loader -> isBack(code))
                    && !(cause instanceof UnreadableClassError unreadable && unreadable.persists())) {
                found.accept(graph);
            } else {
                add(graph, cause);
            }
        }));
    }

    /** Any other failure is left for the tasks to report. */
    private static boolean isBack(GraphCode code) {
        try {
            code.fetch();
            return true;
        } catch (RuntimeException | LinkageError | UnreadableClassError e) {
            return !(e instanceof MissingProgramException);
        }
    }
}
