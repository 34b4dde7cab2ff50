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
        if (audited.event() instanceof GraphEvent.RunBegan began) {
            beginRun(began);
            return;
        }
        if (audited.event() instanceof EpochStarted started) {
            findings.require(
                    started.epoch() > epoch,
                    AuditRule.EPOCHS_FOLLOW,
                    () -> "epoch " + started.epoch() + " follows epoch " + epoch);
            left = started.epoch() > epoch + 1;
            epoch = started.epoch();
            return;
        }
        if (audited.event() instanceof GraphEvent.TimelineEntered entered
                && !entered.loss().isEmpty()) {
            left = false;
            return;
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
        if (event instanceof GraphPart part) {
            parts.add(part);
        } else if (event instanceof GraphSubmitted submitted) {
            growth.append(parts.join(0, submitted.parts()));
        } else if (event instanceof GraphExtended extended) {
            growth.append(parts.join(extended.sequence(), extended.parts()));
        } else if (event instanceof GraphEvent.TasksCalled called) {
            graph.append(growth.called(called.call(), called.tasks()).segment());
        } else if (event instanceof GraphEvent.ChoiceMade made) {
            graph.append(growth.decided(made.decision()).segment());
        } else if (event instanceof GraphEvent.TasksSkipped skipped) {
            tasks.skipped(skipped.tasks());
        } else if (event instanceof TasksDispatched dispatched) {
            tasks.dispatched(dispatched);
        } else if (event instanceof TasksCompleted completed) {
            growth.completed(completed.completions());
            tasks.completed(completed);
        } else if (event instanceof ResultsRecomputed again) {
            tasks.recomputed(again);
        } else if (event instanceof TaskFailed failed) {
            tasks.failed(failed);
        } else if (event instanceof GraphEvent.TaskCancelled cancelled) {
            tasks.cancelled(cancelled);
        } else if (event instanceof GraphEvent.TasksRevived revived) {
            tasks.revived(revived);
        } else if (event instanceof GraphCompleted completed) {
            end(completed.outcome());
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
