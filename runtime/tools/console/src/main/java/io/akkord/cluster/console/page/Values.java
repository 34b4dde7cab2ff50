package io.akkord.cluster.console.page;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.internal.Redaction;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.console.run.GraphSource;
import io.akkord.cluster.console.run.Run;
import io.akkord.cluster.console.run.StoredValue;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.ExchangeIndex;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The inputs and results of a graph or a task, as of the last event. */
final class Values {
    private static final int MOST_OF_A_KIND = 20;

    private record Named(String name, StoredValue value) {
        Named {
            value = Redaction.namesSecret(name)
                    ? StoredValue.absent("It is hidden, because its name suggests a secret.")
                    : value;
        }
    }

    private final Map<String, List<Named>> byKind = new LinkedHashMap<>();

    private Values() {}

    /** Those of the task with the number in the query, or else those of the graph. */
    static Values of(Run run, Query query) {
        int task = (int) query.number("task", -1, -1, Integer.MAX_VALUE);
        if (task >= run.history().graph().taskCount()) {
            throw new GraphNotFoundException("graph " + run.id() + " has no task " + task);
        }
        return task < 0 ? ofGraph(run) : ofTask(run, task);
    }

    private static Values ofGraph(Run run) {
        CompiledGraph sent = run.history().state().graphAsSent();
        Deque<Named> signals = new ArrayDeque<>();
        Map<String, Named> exposed = new TreeMap<>();
        run.replay(run.history().lastEvent(), (number, millis, event) -> {
            GraphEvent plain = event instanceof GraphEvent.TypedSignalReceived typed ? typed.signal() : event;
            switch (plain) {
                case GraphEvent.SignalReceived(var _, var name, var value, var _) ->
                    signals.addFirst(new Named(
                            name,
                            value.stored() == 0
                                    ? StoredValue.of(value.inline())
                                    : StoredValue.absent(
                                            "It is too large for the journal. See the task that received it.")));
                case GraphEvent.ValueExposed(var name, var value) ->
                    exposed.put(name, new Named(name, StoredValue.of(value)));
                case GraphEvent.TasksCalled _,
                        GraphEvent.CallLimited _,
                        GraphEvent.CallSuspended _,
                        GraphEvent.CallAbandoned _,
                        GraphEvent.WorkflowReset _,
                        GraphEvent.CallEquated _,
                        GraphEvent.CallInterrupted _,
                        GraphEvent.TimersSet _,
                        GraphEvent.TypedSignalReceived _,
                        GraphEvent.SignalReturned _,
                        GraphEvent.SignalTaken _,
                        GraphEvent.ResultTaken _,
                        GraphEvent.OfEpoch _,
                        GraphEvent.OfSubmission _,
                        GraphEvent.OfAttempt _,
                        GraphEvent.OfIntervention _,
                        GraphEvent.OfResult _,
                        GraphEvent.OfWorker _,
                        GraphEvent.OfChoice _,
                        GraphEvent.OfCode _,
                        GraphEvent.OfControl _,
                        GraphEvent.OfEnd _,
                        GraphEvent.OfSchedule _,
                        GraphEvent.OfHistory _ -> {}
            }
        });
        return new Values()
                .add(
                        "Results",
                        sent.outputNames().stream().map(name -> new Named(name, StoredValue.ofOutput(run, name))))
                .add("Inputs", IntStream.range(0, sent.taskCount()).boxed().flatMap(task -> literals(sent, task)))
                .add("Signals, newest first", signals.stream())
                .add("Exposed values", exposed.values().stream());
    }

    private static Values ofTask(Run run, int task) {
        CompiledGraph graph = run.history().graph();
        ExchangeIndex.Reads reads = graph.exchanges().reads(task);
        Stream<Named> read = IntStream.range(0, reads.tasks().length)
                .mapToObj(i -> new Named(
                        (reads.parts()[i] == PartColumn.WHOLE ? "from " : "one part of ") + graph.key(reads.tasks()[i]),
                        StoredValue.ofTask(run, reads.tasks()[i])));
        return new Values()
                .add("Result", Stream.of(new Named(graph.key(task), StoredValue.ofTask(run, task))))
                .add("Inputs", Stream.concat(literals(graph, task), read));
    }

    /** The literal of a wait says what it waits for, and is no value. */
    private static Stream<Named> literals(CompiledGraph graph, int task) {
        OperationSpec whole = graph.operation(task);
        List<OperationSpec> steps = whole.steps().length == 0
                ? List.of(whole)
                : IntStream.of(whole.steps()).mapToObj(graph::operationAt).toList();
        Stream<Named> captured = steps.stream()
                .filter(step -> step.lambda() && step.captured().length > 0)
                .map(step -> new Named("captured by " + step.displayName(), StoredValue.of(step.captured())));
        return Stream.concat(
                captured,
                LiteralBlock.decode(graph.literalBlock(task)).stream()
                        .filter(entry -> steps.get(entry.step()).kind() != OperationSpec.Kind.AWAIT)
                        .map(entry -> new Named(
                                "argument " + (entry.position() + 1) + " of "
                                        + (steps.size() == 1 && graph.hasKey(task)
                                                ? graph.key(task)
                                                : steps.get(entry.step()).displayName()),
                                StoredValue.of(entry.value()))));
    }

    private Values add(String kind, Stream<Named> values) {
        byKind.put(kind, values.limit(MOST_OF_A_KIND + 1).toList());
        return this;
    }

    Json fetch(GraphSource source) {
        List<Json> sections = new ArrayList<>();
        byKind.forEach((kind, values) -> sections.add(Json.object()
                .put("title", kind)
                .put("hasMore", values.size() > MOST_OF_A_KIND)
                .put(
                        "values",
                        values.stream()
                                .limit(MOST_OF_A_KIND)
                                .map(each -> each.value().addTo(Json.object().put("name", each.name()), source))
                                .toList())));
        return Json.object().put("sections", sections);
    }
}
