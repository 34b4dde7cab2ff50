package io.akkord.execution.code;

import io.akkord.api.internal.DaemonThreads;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final Set<String> graphs = new LinkedHashSet<>();
    private boolean isWatching;

    /**
     * @param codes gives the code of a graph, or nothing once the worker has forgotten the graph
     * @param found is told of each graph whose code is back
     */
    public CodeWatch(Function<String, Optional<GraphCode>> codes, Consumer<String> found) {
        this.codes = codes;
        this.found = found;
    }

    public synchronized void add(String graph) {
        graphs.add(graph);
        if (!isWatching) {
            isWatching = true;
            DaemonThreads.start("akkord-missing-code", this::watch);
        }
    }

    private synchronized List<String> takeAll() {
        List<String> all = List.copyOf(graphs);
        graphs.clear();
        isWatching = !all.isEmpty();
        return all;
    }

    private void watch() {
        long tookNanos = 0;
        List<String> waiting;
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

    private void look(List<String> waiting) {
        Map<ClassLoader, Boolean> programs = new HashMap<>();
        for (String graph : waiting) {
            codes.apply(graph).ifPresent(code -> {
                if (programs.computeIfAbsent(code.codec().loader(), loader -> isBack(code))) {
                    found.accept(graph);
                } else {
                    add(graph);
                }
            });
        }
    }

    /** Any other failure is left for the tasks to report. */
    private static boolean isBack(GraphCode code) {
        try {
            code.fetch();
            return true;
        } catch (RuntimeException | LinkageError e) {
            return !(e instanceof MissingProgramException);
        }
    }
}
