package io.akkord.persistence.audit;

import io.akkord.api.GraphStatus;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.GraphEvent.EpochStarted;
import io.akkord.core.supervisor.event.GraphEvent.GraphCompleted;
import io.akkord.core.supervisor.event.GraphEvent.GraphExtended;
import io.akkord.core.supervisor.event.GraphEvent.GraphPart;
import io.akkord.core.supervisor.event.GraphEvent.GraphSubmitted;
import io.akkord.core.supervisor.event.GraphEvent.ResultsRecomputed;
import io.akkord.core.supervisor.event.GraphEvent.TaskFailed;
import io.akkord.core.supervisor.event.GraphEvent.TasksCompleted;
import io.akkord.core.supervisor.event.GraphEvent.TasksDispatched;
import io.akkord.core.supervisor.event.Timeline;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the history of one graph from its beginning and says which rules it breaks. Knows nothing of the supervisor's own
 * state, so that it can contradict it. Not safe for use by several threads.
 */
public final class GraphAudit {

    private final AuditFindings findings;
    private final WriterAudit writers;
    private final SegmentParts parts = new SegmentParts();
    private CompiledGraph graph = new CompiledGraph();
    private GrowingGraph growth = new GrowingGraph(graph);
    private TaskAudit tasks;
    private long epoch;
    /** The last epoch does not follow the one before: there must have been others, which the store has lost. */
    private boolean left;

    private boolean cut;
    private GraphStatus.@Nullable State outcome;

    public GraphAudit(String id) {
        this.findings = new AuditFindings(id);
        this.writers = new WriterAudit(findings);
        this.tasks = new TaskAudit(graph, findings);
    }

    /** What a whole history breaks, in the order of its events. */
    public static List<AuditFinding> of(String id, List<AuditedEvent> events) {
        GraphAudit audit = new GraphAudit(id);
        events.forEach(audit::next);
        return audit.findings();
    }

    /** The next event. */
    public void next(AuditedEvent audited) {
        findings.at(audited.number());
        if (cut || isCut(audited)) {
            return;
        }
        writers.next(audited.number(), audited.writer());
        switch (audited.event()) {
            case GraphEvent.RunBegan began -> {
                beginRun(began);
                return;
            }
            case EpochStarted started -> {
                findings.require(
                        started.epoch() > epoch,
                        AuditRule.EPOCHS_FOLLOW,
                        () -> "epoch " + started.epoch() + " follows epoch " + epoch);
                left = started.epoch() > epoch + 1;
                epoch = started.epoch();
                return;
            }
            case GraphEvent.TimelineEntered entered
            when !entered.loss().isEmpty() -> {
                left = false;
                return;
            }
            case GraphEvent.EventsLost _,
                    GraphEvent.TimelineEntered _,
                    GraphEvent.ResultsCarried _,
                    GraphEvent.GraphRestated _,
                    GraphEvent.RunRequested _,
                    GraphEvent.RunInherited _,
                    GraphEvent.GraphPruned _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfAttempt _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _ -> {}
        }
        findings.require(
                !left || audited.event() instanceof GraphEvent.EventsLost,
                AuditRule.EPOCHS_FOLLOW,
                () -> "epoch " + epoch + " skips earlier epochs, but no loss is recorded");
        left = false;
        findings.require(epoch > 0, AuditRule.EPOCHS_FOLLOW, () -> name(audited.event()) + " before the first epoch");
        if (audited.event() instanceof GraphEvent.GraphResumed && outcome == GraphStatus.State.FAILED) {
            outcome = null;
        }
        boolean mendsFailed = outcome == GraphStatus.State.FAILED
                && (audited.event() instanceof GraphEvent.CodeReplaced
                        || (audited.event() instanceof GraphEvent.TimelineEntered entered
                                && entered.firstTask() == Timeline.NO_MARK)
                        || audited.event() instanceof GraphEvent.WorkerLost);
        findings.require(
                outcome == null || mendsFailed,
                AuditRule.NOTHING_AFTER_THE_END,
                () -> name(audited.event()) + " after the graph was " + outcome);
        accept(audited.event());
    }

    private void beginRun(GraphEvent.RunBegan began) {
        epoch = began.epoch();
        outcome = null;
        graph = new CompiledGraph();
        growth = new GrowingGraph(graph);
        tasks = new TaskAudit(graph, findings);
    }

    /** Rules about everything can only be looked at in a history that has everything. */
    private boolean isCut(AuditedEvent first) {
        cut = epoch == 0 && first.number() > 1 && first.event() instanceof GraphEvent.ResultsCarried;
        findings.require(
                !cut, AuditRule.INTACT, () -> "the history was truncated here; only a complete history can be audited");
        return cut;
    }

    private void accept(GraphEvent event) {
        switch (event) {
            case GraphPart part -> parts.add(part);
            case GraphSubmitted submitted -> growth.append(parts.join(0, submitted.parts()));
            case GraphExtended extended -> growth.append(parts.join(extended.sequence(), extended.parts()));
            case GraphEvent.TasksCalled called ->
                graph.append(growth.called(called.call(), called.tasks()).segment());
            case GraphEvent.ChoiceMade(var decision) ->
                graph.append(growth.decided(decision).segment());
            case GraphEvent.TasksSkipped skipped -> tasks.skipped(skipped.tasks());
            case TasksDispatched dispatched -> tasks.dispatched(dispatched);
            case TasksCompleted completed -> {
                growth.completed(completed.completions());
                tasks.completed(completed);
            }
            case ResultsRecomputed again -> tasks.recomputed(again);
            case TaskFailed failed -> tasks.failed(failed);
            case GraphEvent.TaskCancelled cancelled -> tasks.cancelled(cancelled);
            case GraphEvent.TasksRevived revived -> tasks.revived(revived);
            case GraphCompleted completed -> end(completed.outcome());
            case GraphEvent.GraphSealed _,
                    GraphEvent.RetryScheduled _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.EffectsRecalled _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.CallLimited _,
                    GraphEvent.CallSuspended _,
                    GraphEvent.CallAbandoned _,
                    GraphEvent.WorkflowReset _,
                    GraphEvent.CallEquated _,
                    GraphEvent.CallInterrupted _,
                    GraphEvent.ValueExposed _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.GraphResumed _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    private void end(GraphStatus.State state) {
        outcome = state;
        if (state == GraphStatus.State.COMPLETED) {
            tasks.requireAllRecorded(growth.calls(), growth.hasChoices());
        }
    }

    private static String name(GraphEvent event) {
        return event.getClass().getSimpleName();
    }

    /** What was broken so far. */
    public List<AuditFinding> findings() {
        return findings.all();
    }

    /** How the graph ended; empty as long as it has not. */
    public Optional<GraphStatus.State> outcome() {
        return Optional.ofNullable(outcome);
    }

    /** Tasks whose completion is recorded. */
    public int recordedCount() {
        return tasks.recordedCount();
    }

    /** Keys of the tasks that failed, in order. */
    public List<String> failedKeys() {
        return tasks.failedKeys();
    }

    /** The last epoch. */
    public long epoch() {
        return epoch;
    }
}
