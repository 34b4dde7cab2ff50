package io.akkord.core.supervisor;

import io.akkord.api.GraphStatus;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.PendingReleases;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What follows when tasks have ended: results go that nobody needs, attempts stop that nobody wants, the graph ends. */
final class GraphCompletion {

    private final GraphView state;
    private final PendingReleases pending;
    private final Recorder recorder;

    private final CleanUps cleanUps;

    GraphCompletion(GraphView state, PendingReleases pending, Recorder recorder, CleanUps cleanUps) {
        this.cleanUps = cleanUps;
        this.state = state;
        this.pending = pending;
        this.recorder = recorder;
    }

    /** Records the end of the graph, if nothing is left to do or it fails at once. */
    void end(long wallMillis) {
        boolean failedFast = state.failures().first() != null
                && (state.options().failFast() || hasFilledDisk())
                && state.cleanUps().cancellation().isEmpty()
                && !cleanUps.areUnderWay();
        if (!failedFast
                && (!state.isSealed()
                        || state.unfinished() > 0
                        || state.counts().reruns() > 0)) {
            return;
        }
        if (Continuation.isDue(state)) {
            return;
        }
        Optional<String> failure =
                Optional.ofNullable(state.failures().first()).map(any -> firstFailure(ResultLookup.failed(state)));
        GraphStatus.State outcome = failure.isEmpty() ? GraphStatus.State.COMPLETED : GraphStatus.State.FAILED;
        recorder.record(state.cleanUps()
                .cancellation()
                .filter(any -> !cameTooLate())
                .map(reason -> new GraphEvent.GraphCompleted(
                        GraphStatus.State.CANCELLED,
                        Stream.of(Optional.of(reason), failure, ReplacedSteps.message(state))
                                .flatMap(Optional::stream)
                                .collect(Collectors.joining("; ")),
                        wallMillis))
                .orElseGet(() -> new GraphEvent.GraphCompleted(outcome, failure.orElse(""), wallMillis)));
        state.waits()
                .unreadSignals()
                .ifPresent(unread -> recorder.instruct(new Instruction.Warn("it has ended, and " + unread)));
    }

    /** The other tasks of such a job would fill the disk again. A workflow or an open graph decides itself what goes on. */
    private boolean hasFilledDisk() {
        Failure first = state.failures().first();
        return first != null
                && state.isSealed()
                && state.calls().isEmpty()
                && first.note(Failure.Note.DISK_FULL).isPresent();
    }

    /** A declared workflow or a saga that has done all its work must not look undone, so a cancellation that it has not seen does not count. */
    private boolean cameTooLate() {
        return state.continuation().isEmpty()
                && (state.calls().with(CallHeader.Role.COMMIT).findAny().isPresent()
                        || state.cleanUps()
                                .interruptedTasks()
                                .anyMatch(task -> state.graph().operation(task).isWorkflow()))
                && state.cleanUps().interruptedCalls().findAny().isEmpty()
                && state.submission().segments().stream()
                        .flatMap(sent -> sent.outputNames().stream())
                        .allMatch(name -> state.find(name) instanceof NamedTask.Known known
                                && state.tasks().isRecorded(known.task()));
    }

    private static String firstFailure(TaskResult.Failed first) {
        return "task " + first.key() + " failed" + (first.node().isEmpty() ? "" : " on " + first.node()) + ": "
                + first.failure();
    }

    /**
     * Sends what followed from applied facts: results that nobody needs, attempts that are not wanted. What has become
     * right again within the same decision stays. Of a graph that has ended workers forget all results at once.
     */
    void settle() {
        TasksByWorker releases = new TasksByWorker();
        TasksByWorker cancels = new TasksByWorker();
        if (!state.isEnded()) {
            pending.drainReleased((task, worker) -> addUnlessThere(releases, task, worker));
        }
        pending.drainStopped((task, worker) -> addUnlessThere(cancels, task, worker));
        releases.drain(worker -> true, (worker, tasks) -> recorder.drop(worker, new ToWorker.Release(tasks)));
        cancels.drain(worker -> true, (worker, tasks) -> recorder.drop(worker, new ToWorker.Cancel(tasks)));
    }

    private void addUnlessThere(TasksByWorker gathered, int task, int worker) {
        if (state.tasks().worker(task) != worker) {
            gathered.add(worker, task);
        }
    }
}
