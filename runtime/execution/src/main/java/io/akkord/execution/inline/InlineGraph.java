package io.akkord.execution.inline;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskStatus;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.graph.SegmentComparison;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.graph.growth.NextSegment;
import io.akkord.execution.call.BodySession;
import io.akkord.execution.result.Kept;
import io.akkord.execution.task.TaskBodies;
import io.akkord.execution.task.TaskBody;
import io.akkord.execution.value.ValueCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A graph whose tasks run in the caller's thread, in the order of their numbers. A result is dropped after its last
 * dependent, unless it is an output or has a key. Used by one thread at a time.
 */
final class InlineGraph {

    private static final int SHOWN_INPUTS = 20;

    /** Calls within calls share one stack. */
    private static final int DEEPEST_CALL = 200;

    private final GraphId id;
    private final ValueCodec codec;
    private final TaskBodies bodies;
    private boolean keepsAll;
    private volatile boolean open;
    private final CompiledGraph graph = new CompiledGraph();
    private final GrowingGraph growth = new GrowingGraph(graph);
    private final List<GraphSegment> segments = new ArrayList<>();
    private @Nullable Kept[] values = new Kept[0];
    private @Nullable TaskFailedException[] failures = new TaskFailedException[0];
    private int[] usesLeft = new int[0];
    /** The first of each call that has one. */
    private final Map<Integer, TaskFailedException> failedCalls = new HashMap<>();

    private final BitSet begun = new BitSet();
    private final BitSet answers = new BitSet();
    private int depth;

    /** Tasks whose failure is their own. */
    private final BitSet threw = new BitSet();

    /** How often a client had a task that threw run again. */
    private final Map<Integer, Integer> retries = new HashMap<>();

    private final Set<Integer> revivedCalls = new HashSet<>();

    private boolean stopped;
    private BooleanSupplier givenUp = () -> false;
    private int succeeded;
    private int failed;
    private @Nullable TaskFailedException firstFailure;

    /**
     * An empty graph.
     *
     * @param keepsAll whether every result may be asked for, or used by later segments
     */
    InlineGraph(GraphId id, ValueCodec codec, TaskBodies bodies, boolean keepsAll) {
        this.id = id;
        this.codec = codec;
        this.bodies = bodies;
        this.keepsAll = keepsAll;
        this.open = keepsAll;
    }

    GraphId id() {
        return id;
    }

    /** How many submissions it is made of. */
    int segmentCount() {
        return segments.size();
    }

    /** Why this is not what was submitted in its place before; empty if it is. */
    Optional<String> refusal(int place, GraphSegment again) {
        return SegmentComparison.refusal(growth.asSent(segments), segments.get(place), again);
    }

    /** Whether it ended with its first failure: what has not run by then never does. */
    boolean isStopped() {
        return stopped;
    }

    /** From when this holds, no task and no try begins. */
    void giveUpWhen(BooleanSupplier condition) {
        givenUp = condition;
    }

    /** Adds the segment and runs its tasks. */
    void run(GraphSegment segment, boolean failFast) {
        int first = graph.taskCount();
        add(growth.sent(segment));
        segments.add(segment);
        for (int task = first; task < graph.taskCount() && !stopped; task = begun.nextClearBit(task)) {
            runTask(task);
            stopped = (failFast && firstFailure != null) || givenUp.getAsBoolean();
        }
    }

    /** Runs what a body calls for before anything else, unless an earlier try has called for it. */
    private @Nullable Object answer(CallId id, byte[] tasks) {
        if (growth.calls().find(id) == CallTable.NONE) {
            runCall(id, tasks);
        }
        int call = growth.calls().find(id);
        if (revivedCalls.remove(call)) {
            runRest(task -> growth.calls().of(task) == call);
        }
        TaskFailedException failure = failedCalls.get(call);
        if (failure != null) {
            throw failure;
        }
        return Objects.requireNonNull(values[growth.calls().answer(call)]).read(codec, false);
    }

    private void runCall(CallId id, byte[] tasks) {
        if (depth == DEEPEST_CALL) {
            throw new GraphRejectedException("an inline session has one stack, for calls that are " + DEEPEST_CALL
                    + " deep at most; return the tasks by flatMap instead of waiting for them, or use Akkord.local()");
        }
        int first = graph.taskCount();
        try {
            add(growth.called(id, tasks));
        } catch (IllegalArgumentException unfit) {
            throw new GraphRejectedException(String.valueOf(unfit.getMessage()));
        }
        depth++;
        for (int task = first; task < graph.taskCount(); task = begun.nextClearBit(task)) {
            runTask(task);
        }
        depth--;
    }

