package io.akkord.core.graph.growth;

import io.akkord.core.collection.IntColumn;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCheck;
import io.akkord.core.graph.TaskNames;
import io.akkord.core.message.Completions;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the tasks of a graph that grows from inside. Some tasks do not return a value, but more tasks (a {@link Growth}), one
 * of which stands for the result. What reads such a result gets its number only when that one has it. So inputs always have
 * smaller numbers than what reads them, no edge ever changes, and nobody beside this class knows of the difference.
 *
 * <p>What is sent and what has grown, in the order in which it is told here, decides about all numbers: whoever reads a journal
 * comes to the same ones. Nothing is recorded but what the tasks returned. A graph without growing tasks passes as it is.
 *
 * <p>Not safe for use by several threads.
 */
public final class GrowingGraph {

    private final CompiledGraph graph;
    private final TableRows rows = new TableRows();
    private final BitSet growers = new BitSet();
    /** What stands for the results of growing tasks, as {@link ValueSource}s. */
    private final Map<Integer, Long> standIns = new HashMap<>();

    private final Map<Integer, LateTask> late = new HashMap<>();
    /** Numbers of those that were late, by the ids that they had; -1 for those that still are. */
    private final IntColumn placed = new IntColumn();
    /** Late tasks by what they miss; one that misses it twice is there twice. */
    private final Map<Long, IntList> waiting = new HashMap<>();

    private final Set<String> lateNames = new HashSet<>();
    private @Nullable SenderNumbers client;

    /** @param graph that the segments are appended to, right after they were given */
    public GrowingGraph(CompiledGraph graph) {
        this.graph = graph;
    }

    /** Whether there is, or was, a task that grows. */
    public boolean isGrowing() {
        return client != null;
    }

    /** Whether what this task returns are tasks. */
    public boolean grows(int task) {
        return growers.get(task);
    }

    /**
     * What a client has sent, as the next segment of the graph: without what is late.
     *
     * @throws IllegalArgumentException if it does not fit; nothing has changed then
     */
    public NextSegment sent(GraphSegment segment) {
        if (client == null && segment.operationTable().stream().noneMatch(GrowingGraph::isGrowing)) {
            return NextSegment.of(segment);
        }
        SegmentCheck.checkAlone(segment);
        SenderNumbers numbers = client == null
                ? new SenderNumbers(graph.taskCount(), graph.operationCount(), graph.optionsCount())
                : client;
        numbers.requireNext(segment);
        requireNewKeys(segment.keys());
        client = numbers;
        SegmentDraft draft = new SegmentDraft(graph, rows);
        take(segment, numbers, draft);
        for (int i = 0; i < segment.outputs().length; i++) {
            long[] source = {numbers.task(segment.outputs()[i])};
            add(
                    new LateTask(
                            LateTask.OUTPUT,
                            0,
                            source,
                            new byte[0],
                            segment.outputNames().get(i)),
                    draft);
        }
        return draft.toNext();
    }

    private static boolean isGrowing(OperationSpec spec) {
        return spec.kind() == OperationSpec.Kind.GROW;
    }

    private void requireNewKeys(List<String> keys) {
        for (String key : keys) {
            if (graph.isKey(key) || lateNames.contains(key)) {
                throw new IllegalArgumentException("the graph has a task with the key \"" + key + "\" already");
            }
        }
    }

