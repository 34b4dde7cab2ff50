package io.akkord.core.supervisor;

import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A scheduler whose workers are played by the test. */
public final class SchedulerBench {

    private static final long GRACE = 5_000_000_000L;

    public final List<GraphEvent> journal = new ArrayList<>();
    public final List<Instruction> instructions = new ArrayList<>();
    public final Map<String, WorkerInfo> present = new LinkedHashMap<>();
    public GraphState state = new GraphState();
    public GraphScheduler scheduler;
    public long now;
    public long wallMillis;
    private long registrations = 1;
    private int window = 1000;

    public SchedulerBench() {
        scheduler = new GraphScheduler(state, new SchedulerSettings(window, 500_000, GRACE));
        scheduler.start("here", 0, now);
    }

    public static SchedulerBench withWindow(int window) {
        SchedulerBench bench = new SchedulerBench();
        bench.window = window;
        bench.scheduler = new GraphScheduler(bench.state, new SchedulerSettings(window, 500_000, GRACE));
        bench.scheduler.start("here", 0, 0);
        return bench;
    }

    /** A segment of tasks with these inputs; the outputs are named by their numbers. */
    public static GraphSegment segment(int firstTask, int[][] inputs, int[] outputs, TaskOptions options) {
        int n = inputs.length;
        int[] offsets = new int[n + 1];
        for (int i = 0; i < n; i++) {
            offsets[i + 1] = offsets[i] + inputs[i].length;
        }
        boolean first = firstTask == 0;
        OperationSpec operation =
                new OperationSpec(OperationSpec.Kind.CALL, "A", "f", "()J", 6, new byte[0], 1, false, new int[0]);
        return new GraphSegment(
                firstTask,
                offsets,
                Arrays.stream(inputs).flatMapToInt(Arrays::stream).toArray(),
                new int[n],
                first ? 0 : 1,
                first ? List.of(operation) : List.of(),
                new int[n],
                first ? 0 : 1,
                first ? List.of(options) : List.of(),
                new int[n + 1],
                new byte[0],
                new int[0],
                List.of(),
                outputs,
                Arrays.stream(outputs)
                        .mapToObj(output -> firstTask + "-" + output)
                        .toList());
    }

