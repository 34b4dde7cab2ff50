package io.akkord.core.supervisor.host;

import java.time.Duration;

/**
 * Keeps the work of lost commits from passing for that of new tasks with the same numbers. Nothing is dispatched until the workers have
 * dropped that work, and the stored results that the journal does not name have then been deleted.
 */
final class LostWork {

    private static final Duration AGAIN = Duration.ofSeconds(3);

    private final GraphContext graph;
    private boolean hasCommitted;
    private boolean isDeleting;
    private boolean isDeleted;

    LostWork(GraphContext graph) {
        this.graph = graph;
        graph.scheduler().holdDispatchWhile(() -> graph.state().timeline().hasLostWork() && !isDeleted);
    }

    /** A supervisor deletes nothing before it has committed its epoch. */
    void afterDecision(boolean hasEvents) {
        hasCommitted |= hasEvents;
        if (hasCommitted
                && graph.state().timeline().hasLostWork()
                && !isDeleting
                && (graph.state().isEnded() || graph.scheduler().hasAdoptedAll())) {
            isDeleting = true;
            delete();
        }
    }

    private void delete() {
        if (graph.isCurrent()) {
            graph.host()
                    .files()
                    .keepOnly(
                            graph.checkpointed(),
                            graph.state().timeline().branch() | 1,
                            graph.onExternalReply(this::onDeleted));
        }
    }

    private void onDeleted(StoreAnswer<Long> answer) {
        isDeleted = answer instanceof StoreAnswer.Done;
        if (!isDeleted) {
            graph.warn(
                    "graph " + graph.id() + " waits until the results of lost commits are deleted: " + answer.reason());
            graph.host().timers().after(AGAIN, this::delete);
        }
    }
}