    /** Runs again what threw of a task and of all that it needs, and then what could not run without; for an open graph. */
    void retry(String name) {
        if (!open || stopped) {
            throw new GraphRejectedException("the graph " + (open ? "has ended" : "is sealed")
                    + " and runs nothing again; submit the task to another one");
        }
        BitSet obstacles = Obstacles.of(vertex(name), growth, task -> failures[task] != null);
        int[] again = IntStream.range(0, graph.taskCount())
                .filter(task ->
                        failures[task] != null && (obstacles.get(task) || (isOfClient(task) && !threw.get(task))))
                .toArray();
        for (int task : again) {
            if (threw.get(task)) {
                retries.merge(task, 1, Integer::sum);
            }
            threw.clear(task);
            begun.clear(task);
            if (failedCalls.remove(growth.calls().of(task)) != null) {
                revivedCalls.add(growth.calls().of(task));
            }
            failures[task] = null;
            failed--;
        }
        firstFailure = threw.stream()
                .filter(this::isOfClient)
                .mapToObj(task -> Objects.requireNonNull(failures[task]))
                .findFirst()
                .orElse(null);
        runRest(task -> true);
    }

    private boolean isOfClient(int task) {
        return growth.calls().of(task) == CallTable.NONE;
    }

    private void runRest(IntPredicate wanted) {
        for (int task = begun.nextClearBit(0); task < graph.taskCount(); task = begun.nextClearBit(task + 1)) {
            if (wanted.test(task)) {
                runTask(task);
            }
        }
    }

    private int vertex(String name) {
        NamedTask found = growth.find(name, task -> false);
        return found instanceof NamedTask.Late late ? late.vertex() : ((NamedTask.Known) found).task();
    }

    private void add(NextSegment added) {
        GraphSegment segment = added.segment();
        graph.append(segment);
        bodies.define(segment.firstOperation(), segment.operationTable());
        if (graph.taskCount() > values.length) {
            int room = Math.max(graph.taskCount(), values.length + values.length / 2);
            values = Arrays.copyOf(values, room);
            failures = Arrays.copyOf(failures, room);
            usesLeft = Arrays.copyOf(usesLeft, room);
        }
        for (int[] read : new int[][] {segment.inputs(), added.held()}) {
            Arrays.stream(read).forEach(input -> usesLeft[input]++);
        }
        Arrays.stream(added.answers()).forEach(answers::set);
        Arrays.stream(added.letGo()).forEach(this::close);
    }

    /** One reader less. */
    private void close(int input) {
        if (--usesLeft[input] == 0 && !isKept(input)) {
            values[input] = null;
        }
    }

    private void runTask(int task) {
        begun.set(task);
        TaskFailedException inherited = failureOfInput(task);
        if (inherited == null) {
            attempt(task);
        } else {
            fail(task, inherited);
        }
        for (int place = graph.inputStart(task); place < graph.inputEnd(task); place++) {
            close(graph.input(place));
        }
    }

    private @Nullable TaskFailedException failureOfInput(int task) {
        for (int place = graph.inputStart(task); place < graph.inputEnd(task); place++) {
            TaskFailedException failure = failures[graph.input(place)];
            if (failure != null) {
                return failure;
            }
        }
        return null;
    }

    private void attempt(int task) {
        TaskRunner.Outcome outcome =
                TaskRunner.run(() -> run(task), graph.options(task).retry(), givenUp);
        Throwable thrown = outcome.thrown();
        if (thrown == null) {
            values[task] = outcome.value();
            succeeded++;
            if (growth.grows(task)) {
                // Who asks for a key of it asks for what stands for its result, and nobody knows yet what that will be.
                keepsAll |= graph.hasKey(task);
                add(growth.grew(task, codec.encode(value(task))));
            }
        } else {
            threw.set(task);
            fail(
                    task,
                    new TaskFailedException(
                            graph.key(task),
                            InlineSession.NODE,
                            retries.getOrDefault(task, 0) + outcome.tries(),
                            inputKeys(task),
                            thrown));
        }
    }

