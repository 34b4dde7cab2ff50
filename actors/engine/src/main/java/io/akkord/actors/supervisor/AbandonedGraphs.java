package io.akkord.actors.supervisor;

import io.akkord.core.supervisor.host.Resumption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the graphs that earlier programs left unfinished in a journal that another program has opened now. Where a
 * program is its own cluster nothing of them runs unasked: each waits until somebody wants it. In a cluster that
 * outlives its clients all go on.
 *
 * <p>Belongs to a node and outlives its actor systems, each of which reads the journal anew. Safe for use by several threads.
 */
public final class AbandonedGraphs implements Resumption {

    /** Why such a graph does not go on. */
    static final String PAUSE =
            "an earlier program left this graph unfinished; it resumes when it is submitted again under"
                    + " its name, or when a client attaches to it and requests a result";

    private final boolean wait;
    private final CompletableFuture<List<String>> found = new CompletableFuture<>();
    /** Wanted before it was known which there are. */
    private final Set<String> wanted = new HashSet<>();

    /** Begun by this program before that; the index may have them by the time it is read. */
    private final Set<String> own = new HashSet<>();

    private @Nullable Set<String> waiting;

    private AbandonedGraphs(boolean wait) {
        this.wait = wait;
    }

    public static AbandonedGraphs thatGoOn() {
        return new AbandonedGraphs(false);
    }

    public static AbandonedGraphs thatWait() {
        return new AbandonedGraphs(true);
    }

    /** Completes with the ids of all graphs that were unfinished when the node began, in ascending order. */
    public CompletionStage<List<String>> found() {
        return found.thenApply(ids -> ids.stream().sorted().toList()).minimalCompletionStage();
    }

    /** These are open in the journal; later times do not count, as they include what this program submitted. */
    public synchronized void found(Set<String> open) {
        if (waiting == null) {
            waiting = wait ? new HashSet<>(open) : new HashSet<>();
            waiting.removeAll(wanted);
            wanted.clear();
            List<String> earlier =
                    open.stream().filter(graph -> !own.contains(graph)).toList();
            own.clear();
            found.complete(earlier);
        }
    }

    /** Whether a graph of which something is in the journal is not to go on yet. */
    public synchronized boolean isWaiting(String graph) {
        return wait && (waiting == null ? !wanted.contains(graph) : waiting.contains(graph));
    }

    @Override
    public Optional<String> pauseOf(String graph) {
        return isWaiting(graph) ? Optional.of(PAUSE) : Optional.empty();
    }

    @Override
    public synchronized void begins(String graph) {
        if (wait && waiting == null) {
            own.add(graph);
            wanted.add(graph);
        }
    }

    @Override
    public synchronized void want(String graph) {
        if (waiting == null) {
            wanted.add(graph);
        } else {
            waiting.remove(graph);
        }
    }
}
