package io.akkord.core.supervisor;

import io.akkord.api.Attributes;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides on what an operator or a client asks of a graph as a whole: to end, to resume after a failure, or to run other code. */
public final class Interventions {

    private record Cancellation(String reason, long wallMillis, boolean cleansUp) {}

    private final GraphView state;
    private final Recorder recorder;
    private final Epochs epochs;
    private final Submission submission;
    private final CleanUps cleanUps;
    private final FutureChanges futures;
    private final BodyCalls calls;
    private final ChangedCode changedCode;
    private final WorkerArrivals arrivals;
    private @Nullable Cancellation cancellation;
    private boolean handsOver;

    Interventions(
            GraphView state,
            Recorder recorder,
            Epochs epochs,
            Submission submission,
            CleanUps cleanUps,
            FutureChanges futures,
            BodyCalls calls,
            ChangedCode changedCode,
            WorkerArrivals arrivals) {
        this.state = state;
        this.recorder = recorder;
        this.epochs = epochs;
        this.submission = submission;
        this.cleanUps = cleanUps;
        this.futures = futures;
        this.calls = calls;
        this.changedCode = changedCode;
        this.arrivals = arrivals;
    }

    /**
     * Takes the code that the registered workers have for that of the graph, where it has changed; the refusal, if it
     * cannot be taken.
     *
     * @param successors those that an operator has named for lambdas
     * @param by who accepts it
     */
    public Optional<String> acceptChangedCode(Map<String, String> successors, String by, long wallMillis) {
        return state.isSubmitted() && !state.isEnded()
                ? changedCode.accept(successors, by, wallMillis)
                : Optional.of("the graph is not running: there is nothing to accept");
    }

    /** Returns the attributes of a refusal by {@link #acceptChangedCode}. */
    public Attributes whyNotAccepted() {
        return state.isSubmitted() && !state.isEnded() && changedCode.isChangeKnown()
                ? Attributes.NONE
                : Attributes.NONE.with(AttributeKeys.NOTHING_TO_ACCEPT, true);
    }

    /** Changes the pool, the priority or the weight. Returns the refusal, if there is one. */
    public Optional<String> reassign(Sharing change, String by, long wallMillis) {
        if (!state.isSubmitted() || state.isEnded()) {
            return Optional.of("the graph is not running");
        }

        GraphEvent.SharingSet set =
                GraphEvent.SharingSet.of(change.orElse(Sharing.of(state.options())), by, wallMillis);
        if (!set.applyTo(state.options()).equals(state.options())) {
            recorder.record(set);
        }
        return Optional.empty();
    }

    /** A client asks for the end at once; decided on by {@link GraphScheduler#decide}. */
    public void cancel(String reason, long wallMillis) {
        cancellation = new Cancellation(reason, wallMillis, false);
    }

    /** As {@link #cancel}, but the graph cleans up first. */
    public void requestCancel(String reason, long wallMillis) {
        if (cancellation == null) {
            cancellation = new Cancellation(reason, wallMillis, true);
        }
    }

    /**
     * Resumes the graph if it has failed; the refusal, if it cannot be resumed. Workers have forgotten it, so this life decides
     * nothing more, and the next one goes on.
     */
    public Optional<String> retry(String by, long wallMillis) {
        if (state.outcome() != GraphStatus.State.FAILED) {
            return Optional.of("the graph has not failed, so there is nothing to retry");
        }

        return futures.retryGraph(() -> resume(by, wallMillis));
    }

    private void resume(String by, long wallMillis) {
        epochs.begin();
        recorder.record(new GraphEvent.GraphResumed(by, wallMillis));
        handsOver = true;
    }

    public WorkflowResets.Plan planReset(String step) {
        return calls.resets().plan(step);
    }

    /** Resets a workflow, which resumes a graph that has failed as {@link #retry} does. Returns the refusal, if there is one. */
    public Optional<String> reset(String step, long request, String by, long wallMillis) {
        if (state.calls().wasResetBy(request)) {
            return Optional.empty();
        }
        WorkflowResets.Plan plan = planReset(step);
        if (plan instanceof WorkflowResets.Refused refused) {
            return Optional.of(refused.why());
        }
        if (state.isEnded()) {
            resume(by, wallMillis);
        }
        calls.resets().carryOut((WorkflowResets.Possible) plan, request, by, wallMillis);
        return Optional.empty();
    }

    /**
     * Has the graph run with other sent code; the refusal, if it cannot. Workers must drop its classes and its values, so this life
     * decides nothing more, and the next one meets them anew.
     */
    public Optional<String> replaceCode(String hash, String by, long wallMillis) {
        String present = state.graph().operationCount() == 0
                ? ""
                : state.graph().operationAt(0).program().hash();
        if (present.equals(hash)) {
            return Optional.empty();
        }
        boolean isOver = state.isEnded() && state.outcome() != GraphStatus.State.FAILED;
        if (isOver || present.isEmpty()) {
            return Optional.of(
                    isOver
                            ? "the graph has ended, so its code cannot be replaced"
                            : "no code was sent with the graph; install the new code on its workers instead");
        }
        epochs.begin();
        arrivals.loseAll();
        recorder.record(new GraphEvent.CodeReplaced(hash, by, wallMillis));
        epochs.codeReplaced();
        handsOver = true;
        return Optional.empty();
    }

    /** Whether this life has ended by a {@link #retry} or by {@link #replaceCode}. */
    public boolean handsOver() {
        return handsOver;
    }

    /** Decides on the cancellation that was asked for, if there is one. */
    void advance() {
        if (cancellation != null) {
            cancel(cancellation);
            cancellation = null;
        }
    }

    private void cancel(Cancellation request) {
        boolean mayCleanUp = request.cleansUp() && state.isSubmitted() && !state.isEnded();
        if (mayCleanUp
                && cleanUps.cancelGraph(request.reason(), request.wallMillis(), calls.divergences()::isStopped)) {
            submission.seal(state.submission().lastExtension() + 1);
        } else {
            submission.cancel(request.reason(), request.wallMillis());
        }
    }
}
