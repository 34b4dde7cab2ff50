package io.akkord.core.supervisor;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Optional;

/** Pauses a graph for an operator. Tasks that have started run to their end, and timers and signals are still recorded. */
public final class GraphPause {
    private static final int TEXT_CHARS = 500;

    private final GraphView state;
    private final Recorder recorder;
    private final RetryPauses retries;

    public GraphPause(GraphView state, Recorder recorder, RetryPauses retries) {
        this.state = state;
        this.recorder = recorder;
        this.retries = retries;
    }

    /** Returns the refusal, if there is one. A graph that is paused stays as it is. */
    public Optional<String> pause(String by, String reason, long wallMillis) {
        Optional<String> refusal = refusal()
                .or(() -> state.cleanUps()
                        .cancellation()
                        .map(any -> "the graph was cancelled and is cleaning up, which cannot be paused"));
        if (refusal.isEmpty() && state.pause().isEmpty()) {
            recorder.record(new GraphEvent.GraphPaused(
                    by, UnicodeText.abbreviate(Redaction.text(reason), TEXT_CHARS, "…"), wallMillis));
        }
        return refusal;
    }

    /** Does nothing unless the graph is paused. */
    public void unpause(String by, long wallMillis) {
        if (state.pause().isPresent()) {
            recorder.record(new GraphEvent.GraphUnpaused(by, wallMillis));
            recorder.sessions().all().forEach(session -> session.recalled = false);
        }
    }

    /** Makes the next tries of all tasks due at once. Returns the refusal, if there is one. */
    public Optional<String> retryNow(String by, long wallMillis) {
        Optional<String> refusal = refusal();
        if (refusal.isEmpty()) {
            retries.expedite(by, wallMillis);
        }
        return refusal;
    }

    private Optional<String> refusal() {
        return !state.isSubmitted() || state.isEnded() ? Optional.of("the graph is not running") : Optional.empty();
    }

    /** While the graph is paused, takes back from each worker the tasks that have not started there. */
    public void advance() {
        if (state.pause().isEmpty()) {
            return;
        }
        for (WorkerSession session : recorder.sessions().used()) {
            if (session.adopted && !session.recalled && state.workers().inFlight(session.worker) > 0) {
                session.recalled = true;
                recorder.send(session.worker, new ToWorker.Recall());
            }
        }
    }
}