    private Kept run(int task) throws Throwable {
        TaskBody body = bodies.body(graph.operationRow(task));
        @Nullable Object[] inputs = new Object[graph.inputCount(task)];
        for (int i = 0; i < inputs.length; i++) {
            inputs[i] = read(graph.inputAt(task, i), graph.partAt(task, i), body.sharesInputs());
        }
        Object result = new BodySession(task, codec, this::answer)
                .run(() -> graph.options(task).effect()
                        ? runEffect(task, body, inputs)
                        : body.run(graph.literalBlock(task), inputs));
        if (body.grows()) {
            growth.refusal(task, codec.encode(result)).ifPresent(refusal -> {
                throw new GraphRejectedException("the tasks that were returned are refused: " + refusal);
            });
        }
        Kept kept = body.sharesResult() ? Kept.shared(result) : Kept.returned(result, codec);
        kept.digest(codec); // refuses what could not travel
        return kept;
    }

    private @Nullable Object runEffect(int task, TaskBody body, @Nullable Object[] inputs) throws Throwable {
        try (EffectToken.Binding bound = new EffectToken(id.value(), task).bind()) {
            return body.run(graph.literalBlock(task), inputs);
        }
    }

    private void fail(int task, TaskFailedException failure) {
        failures[task] = failure;
        failed++;
        int call = growth.calls().of(task);
        if (call != CallTable.NONE) {
            failedCalls.putIfAbsent(call, failure);
        } else if (firstFailure == null) {
            firstFailure = failure;
        }
    }

    private List<String> inputKeys(int task) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < Math.min(SHOWN_INPUTS, graph.inputCount(task)); i++) {
            keys.add(graph.key(graph.inputAt(task, i)));
        }
        return keys;
    }

    private boolean isKept(int task) {
        return keepsAll || graph.isOutput(task) || graph.hasKey(task) || answers.get(task);
    }

    /** What became of the task of an output's name, a key or a client's number. */
    CompletionStage<Object> result(String name) {
        NamedTask found = growth.find(name, task -> failures[task] != null);
        if (found instanceof NamedTask.Known known && isKept(known.task())) {
            return result(known.task());
        }
        if (found instanceof NamedTask.Late late) {
            return late.failed().isPresent()
                    ? result(late.failed().getAsInt())
                    : CompletableFuture.failedStage(
                            new GraphNotFoundException("the graph ended before " + name + " was computed"));
        }
        return CompletableFuture.failedStage(
                new GraphNotFoundException("graph " + id + " has no output and no task with the key \"" + name + "\""));
    }

    /** The result of a task, which belongs to the caller; null if there is none. */
    @Nullable
    Object value(int task) {
        return read(task, PartColumn.WHOLE, false);
    }

    private @Nullable Object read(int task, int part, boolean shares) {
        Kept kept = values[task];
        return kept == null ? null : kept.select(part).read(codec, shares);
    }

    private CompletionStage<Object> result(int task) {
        if (failures[task] != null) {
            return CompletableFuture.failedStage(failures[task]);
        }
        if (!begun.get(task)) {
            return CompletableFuture.failedStage(
                    new GraphNotFoundException("the graph ended before " + graph.key(task) + " was computed"));
        }
        CompletableFuture<@Nullable Object> value = CompletableFuture.completedFuture(value(task));
        @SuppressWarnings("NullAway") // a result may be null, which the api does not say
        CompletionStage<Object> known = value;
        return known;
    }

    /** The failure of the task with the smallest number. */
    @Nullable
    TaskFailedException firstFailure() {
        return firstFailure;
    }

    List<String> outputNames() {
        return graph.outputNames();
    }

    int output(int i) {
        return graph.outputs()[i];
    }

    void seal() {
        open = false;
    }

    GraphStatus status() {
        GraphStatus.State state = open && !stopped
                ? GraphStatus.State.IDLE
                : firstFailure == null ? GraphStatus.State.COMPLETED : GraphStatus.State.FAILED;
        Optional<String> message = Optional.ofNullable(firstFailure).map(Throwable::getMessage);
        return new GraphStatus(id, state, graph.taskCount(), succeeded, 0, failed, 0, 0, 1, 1, message);
    }

    TaskStatus.State state(String name) {
        return state(vertex(name));
    }

    private TaskStatus.State state(int vertex) {
        if (vertex < 0 || !begun.get(vertex)) {
            return TaskStatus.State.SKIPPED;
        }
        if (failures[vertex] == null) {
            return TaskStatus.State.COMPLETED;
        }
        return threw.get(vertex) ? TaskStatus.State.FAILED : TaskStatus.State.SKIPPED;
    }

    List<TaskStatus> tasks() {
        return IntStream.range(0, graph.taskCount())
                .mapToObj(task -> new TaskStatus(graph.key(task), state(task), Optional.empty()))
                .toList();
    }
}
