package io.akkord.core.explain;

import io.akkord.api.GraphId;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.ExchangeIndex;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.RetryReport;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the {@link GraphProfile} of a graph from its events. Memory: the state of the graph and 60 bytes a task. */
public final class Profiler implements EventSink {

    private final GraphState past = new GraphState();
    private final GraphView state = past.view();
    private final Timeline timeline = new Timeline();
    private final SlotTimes slots = new SlotTimes();
    private boolean isWhole;
    private long firstMillis;
    private long lastMillis;

    @Override
    public void accept(long number, long wallMillis, GraphEvent event) {
        lastMillis = state.isEnded() ? lastMillis : wallMillis;
        past.apply(event);
        timeline.grow(past.taskCount());
        slots.accept(wallMillis, event);
        firstMillis = firstMillis == 0 && state.isSubmitted() ? wallMillis : firstMillis;
        switch (event) {
            case GraphEvent.TasksCompleted completed -> timeline.completed(completed, number, wallMillis);
            case GraphEvent.GraphSubmitted _ -> isWhole = true;
            case GraphEvent.GraphPart _,
                    GraphEvent.GraphExtended _,
                    GraphEvent.GraphSealed _,
                    GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfWait _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> {}
        }
    }

    /** What the events so far tell. */
    public GraphProfile profile(GraphId id) {
        return new GraphProfile(
                past.status(id, 0),
                firstMillis == 0 ? 0 : Math.max(0, lastMillis - firstMillis) * 1000,
                CriticalPath.of(state, timeline),
                operations(),
                workers(),
                notes());
    }

    private IntStream ran() {
        return IntStream.range(0, past.taskCount()).filter(timeline::ran);
    }

    private List<GraphProfile.Operation> operations() {
        CompiledGraph graph = state.graph();
        List<String> names = IntStream.range(0, graph.operationCount())
                .mapToObj(row -> OperationNames.of(graph, row))
                .toList();
        Map<String, GraphProfile.Operation> byName = new TreeMap<>();
        ran().forEach(task -> {
            String name = names.get(graph.operationRow(task));
            long run = timeline.run(task);
            byName.merge(
                    name,
                    new GraphProfile.Operation(
                            name,
                            1,
                            run,
                            run,
                            timeline.waited(task),
                            state.tasks().size(task)),
                    Profiler::sum);
        });
        return byName.values().stream()
                .sorted(Comparator.comparingLong(GraphProfile.Operation::runMicros)
                        .reversed())
                .toList();
    }

    private static GraphProfile.Operation sum(GraphProfile.Operation a, GraphProfile.Operation b) {
        return new GraphProfile.Operation(
                a.name(),
                a.tasks() + b.tasks(),
                a.runMicros() + b.runMicros(),
                Math.max(a.longestMicros(), b.longestMicros()),
                a.queuedMicros() + b.queuedMicros(),
                a.resultBytes() + b.resultBytes());
    }

    /** What a worker has run. */
    private final class Work {
        final BitSet received = new BitSet();
        final Map<Integer, Long> bytesByExchange = new TreeMap<>();
        int tasks;
        long runMicros;
        long receivedBytes;

        void add(int task) {
            tasks++;
            runMicros += timeline.run(task);
            ExchangeIndex exchanges = state.graph().exchanges();
            for (int i = 0; i < state.graph().inputCount(task) && !exchanges.contains(task); i++) {
                int input = state.graph().inputAt(task, i);
                if (exchanges.isReadAt(task, i)) {
                    receivedBytes += bytesByExchange.computeIfAbsent(input, exchange -> remoteBytes(exchange, task));
                } else if (isRemote(input, task)) {
                    receive(input, state.graph().partAt(task, i) == PartColumn.WHOLE);
                }
            }
        }

        private boolean isRemote(int input, int task) {
            return timeline.ran(input) && timeline.worker(input) != timeline.worker(task) && !received.get(input);
        }

        /** What one reader on this worker receives of an exchange. */
        private long remoteBytes(int exchange, int reader) {
            return state.inputs(exchange)
                    .filter(producer -> isRemote(producer, reader))
                    .mapToLong(producer ->
                            state.tasks().size(producer) / state.graph().partCount(producer))
                    .sum();
        }

        /** A whole result comes once; parts are taken to be of one size, as the journal has only their sum. */
        private void receive(int input, boolean isWhole) {
            received.set(input, isWhole);
            receivedBytes +=
                    state.tasks().size(input) / (isWhole ? 1 : state.graph().partCount(input));
        }
    }

    private List<GraphProfile.Worker> workers() {
        List<Work> work =
                Stream.generate(Work::new).limit(state.workers().count()).toList();
        ran().forEach(task -> work.get(timeline.worker(task)).add(task));
        return IntStream.range(0, work.size())
                .filter(state.workers()::contains)
                .mapToObj(worker -> worker(worker, work.get(worker)))
                .toList();
    }

    private GraphProfile.Worker worker(int worker, Work work) {
        return new GraphProfile.Worker(
                state.workers().id(worker),
                state.workers().node(worker),
                slots.slots(worker),
                work.tasks,
                work.runMicros,
                Math.max(0, slots.micros(worker) - work.runMicros),
                work.receivedBytes);
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        state.pause().ifPresent(notes::add);
        RetryReport.message(state).ifPresent(notes::add);
        if (!isWhole && state.isSubmitted()) {
            notes.add("the oldest events were deleted (akkord.journal.keep-events): the metrics cover only"
                    + " the remaining events");
        }
        if (!state.isEnded()) {
            notes.add("the graph has not ended: the metrics are as of its last event, and tasks that were"
                    + " still running count as idle time");
        }
        if (state.counts().attemptsLost() + state.counts().recomputed() > 0) {
            notes.add(state.counts().attemptsLost() + " attempts were lost and "
                    + state.counts().recomputed() + " results were recomputed: they count as idle time");
        }
        if (ran().anyMatch(task -> slots.slots(timeline.worker(task)) == 0)) {
            notes.add("the journal does not record how many slots some workers had: their idle time is left out");
        }
        if (ran().anyMatch(task -> timeline.run(task) == Integer.MAX_VALUE)) {
            notes.add("tasks ran for more than 35 minutes, which is the longest run time that the journal can record");
        }
        return notes;
    }
}
