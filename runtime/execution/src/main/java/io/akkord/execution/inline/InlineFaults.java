package io.akkord.execution.inline;

import io.akkord.core.graph.CompiledGraph;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The deaths of workers that an inline session is to act out: a body runs to its end, and nothing of that is kept. Thread-safe. */
public final class InlineFaults {

    private final AtomicBoolean now = new AtomicBoolean();
    private volatile @Nullable Predicate<String> doomed;

    /** Hits the user's operation that runs, or else the next one. */
    public void killNow() {
        now.set(true);
    }

    /** Hits the first attempt of each task with such a key from now on. */
    public void killIn(Predicate<String> keys) {
        doomed = keys;
    }

    boolean losesAttempt(CompiledGraph graph, int task, int restarts) {
        Predicate<String> keys = doomed;
        return switch (graph.operation(task).kind()) {
            case CALL, FOLD, FUSED, GROW, GROW_FROM_PARTS -> now.getAndSet(false)
                    || (keys != null && restarts == 0 && keys.test(graph.key(task)));
            default -> false;
        };
    }
}