    public SchedulerBench submit(int[]... inputs) {
        return submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, false, new int[0], inputs);
    }

    /** An open graph in which the first task has a key. */
    public SchedulerBench submitOpenWithKey(int[]... inputs) {
        GraphSegment plain = segment(0, inputs, new int[0], TaskOptions.DEFAULT);
        return submit(
                new GraphSegment(
                        0,
                        plain.inputOffsets(),
                        plain.inputs(),
                        plain.operations(),
                        0,
                        plain.operationTable(),
                        plain.options(),
                        0,
                        plain.optionsTable(),
                        plain.literalOffsets(),
                        plain.literals(),
                        new int[] {0},
                        List.of("key"),
                        plain.outputs(),
                        plain.outputNames()),
                GraphOptions.DEFAULT,
                true);
    }

    /** Tasks that return tasks. */
    public SchedulerBench submitGrowing(int[]... inputs) {
        GraphSegment plain = segment(0, inputs, new int[0], TaskOptions.DEFAULT);
        OperationSpec growing =
                new OperationSpec(OperationSpec.Kind.GROW, "A", "f", "()J", 6, new byte[0], 0, false, new int[0]);
        return submit(
                new GraphSegment(
                        0,
                        plain.inputOffsets(),
                        plain.inputs(),
                        plain.operations(),
                        0,
                        List.of(growing),
                        plain.options(),
                        0,
                        plain.optionsTable(),
                        plain.literalOffsets(),
                        plain.literals(),
                        plain.keyedTasks(),
                        plain.keys(),
                        plain.outputs(),
                        plain.outputNames()),
                GraphOptions.DEFAULT,
                false);
    }

    /** Tasks whose options are rows of a table. */
    public SchedulerBench submitRows(List<TaskOptions> table, int[] rows, int[]... inputs) {
        return submitRows(table, rows, GraphOptions.DEFAULT, new int[0], inputs);
    }

    /** As above, with options of the graph and with outputs. */
    public SchedulerBench submitRows(
            List<TaskOptions> table, int[] rows, GraphOptions options, int[] outputs, int[]... inputs) {
        GraphSegment plain = segment(0, inputs, outputs, TaskOptions.DEFAULT);
        return submit(
                new GraphSegment(
                        0,
                        plain.inputOffsets(),
                        plain.inputs(),
                        plain.operations(),
                        0,
                        plain.operationTable(),
                        rows,
                        0,
                        table,
                        plain.literalOffsets(),
                        plain.literals(),
                        plain.keyedTasks(),
                        plain.keys(),
                        plain.outputs(),
                        plain.outputNames()),
                options,
                false);
    }

    public SchedulerBench submit(TaskOptions task, GraphOptions graph, boolean open, int[] outputs, int[]... inputs) {
        return submit(segment(0, inputs, outputs, task), graph, open);
    }

    public SchedulerBench submit(GraphSegment segment, GraphOptions graph, boolean open) {
        byte[] bytes = SegmentCodec.encode(segment);
        scheduler.part(0, 0, bytes);
        SubmissionReply reception = scheduler.submit(1, SegmentCodec.digest(bytes), graph, open, 0, 0);
        if (!reception.equals(SubmissionReply.TAKEN)) {
            throw new AssertionError(reception);
        }
        decide();
        return this;
    }

    public Optional<String> extend(long sequence, int firstTask, int[] outputs, int[]... inputs) {
        byte[] bytes = SegmentCodec.encode(segment(firstTask, inputs, outputs, TaskOptions.DEFAULT));
        scheduler.part(sequence, 0, bytes);
        SubmissionReply reception = scheduler.extend(sequence, 1, SegmentCodec.digest(bytes));
        decide();
        return reception instanceof SubmissionReply.Refused refused ? Optional.of(refused.why()) : Optional.empty();
    }

    public Decision decide() {
        Decision decision = scheduler.decide(now, wallMillis);
        journal.addAll(decision.events());
        instructions.clear();
        instructions.addAll(decision.instructions());
        List<String> errors = new ArrayList<>(new StateInspector(state).errors());
        errors.addAll(scheduler.errors());
        if (!errors.isEmpty()) {
            throw new AssertionError(errors.toString());
        }
        return decision;
    }

    /** The supervisor dies and another one begins from the journal. */
    public void crash() {
        crash(journal.size());
    }

    /** As above, and the journal has lost all but its first events. */
    public void crash(int kept) {
        long epoch = state.epoch();
        int last = journal.size();
        journal.subList(kept, last).clear();
        state = new GraphState();
        journal.forEach(state::apply);
        scheduler = new GraphScheduler(state, new SchedulerSettings(window, 500_000, GRACE));
        if (kept < last) {
            scheduler.endLost(epoch, new GraphEvent.EventsLost(kept + 1L, last, 0));
        }
        scheduler.start("there", 0, now);
        scheduler.workers(List.copyOf(present.values()));
        decide();
    }

    /** A worker registers and has nothing; its number. */
    public int join(String id) {
        register(id, 1);
        return answerWithNothing(id);
    }

    /** It is asked what it has only if a life of the graph has named it before. */
    private int answerWithNothing(String id) {
        boolean asked = sent(id, ToWorker.OpenGraph.class).stream().anyMatch(open -> !open.anew());
        return asked ? inventory(id, new int[0], new int[0], new int[0]) : number(id);
    }

    public void register(String id, long incarnation) {
        register(id, incarnation, 0);
    }

    /** A worker registers that has memory for so many bytes of results, and nothing in it. */
    public int joinWithMemory(String id, long memoryBytes) {
        register(id, 1, memoryBytes);
        return answerWithNothing(id);
    }

    private void register(String id, long incarnation, long memoryBytes) {
        present.put(
                id,
                new WorkerInfo(
                        id,
                        registrations++,
                        incarnation,
                        "node-" + id,
                        Set.of(),
                        1,
                        Map.of(),
                        memoryBytes,
                        "path",
                        "host",
                        1));
        scheduler.workers(List.copyOf(present.values()));
        decide();
    }

    public void leave(String id) {
        present.remove(id);
        scheduler.workers(List.copyOf(present.values()));
        decide();
    }

    /** The truth, to read. */
    public GraphView view() {
        return state.view();
    }

    public int number(String id) {
        return view().workers().find(id);
    }

    public int inventory(String id, int[] held, int[] active, int[] attempts) {
        scheduler.received(number(id), new ToSupervisor.Inventory(held, new long[held.length], active, attempts));
        decide();
        return number(id);
    }

    public void complete(String id, byte place, int... tasks) {
        scheduler.received(number(id), new ToSupervisor.Completed(completions(place, attemptsOf(tasks), tasks)));
        decide();
    }

    /** As above, with results of so many bytes. */
    public void completeSized(String id, byte place, long bytes, int... tasks) {
        Completions columns = completions(place, attemptsOf(tasks), tasks);
        Arrays.fill(columns.sizes(), bytes);
        scheduler.received(number(id), new ToSupervisor.Completed(columns));
        decide();
    }

    /** A task with an attempt under way and all inputs recorded: the progress rule says that there is one. */
    public int firstRunnable() {
        for (int task = 0; task < view().tasks().count(); task++) {
            boolean runnable = view().tasks().has(task, TaskTable.DISPATCHED);
            for (int at = view().graph().inputStart(task); at < view().graph().inputEnd(task); at++) {
                int input = view().graph().input(at);
                runnable &= !view().tasks().has(input, TaskTable.DISPATCHED | TaskTable.QUEUED)
                        && ResultSources.known(view().tasks(), input);
            }
            if (runnable) {
                return task;
            }
        }
        throw new AssertionError("no dispatched task can run");
    }

    /** As above, but the attempts are given. */
    public void completeAttempts(String id, byte place, int[] attempts, int... tasks) {
        scheduler.received(number(id), new ToSupervisor.Completed(completions(place, attempts, tasks)));
        decide();
    }

    public void fail(String id, int task) {
        scheduler.received(
                number(id), new ToSupervisor.Failed(task, view().tasks().attempt(task), 1, Failure.of("X", "broken")));
        decide();
    }

    private int[] attemptsOf(int[] tasks) {
        return Arrays.stream(tasks).map(task -> view().tasks().attempt(task)).toArray();
    }

    public static Completions completions(byte place, int[] attempts, int... tasks) {
        int n = tasks.length;
        int[] ones = new int[n];
        Arrays.fill(ones, 1);
        long[] sizes = new long[n];
        Arrays.fill(sizes, 1);
        byte[] places = new byte[n];
        Arrays.fill(places, place);
        boolean inline = place == Completions.INLINE;
        return new Completions(
                tasks,
                attempts,
                new long[n],
                ones,
                ones,
                sizes,
                ones,
                places,
                inline ? ones : new int[n],
                new byte[inline ? n : 0]);
    }

    /** Messages of one kind that the last decision sends to a worker. */
    public <M extends ToWorker> List<M> sent(String id, Class<M> kind) {
        List<M> found = new ArrayList<>();
        for (Instruction instruction : instructions) {
            if (instruction instanceof Instruction.Send send
                    && send.worker() == number(id)
                    && kind.isInstance(send.message())) {
                found.add(kind.cast(send.message()));
            }
        }
        return found;
    }

    /** Tasks that the last decision dispatches to a worker. */
    public List<Integer> dispatched(String id) {
        return sent(id, ToWorker.Dispatch.class).stream()
                .flatMap(message -> Arrays.stream(message.tasks()).boxed())
                .toList();
    }

    /** Tasks that the last decision tells a worker to cancel. */
    public List<Integer> cancelled(String id) {
        return sent(id, ToWorker.Cancel.class).stream()
                .flatMap(message -> Arrays.stream(message.tasks()).boxed())
                .toList();
    }

    public List<Integer> released(String id) {
        return sent(id, ToWorker.Release.class).stream()
                .flatMap(message -> Arrays.stream(message.tasks()).boxed())
                .toList();
    }

    public List<Integer> acknowledged(String id) {
        return sent(id, ToWorker.Recorded.class).stream()
                .flatMap(message -> Arrays.stream(message.tasks()).boxed())
                .toList();
    }

    /** {@code input from source} for each input that the last decision says has moved. */
    public List<String> moved(String id) {
        List<String> moves = new ArrayList<>();
        for (ToWorker.MoveInputs message : sent(id, ToWorker.MoveInputs.class)) {
            for (int i = 0; i < message.inputs().length; i++) {
                moves.add(message.inputs()[i] + " from " + message.sources()[i]);
            }
        }
        return moves;
    }

    /** Tasks in the order in which the journal has their completions. */
    public List<Integer> recorded() {
        return journal.stream()
                .filter(GraphEvent.TasksCompleted.class::isInstance)
                .flatMap(event -> Arrays.stream(((GraphEvent.TasksCompleted) event)
                                .completions()
                                .tasks())
                        .boxed())
                .toList();
    }

    public <E extends GraphEvent> List<E> events(Class<E> kind) {
        return journal.stream().filter(kind::isInstance).map(kind::cast).toList();
    }
}
