package io.akkord.persistence.replay;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.TokenMarks;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a graph's events say of each of its tasks: how it ended, where, how long it took, and where its result is. For
 * comparing runs and for running tasks again; a supervisor's state is the leaner {@code GraphState}. One thread.
 */
public final class RunRecord {

    /** How a task stands. */
    public enum TaskState {
        OPEN,
        RECORDED,
        FAILED
    }

    /** Where a result can still be read. */
    public enum Place {
        NOWHERE,
        JOURNAL,
        CHECKPOINT
    }

    private final CompiledGraph graph = new CompiledGraph();
    private final GrowingGraph growth = new GrowingGraph(graph);
    private final List<byte[]> parts = new ArrayList<>();
    private final Map<Integer, String> workers = new HashMap<>();
    private final Map<Integer, byte[]> inline = new HashMap<>();
    private final Map<Integer, GraphEvent.TaskFailed> failures = new HashMap<>();
    private TaskState[] states = {};
    private Place[] places = {};
    private int[] digests = {};
    private int[] runMicros = {};
    private int[] ranOn = {};
    private String outcome = "";
    private long firstMillis;
    private long lastMillis;
    private long partsSequence;
    private long life;
    private TokenMarks marks = TokenMarks.NONE;

    /** Takes the next event of the graph. */
    public void apply(StoredEvent<GraphEvent> stored) {
        firstMillis = firstMillis == 0 ? stored.wallMillis() : firstMillis;
        lastMillis = stored.wallMillis();
        GraphEvent event = stored.event();
        switch (event) {
            case GraphEvent.GraphPart part -> addPart(part);
            case GraphEvent.GraphSubmitted submitted -> {
                marks = TokenMarks.NONE;
                life = submitted.life();
                append();
            }
            case GraphEvent.TimelineEntered entered
            when entered.firstTask() != Timeline.NO_MARK -> marks = marks.with(entered.firstTask(), entered.mark());
            case GraphEvent.GraphExtended _ -> append();
            case GraphEvent.TasksCalled(var call, var tasks) -> {
                graph.append(growth.called(call, tasks).segment());
                grow();
            }
            case GraphEvent.ChoiceMade(var decision) -> {
                graph.append(growth.decided(decision).segment());
                grow();
            }
            case GraphEvent.GraphResumed _ -> outcome = "";
            case GraphEvent.WorkerSeen(var worker, var workerId, var _) -> workers.put(worker, workerId);
            case GraphEvent.TasksCompleted completed -> {
                complete(completed.workers(), completed.completions());
                growth.completed(completed.completions());
                grow();
            }
            case GraphEvent.ResultsRecomputed again -> complete(again.workers(), again.completions());
            case GraphEvent.TasksRevived(var tasks) -> Arrays.stream(tasks).forEach(failures::remove);
            case GraphEvent.TaskFailed failed -> {
                states[failed.task()] = TaskState.FAILED;
                ranOn[failed.task()] = failed.worker();
                failures.put(failed.task(), failed);
            }
            case GraphEvent.ResultsMissing(var worker, var results, var _)
            when worker == ToWorker.FROM_CHECKPOINT ->
                Arrays.stream(results).forEach(task -> places[task] = Place.NOWHERE);
            case GraphEvent.GraphCompleted end -> outcome = end.outcome().name();
            case GraphEvent.EpochStarted _,
                    GraphEvent.EventsLost _,
                    GraphEvent.TimelineEntered _,
                    GraphEvent.GraphSealed _,
                    GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.EffectsRecalled _,
                    GraphEvent.TaskCancelled _,
                    GraphEvent.RetriesExpedited _,
                    GraphEvent.ResultsMissing _,
                    GraphEvent.ResultsAdopted _,
                    GraphEvent.WorkerAdopted _,
                    GraphEvent.WorkerLost _,
                    GraphEvent.ExecutingDied _,
                    GraphEvent.WorkerLeaving _,
                    GraphEvent.CallLimited _,
                    GraphEvent.CallSuspended _,
                    GraphEvent.CallAbandoned _,
                    GraphEvent.WorkflowReset _,
                    GraphEvent.CallEquated _,
                    GraphEvent.CallInterrupted _,
                    GraphEvent.ValueExposed _,
                    GraphEvent.TasksSkipped _,
                    GraphEvent.CleanUpsRequested _,
                    GraphEvent.GraphCancelled _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    /** Returns the token of a task's effects. */
    public EffectToken token(GraphId id, int task) {
        return marks.token(id.value(), life, task);
    }

    private void addPart(GraphEvent.GraphPart part) {
        if (part.index() == 0 || part.sequence() != partsSequence) {
            parts.clear();
            partsSequence = part.sequence();
        }
        parts.add(part.bytes());
    }

    private void append() {
        growth.append(SegmentCodec.decode(SegmentCodec.join(parts)));
        parts.clear();
        grow();
    }

    private void grow() {
        int before = states.length;
        if (before >= graph.taskCount()) {
            return;
        }
        int room = Math.max(graph.taskCount(), before + before / 2);
        states = Arrays.copyOf(states, room);
        places = Arrays.copyOf(places, room);
        Arrays.fill(states, before, states.length, TaskState.OPEN);
        Arrays.fill(places, before, places.length, Place.NOWHERE);
        digests = Arrays.copyOf(digests, room);
        runMicros = Arrays.copyOf(runMicros, room);
        ranOn = Arrays.copyOf(ranOn, room);
        Arrays.fill(ranOn, before, ranOn.length, -1);
    }

    private void complete(int[] on, Completions columns) {
        int at = 0;
        for (int i = 0; i < columns.count(); i++) {
            int task = columns.tasks()[i];
            states[task] = TaskState.RECORDED;
            digests[task] = columns.digests()[i];
            runMicros[task] = columns.runMicros()[i];
            ranOn[task] = on[i];
            int length = columns.inlineLengths()[i];
            place(task, columns.places()[i], Arrays.copyOfRange(columns.inline(), at, at + length));
            at += length;
        }
    }

    private void place(int task, byte place, byte[] value) {
        inline.remove(task);
        places[task] = switch (place) {
            case Completions.INLINE -> Place.JOURNAL;
            case Completions.CHECKPOINT -> Place.CHECKPOINT;
            default -> Place.NOWHERE;
        };
        if (place == Completions.INLINE) {
            inline.put(task, value);
        }
    }

    public CompiledGraph graph() {
        return graph;
    }

    public CallTable calls() {
        return growth.calls();
    }

    public TaskState state(int task) {
        return states[task];
    }

    public Place place(int task) {
        return places[task];
    }

    /** CRC32C of the encoded result of a recorded task. */
    public int digest(int task) {
        return digests[task];
    }

    public int runMicros(int task) {
        return runMicros[task];
    }

    /** The worker that ended the task last; empty if none has. */
    public String ranOn(int task) {
        return workers.getOrDefault(ranOn[task], "");
    }

    /** The encoded result that the journal has; empty if it has none. */
    public Optional<byte[]> inline(int task) {
        return Optional.ofNullable(inline.get(task));
    }

    /** How the task failed for good; empty if it did not. */
    public Optional<GraphEvent.TaskFailed> failure(int task) {
        return Optional.ofNullable(failures.get(task));
    }

    /** How the graph ended; empty if it has not. */
    public String outcome() {
        return outcome;
    }

    /** From the first event to the last, by the wall clocks of the coordinators; milliseconds. */
    public long wallMillis() {
        return lastMillis - firstMillis;
    }
}
