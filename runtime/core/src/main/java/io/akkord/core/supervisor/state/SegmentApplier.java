package io.akkord.core.supervisor.state;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.graph.growth.NextSegment;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Optional;

/** Applies what clients send: the parts of a graph, its submission, extensions, and that no more will come. */
final class SegmentApplier {

    private final GraphTruth truth;
    private final Lineage lineage;
    private final FailurePropagation failures;

    SegmentApplier(GraphTruth truth, Lineage lineage, FailurePropagation failures) {
        this.truth = truth;
        this.lineage = lineage;
        this.failures = failures;
    }

    void part(GraphEvent.GraphPart part) {
        SubmittedParts submission = truth.submission;
        if (part.index() == 0 || part.sequence() != submission.partsSequence) {
            submission.parts.clear();
            submission.partsSequence = part.sequence();
        }
        submission.parts.add(part.bytes());
    }

    void submitted(GraphEvent.GraphSubmitted submitted) {
        appendParts();
        truth.submission.digest = submitted.digest();
        truth.options = submitted.options();
        truth.sealed = !submitted.open();
        truth.submittedMillis = submitted.wallMillis();
        truth.life = submitted.life();
    }

    void extended(GraphEvent.GraphExtended extended) {
        appendParts();
        truth.submission.lastExtension = extended.sequence();
    }

    private void appendParts() {
        append(SegmentCodec.decodeToAppend(SegmentCodec.join(truth.submission.parts)));
        truth.submission.parts.clear();
    }

    /** Adds what a client sent; a segment that does not fit the graph is refused before anything changes. */
    void append(GraphSegment sent) {
        add(truth.growth.sent(sent));
        truth.submission.segments.add(sent);
    }

    /** Adds the tasks that a task has returned. */
    void grow(int task, byte[] result) {
        truth.submission.growths.add(
                new SubmittedParts.Grown(task, null, null, result, truth.submission.segments.size()));
        add(truth.growth.grew(task, result));
    }

    /** Adds the tasks that a body has called for; those that do not fit are refused before anything changes. */
    void call(CallId id, byte[] tasks) {
        add(truth.growth.called(id, tasks));
        if (CallHeader.isPresentIn(tasks) && truth.calls().is(truth.calls().find(id), CallHeader.Role.AWAIT)) {
            truth.observe(truth.calls().awaitedLastBy(id.task()));
        }
        truth.submission.growths.add(
                new SubmittedParts.Grown(id.task(), id, null, tasks, truth.submission.segments.size()));
    }

    /** Adds what a choice has become. */
    void decide(Decided decision) {
        if (decision.input() == Decided.FAILED
                && truth.lateTasks().choice(decision.vertex()).equals(Optional.of(OperationSpec.Kind.REUSE))) {
            truth.inputs(decision.vertex()).map(truth.calledTasks()::callOf).forEach(truth::observe);
        }
        add(truth.growth.decided(decision));
        truth.cleanUps.begun(decision.vertex());
        truth.submission.growths.add(new SubmittedParts.Grown(
                ~decision.vertex(), null, decision, decision.failure(), truth.submission.segments.size()));
    }

    private void add(NextSegment next) {
        GraphSegment segment = next.segment();
        truth.graph.append(segment);

        truth.tasks.grow(truth.graph);
        for (int input : segment.inputs()) {
            lineage.openInput(input);
        }
        truth.costs.grow(truth.graph.operationCount());
        for (int read : next.held()) {
            lineage.openInput(read);
            truth.noteInputOfChoices(read);
        }
        for (int output : segment.outputs()) {
            request(output);
        }
        for (int answer : next.answers()) {
            request(answer);
            truth.noteCallOf(answer);
        }
        firmInputsOfEffects(segment.firstTask());
        failures.barNew(segment.firstTask(), lineage);
        failures.haltPlaced(lineage);
        for (int input : segment.inputs()) {
            if (input < segment.firstTask()) {
                lineage.suspect(input);
            }
        }
        for (int read : next.letGo()) {
            lineage.closeInput(read);
        }
        lineage.rerunLost();
        truth.watcher.appended(segment.firstTask());
    }

    private void request(int task) {
        truth.tasks.set(task, TaskTable.OUTPUT);
        lineage.suspect(task);
    }

    /** Marks what the effects of a new segment read; what is recorded already and not durable is made again. */
    private void firmInputsOfEffects(int firstTask) {
        CompiledGraph graph = truth.graph;
        for (int task = firstTask; task < truth.tasks.count; task++) {
            if (graph.options(task).effect()) {
                for (int at = graph.inputStart(task); at < graph.inputEnd(task); at++) {
                    firm(graph.input(at));
                }
            }
        }
    }

    private void firm(int task) {
        if (!truth.tasks.has(task, TaskTable.FIRM)) {
            for (int producer : truth.graph.exchanges().producers(task)) {
                firm(producer);
            }
        }
        truth.tasks.set(task, TaskTable.FIRM);
        lineage.suspect(task);
    }

    /** Nothing more comes: what was kept for it is released. */
    void sealed(GraphEvent.GraphSealed sealed) {
        truth.sealed = true;
        for (int task = 0; task < truth.counts.dispatchedEnd; task++) {
            if (truth.graph.hasKey(task)) {
                lineage.releaseIfUnneeded(task);
            }
        }
    }
}
