package io.akkord.core.graph.growth;

import io.akkord.api.TaskOptions;
import io.akkord.core.collection.LongList;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.graph.SegmentCheck;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.message.Completions;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the tasks of a graph that grows from inside. Some tasks do not return a value, but more tasks (a {@link Growth}), one
 * of which stands for the result. What reads such a result gets its number only when that one has it. So inputs always have
 * smaller numbers than what reads them, no edge ever changes, and nobody beside this class knows of the difference.
 *
 * <p>What is sent and what has grown, in the order in which it is told here, decides about all numbers: whoever reads a journal
 * comes to the same ones. Nothing is recorded but what tasks returned, and what their bodies called for.
 * A graph without growing tasks passes as it is.
 *
 * <p>Not safe for use by several threads.
 */
public final class GrowingGraph implements Vertices {

    private final CompiledGraph graph;
    private final TableRows rows = new TableRows();
    private final CallTable calls = new CallTable();
    private final MergedTasks merged = new MergedTasks();
    private final Numbering numbering;
    private final CalledTasks calledTasks;
    /** Where the answers of calls come from. */
    private final LongList answers = new LongList();

    private @Nullable SenderNumbers client;
    private boolean hasChoices;

    /** @param graph that the segments are appended to, right after they were given */
    public GrowingGraph(CompiledGraph graph) {
        this.graph = graph;
        this.numbering = new Numbering(graph, calls, merged);
        this.calledTasks = new CalledTasks(calls, numbering, merged);
    }

    @Override
    public CalledTasks calledTasks() {
        return calledTasks;
    }

    /** Whether there is, or was, a task that grows, or a call. */
    public boolean isGrowing() {
        return client != null;
    }

    public CallTable calls() {
        return calls;
    }

    /** Whether what this task returns are tasks. */
    public boolean grows(int task) {
        return numbering.grows(task);
    }

    /**
     * What a client has sent, as the next segment of the graph: without what is late.
     *
     * @throws IllegalArgumentException if it does not fit; nothing has changed then
     */
    public NextSegment sent(GraphSegment segment) {
        if (client == null && !isGrowing(segment)) {
            SegmentCheck.checkMerged(segment);
            for (int task : segment.merged()) {
                merged.mark(task);
            }
            return NextSegment.of(segment);
        }
        SegmentCheck.checkAlone(segment);
        SenderNumbers numbers = clientNumbers();
        numbers.requireNext(segment);
        requireNewKeys(segment.keys());
        long[] mergedInto = Arrays.stream(segment.merged())
                .filter(task -> task < segment.firstTask())
                .mapToLong(numbers::task)
                .toArray();
        Arrays.stream(mergedInto)
                .mapToInt(numbering::numberOf)
                .filter(task -> task >= 0)
                .forEach(merged::requireNoEffects);
        Arrays.stream(mergedInto).forEach(numbering::markMerged);
        client = numbers;
        SegmentDraft draft = new SegmentDraft(graph, rows);
        take(segment, numbers, MergedTasks.CLIENT, CallTable.NONE, draft);
        for (int i = 0; i < segment.outputs().length; i++) {
            long source = numbers.task(segment.outputs()[i]);
            numbering.add(LateTask.output(source, segment.outputNames().get(i), CallTable.NONE), draft);
        }
        return draft.toNext();
    }

    private SenderNumbers clientNumbers() {
        return client == null
                ? new SenderNumbers(graph.taskCount(), graph.operationCount(), graph.optionsCount())
                : client;
    }

    private static boolean isGrowing(GraphSegment segment) {
        for (OperationSpec spec : segment.operationTable()) {
            if (spec.kind().refersToInputs()) {
                return true;
            }
        }
        return false;
    }

    private void requireNewKeys(List<String> keys) {
        for (String key : keys) {
            if (graph.isKey(key) || numbering.isLate(key)) {
                throw new IllegalArgumentException(
                        "the graph has a task with the key \"" + key
                                + "\" already. Give each task its own key, and show a state that changes with Session.current().expose");
            }
        }
    }

    /** Why what a task returned cannot be part of the graph; empty if it can. */
    public Optional<String> refusal(int task, byte[] result) {
        try {
            GraphSegment growth = Growth.of(result, graph.inputCount(task));
            requireNewKeys(growth.keys());
            merged.requireOwnEffects(task, growth);
            return Optional.empty();
        } catch (IllegalArgumentException unfit) {
            return Optional.of(String.valueOf(unfit.getMessage()));
        }
    }

