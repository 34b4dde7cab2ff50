package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.await.RunIds;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Consumer;

/** What all parts of one supervisor share during one run of its graph. */
final class GraphContext {
    private final GraphId id;
    private final GraphState truth;
    private final GraphView state;
    private final GraphScheduler scheduler;
    private final SupervisorHost host;
    private boolean isDecisionRequested;

    GraphContext(GraphId id, GraphState state, SupervisorHost host) {
        this.id = id;
        this.truth = state;
        this.state = state.view();
        this.host = host;
        this.scheduler = new GraphScheduler(state, host.settings().scheduling());

        scheduler.replayedIn(host.timeline());
        if (RunIds.isRun(id) || host.settings().scheduling().deploys().acceptsChangedCode()) {
            scheduler.awaitMissingCode();
        }
    }

    GraphId id() {
        return id;
    }

    GraphView state() {
        return state;
    }

    /** Whether no further run has begun, which has a context of its own. */
    boolean isCurrent() {
        return truth.view().equals(state);
    }

    /** Returns the digests of the stored results by their numbers. */
    Map<Integer, Integer> checkpointed() {
        return truth.checkpointed();
    }

    GraphScheduler scheduler() {
        return scheduler;
    }

    SupervisorHost host() {
        return host;
    }

    GraphStatus status() {
        return scheduler.status(id);
    }

    long nanos() {
        return host.timers().nanos();
    }

    long wallMillis() {
        return host.timers().wallMillis();
    }

    /** Has one decision made after all the messages that are in the mailbox now. */
    void requestDecision() {
        if (!isDecisionRequested) {
            isDecisionRequested = true;
            host.self().tell(new SupervisorMessage.Decide());
        }
    }

    void decisionIsDue() {
        isDecisionRequested = false;
    }

    /** Returns a callback for any thread, whose value is handled on the supervisor's thread and followed by a decision. */
    <T> Consumer<T> onExternalReply(Consumer<T> handler) {
        return value -> host.self().tell(new SupervisorMessage.ExternalReply(() -> handler.accept(value)));
    }

    /** Reads the inline results of tasks, and handles the answer on the supervisor's thread. */
    void readResults(int[] tasks, Consumer<StoreAnswer<Map<Integer, byte[]>>> handler) {
        readResults(
                tasks,
                Arrays.stream(tasks).mapToLong(scheduler.results()::inlineEvent).toArray(),
                handler);
    }

    void readResults(int[] tasks, long[] events, Consumer<StoreAnswer<Map<Integer, byte[]>>> handler) {
        host.history().readResults(tasks, events, answer -> host.timers().execute(() -> handler.accept(answer)));
    }

    void warn(String message) {
        host.log(System.Logger.Level.WARNING, message);
    }
}