    /** Why what a task returned cannot be part of the graph; empty if it can. */
    public Optional<String> refusal(int task, byte[] result) {
        try {
            requireNewKeys(Growth.of(result, graph.inputCount(task)).keys());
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
        take(growth, numbers, draft);
        standIns.put(task, numbers.task(growth.outputs()[0]));
        settle(ValueSource.growthOf(task), draft);
        return draft.toNext();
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

    private void take(GraphSegment segment, SenderNumbers numbers, SegmentDraft draft) {
        segment.operationTable().forEach(spec -> numbers.addOperation(draft.operation(spec, numbers)));
        segment.optionsTable().forEach(value -> numbers.addOptions(draft.options(value)));
        int keyed = 0;
        for (int i = 0; i < segment.taskCount(); i++) {
            boolean hasKey =
                    keyed < segment.keyedTasks().length && segment.keyedTasks()[keyed] == segment.firstTask() + i;
            long[] inputs = Arrays.stream(segment.inputs(), segment.inputOffsets()[i], segment.inputOffsets()[i + 1])
                    .mapToLong(numbers::task)
                    .toArray();
            LateTask task = new LateTask(
                    numbers.operation(segment.operations()[i]),
                    numbers.options(segment.options()[i]),
                    inputs,
                    Arrays.copyOfRange(
                            segment.literals(), segment.literalOffsets()[i], segment.literalOffsets()[i + 1]),
                    hasKey ? segment.keys().get(keyed) : null);
            keyed += hasKey ? 1 : 0;
            numbers.addTask(add(task, draft));
        }
    }

    /** Gives a task its number, or has it wait; where its result comes from. */
    private long add(LateTask task, SegmentDraft draft) {
        int id = placed.size();
        for (long input : task.inputs) {
            long missed = follow(input);
            if (!ValueSource.isKnown(missed)) {
                task.missing++;
                waiting.computeIfAbsent(missed, any -> new IntList(2)).add(id);
            }
        }
        if (task.missing == 0) {
            return place(task, draft);
        }
        placed.add(-1);
        late.put(id, task);
        for (long input : task.inputs) {
            hold(follow(input), draft);
        }
        if (task.name != null) {
            lateNames.add(task.name);
        }
        return ValueSource.late(id);
    }

    private static void hold(long source, SegmentDraft draft) {
        if (ValueSource.isKnown(source)) {
            draft.held().add((int) source);
        }
    }

    private int place(LateTask task, SegmentDraft draft) {
        int[] inputs = Arrays.stream(task.inputs)
                .mapToInt(input -> (int) follow(input))
                .toArray();
        if (task.isOutput()) {
            draft.output(Objects.requireNonNull(task.name), inputs[0]);
            return inputs[0];
        }
        int number = draft.task(task.operation, task.options, inputs, task.literals, task.name);
        growers.set(number, draft.grows(task.operation, graph));
        return number;
    }

    /** Something is known that was not: what waited for nothing else gets its number, and so on. */
    private void settle(long first, SegmentDraft draft) {
        Deque<Long> changed = new ArrayDeque<>(List.of(first));
        while (!changed.isEmpty()) {
            long source = changed.remove();
            IntList waiters = waiting.remove(source);
            if (waiters == null) {
                continue;
            }
            long now = follow(source);
            if (!ValueSource.isKnown(now)) {
                waiting.merge(now, waiters, GrowingGraph::joined);
                continue;
            }
            for (int i = 0; i < waiters.size(); i++) {
                int id = waiters.get(i);
                LateTask task = Objects.requireNonNull(late.get(id));
                hold(now, draft);
                if (--task.missing == 0) {
                    late.remove(id);
                    if (task.name != null) {
                        lateNames.remove(task.name);
                    }
                    placed.set(id, place(task, draft));
                    Arrays.stream(task.inputs).forEach(input -> draft.letGo().add((int) follow(input)));
                    changed.add(ValueSource.late(id));
                }
            }
        }
    }

    /** The shorter one goes behind the longer one: a chain of any length costs no more than what waits for its end. */
    private static IntList joined(IntList one, IntList other) {
        IntList longer = one.size() < other.size() ? other : one;
        IntList shorter = longer == one ? other : one;
        for (int i = 0; i < shorter.size(); i++) {
            longer.add(shorter.get(i));
        }
        return longer;
    }

    /** The task that has the value, or what is missing until there is one. */
    private long follow(long from) {
        long at = from;
        while (true) {
            if (ValueSource.isKnown(at)) {
                if (!growers.get((int) at)) {
                    return at;
                }
                at = ValueSource.growthOf((int) at);
            }
            Long next = next(at);
            if (next == null) {
                return at;
            }
            at = next;
        }
    }

    private @Nullable Long next(long missing) {
        int number = ValueSource.number(missing);
        if (!ValueSource.isLate(missing)) {
            return standIns.get(number);
        }
        int task = placed.get(number);
        return task < 0 ? null : Long.valueOf(task);
    }

    /** Tasks that late ones read, once for each time. */
    public int[] lateReads() {
        return late.values().stream()
                .flatMapToLong(task -> Arrays.stream(task.inputs))
                .map(this::follow)
                .filter(ValueSource::isKnown)
                .mapToInt(task -> (int) task)
                .toArray();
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

    /**
     * Looks up an output's name, a key, or the number that a client gave.
     *
     * @param fails whether a task will never have a result
     */
    public NamedTask find(String name, IntPredicate fails) {
        SenderNumbers numbers = client;
        if (numbers != null && TaskNames.isByNumber(name)) {
            int number = TaskNames.number(name);
            return number < 0 || number >= numbers.taskCount()
                    ? new NamedTask.Unknown()
                    : found(numbers.task(number), fails);
        }
        int task = graph.findNamed(name);
        if (task >= 0) {
            return found(task, fails);
        }
        return lateNames.contains(name) ? found(lateNamed(name), fails) : new NamedTask.Unknown();
    }

    private long lateNamed(String name) {
        return late.entrySet().stream()
                .filter(entry -> name.equals(entry.getValue().name))
                .mapToLong(entry -> ValueSource.late(entry.getKey()))
                .findFirst()
                .orElseThrow();
    }

    private NamedTask found(long source, IntPredicate fails) {
        long value = follow(source);
        return ValueSource.isKnown(value)
                ? new NamedTask.Known((int) value)
                : new NamedTask.Late(firstFailed(value, fails));
    }

    /** Looks through what is missing for a growing task that failed. */
    private OptionalInt firstFailed(long missing, IntPredicate fails) {
        Deque<Long> open = new ArrayDeque<>(List.of(missing));
        Set<Long> seen = new HashSet<>();
        while (!open.isEmpty()) {
            long source = follow(open.remove());
            if (ValueSource.isKnown(source) || !seen.add(source)) {
                continue;
            }
            int number = ValueSource.number(source);
            if (!ValueSource.isLate(source)) {
                if (fails.test(number)) {
                    return OptionalInt.of(number);
                }
            } else {
                Arrays.stream(Objects.requireNonNull(late.get(number)).inputs).forEach(open::add);
            }
        }
        return OptionalInt.empty();
    }
}