    /**
     * What a task has returned, as the next segment of the graph, with all that waited for nothing else.
     *
     * @param result encoded, as it was recorded
     */
    public NextSegment grew(int task, byte[] result) {
        GraphSegment growth = Growth.of(result, graph.inputCount(task));
        SenderNumbers numbers = new SenderNumbers(0, 0, 0);
        for (int i = 0; i < graph.inputCount(task); i++) {
            numbers.addTask(graph.inputAt(task, i));
        }
        SegmentDraft draft = new SegmentDraft(graph, rows);
        merged.note(task, growth);
        take(growth, numbers, task, calls.of(task), draft);
        numbering.standIn(task, numbers.task(growth.outputs()[0]), draft);
        return draft.toNext();
    }

    /**
     * What a body has called for, as the next segment of the graph.
     *
     * @throws IllegalArgumentException if it does not fit; nothing has changed then
     */
    public NextSegment called(CallId id, byte[] tasks) {
        CallHeader header = CallHeader.of(tasks);
        GraphSegment segment = Growth.ofCall(tasks);
        Map<Integer, Long> reused = reused(header);
        BitSet needed = CalledTasks.needed(segment, reused::containsKey);
        for (int at = 0; at < segment.keys().size(); at++) {
            if (needed.get(segment.keyedTasks()[at]) && !reused.containsKey(segment.keyedTasks()[at])) {
                requireNewKeys(List.of(segment.keys().get(at)));
            }
        }
        merged.requireOwnEffects(id.task(), segment);
        merged.note(id.task(), segment);
        client = clientNumbers();
        int call = calls.add(id, tasks, header, segment.outputNames().contains(Growth.SUBMITTED));
        SenderNumbers numbers = new SenderNumbers(0, 0, 0);
        SegmentDraft draft = new SegmentDraft(graph, rows);
        take(segment, numbers, id.task(), call, draft, (index, task) -> {
            if (header.is(CallHeader.Role.SETTLE)) {
                return insteadOf(task, OperationSpec.Kind.SETTLE, draft);
            }
            Long earlier = reused.get(index);
            if (!needed.get(index)) {
                return null;
            }
            return earlier == null ? task : insteadOf(task, OperationSpec.Kind.REUSE, draft, earlier);
        });
        long[] sources = new long[segment.taskCount()];
        Arrays.setAll(sources, index -> reused.getOrDefault(index, numbers.task(index)));
        calledTasks.add(header, sources);
        long answer = numbers.task(segment.outputs()[0]);

        numbering.add(LateTask.output(answer, null, call), draft);
        answers.add(answer);
        if (!calls.isSubmission(call)) {
            numbering.constituents.add(id.task(), answer);
        }
        return draft.toNext();
    }

    /** Returns the sources of the earlier tasks that a call reuses, by their indexes in the call. */
    private Map<Integer, Long> reused(CallHeader header) {
        if (header.subjects().isEmpty() && header.reuses().isEmpty()) {
            return Map.of();
        }
        if (!Stream.concat(header.subjects().stream(), header.reuses().stream().map(CallHeader.Reuse::earlier))
                .allMatch(calledTasks::exists)) {
            throw new IllegalArgumentException("the call refers to a task that the graph does not have");
        }
        return header.reuses().stream()
                .collect(Collectors.toMap(
                        CallHeader.Reuse::index, reuse -> calledTasks.source(reuse.earlier()), (one, other) -> one));
    }

    private static LateTask insteadOf(LateTask task, OperationSpec.Kind choice, SegmentDraft draft, long... inputs) {
        int operation = draft.operation(OperationSpec.choosing(choice), new SenderNumbers(0, 0, 0));
        return new LateTask(
                operation, draft.options(TaskOptions.DEFAULT), inputs, PartColumn.NONE, new byte[0], null, task.call);
    }

    /**
     * What a choice has become, as the next segment of the graph, with all that waited for nothing else.
     *
     * @throws IllegalArgumentException if it has been made before; nothing has changed then
     */
    public NextSegment decided(Decided decision) {
        SegmentDraft draft = new SegmentDraft(graph, rows);
        numbering.decide(decision, draft);
        return draft.toNext();
    }

    @Override
    public boolean hasChoices() {
        return hasChoices;
    }

    @Override
    public IntStream readers(int vertex) {
        IntStream numbered = IntStream.iterate(
                        vertex < 0 ? -1 : graph.firstDependent(vertex), edge -> edge >= 0, graph::nextDependent)
                .map(graph::dependent);
        return IntStream.concat(numbered, lateReaders(vertex));
    }

    @Override
    public IntStream lateReaders(int vertex) {
        return numbering.lateReaders(vertex);
    }

    /** For who reads a history: appends what a client has sent. */
    public void append(GraphSegment sent) {
        graph.append(sent(sent).segment());
    }

    /** For who reads a history: appends what the completed tasks have returned. */
    public void completed(Completions columns) {
        for (int row = 0; isGrowing() && row < columns.count(); row++) {
            int task = columns.tasks()[row];
            if (grows(task)) {
                graph.append(grew(task, columns.inlineOf(row)).segment());
            }
        }
    }

    /** Gives the task that joins the graph for the one with an index in its segment, or null if none does. */
    private interface Substitution {
        @Nullable
        LateTask of(int index, LateTask task);
    }

    private void take(GraphSegment segment, SenderNumbers numbers, int parent, int call, SegmentDraft draft) {
        take(segment, numbers, parent, call, draft, (index, task) -> task);
    }

    private void take(
            GraphSegment segment,
            SenderNumbers numbers,
            int parent,
            int call,
            SegmentDraft draft,
            Substitution substitution) {
        segment.operationTable().forEach(spec -> numbers.addOperation(draft.operation(spec, numbers)));
        segment.optionsTable().forEach(value -> numbers.addOptions(draft.options(value)));
        for (OperationSpec spec : segment.operationTable()) {
            if (spec.kind().chooses()) {
                numbering.constituents.keepFromNowOn();
            }
        }
        int keyed = 0;
        for (int i = 0; i < segment.taskCount(); i++) {
            boolean hasKey =
                    keyed < segment.keyedTasks().length && segment.keyedTasks()[keyed] == segment.firstTask() + i;
            int from = segment.inputOffsets()[i];
            long[] inputs = new long[segment.inputOffsets()[i + 1] - from];
            Arrays.setAll(inputs, at -> numbers.task(segment.inputs()[from + at]));
            LateTask task = substitution.of(
                    i,
                    new LateTask(
                            numbers.operation(segment.operations()[i]),
                            numbers.options(segment.options()[i]),
                            inputs,
                            segment.partsOf(i),
                            segment.literalsOf(i),
                            hasKey ? segment.keys().get(keyed) : null,
                            call));
            keyed += hasKey ? 1 : 0;
            if (task == null) {
                numbers.addTask(CalledTasks.LEFT_OUT);
                continue;
            }
            task.parent = parent;
            OperationSpec.Kind kind = draft.kind(task.operation, graph);
            task.choice = kind.chooses() ? kind : null;
            hasChoices |= kind.chooses();
            task.merged = Arrays.binarySearch(segment.merged(), segment.firstTask() + i) >= 0;
            numbers.addTask(numbering.add(task, draft));
        }
    }

    /** Tasks that late ones read, once for each time. */
    public int[] lateReads() {
        return numbering.lateReads();
    }

    /** The graph by its client's numbers: where tasks returned others it has numbers of its own. */
    public CompiledGraph asSent(List<GraphSegment> sent) {
        if (!isGrowing()) {
            return graph;
        }
        CompiledGraph of = new CompiledGraph();
        sent.forEach(of::append);
        return of;
    }

    /** Looks up an output's name, a key, or the number that a client gave. */
    public NamedTask find(String name) {
        SenderNumbers numbers = client;
        if (numbers != null && TaskNames.isByNumber(name)) {
            int number = TaskNames.number(name);
            return number < 0 || number >= numbers.taskCount()
                    ? new NamedTask.Unknown()
                    : numbering.found(numbers.task(number));
        }
        int task = graph.findNamed(name);
        if (task >= 0) {
            return numbering.found(task);
        }
        return numbering.isLate(name) ? numbering.found(numbering.lateNamed(name)) : new NamedTask.Unknown();
    }

    @Override
    public LateTasks lateTasks() {
        return numbering.lateTasks();
    }

    @Override
    public IntStream inputs(int vertex) {
        return vertex < 0
                ? Arrays.stream(lateTasks().inputs(vertex))
                : IntStream.range(graph.inputStart(vertex), graph.inputEnd(vertex))
                        .map(graph::input);
    }

    @Override
    public int answerOf(int call) {
        return numbering.vertex(answers.get(call));
    }
}
