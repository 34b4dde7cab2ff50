package io.akkord.simulation.scenario;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.collection.ByteList;
import io.akkord.core.collection.IntList;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.simulation.check.SimTask;
import io.akkord.simulation.check.SimTask.Kind;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.check.Value;
import io.akkord.simulation.engine.SimRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** A random graph: its tasks, and the segments in which it is submitted. */
public final class SimGraph implements Tasks {

    private static final int OPERATIONS = 3;
    private static final int PARTS = 3;
    private static final int SMALLEST = Long.BYTES;
    private static final byte[] NO_TASKS = {};
    private static final List<OperationSpec> OPERATION_TABLE = operationTable();
    private static final List<TaskOptions> OPTIONS_TABLE = Arrays.stream(Kind.values())
            .filter(kind -> kind != Kind.EXCHANGE)
            .map(kind -> kind.options)
            .toList();

    /** The operation of tasks that return tasks; its row is behind those of the others. */
    private static final OperationSpec GROWING =
            new OperationSpec(OperationSpec.Kind.GROW, "sim.Work", "grow", "()J", 6, new byte[0], 0, false, new int[0]);

    private final List<SimTask> tasks = new ArrayList<>();
    private final List<GraphSegment> segments = new ArrayList<>();
    private final Map<Integer, byte[]> growths;
    private final IntUnaryOperator numbers;
    private final Map<Integer, List<Call>> calls = new HashMap<>();
    /** By the last task of each call. */
    private final TreeMap<Integer, Manner> manners = new TreeMap<>();

    /** Decides which inputs name parts; 0 if none does. */
    private final long partSeed;

    SimGraph(long partSeed) {
        this(partSeed, Map.of(), IntUnaryOperator.identity());
    }

    /**
     * A graph whose tasks and segment are added by the caller.
     *
     * @param growths what tasks return, by their numbers
     * @param numbers those in the graph of the client's numbers
     */
    SimGraph(long partSeed, Map<Integer, byte[]> growths, IntUnaryOperator numbers) {
        this.partSeed = partSeed;
        this.growths = growths;
        this.numbers = numbers;
    }

    long partSeed() {
        return partSeed;
    }

    List<SimTask> tasks() {
        return tasks;
    }

    void addCall(int task, Call call) {
        calls.computeIfAbsent(task, any -> new ArrayList<>()).add(call);
        manners.put(call.answer(), call.manner());
    }

    public static SimGraph of(Scenario scenario, SimRandom dice) {
        SimGraph graph = new SimGraph(scenario.hasParts() ? scenario.plan().seed() : 0);
        int[][] inputs = scenario.shape().all(scenario.tasks(), dice);
        for (int task = 0; task < inputs.length; task++) {
            graph.tasks.add(draw(task, inputs[task], scenario, dice));
        }
        if (scenario.hasExchanges()) {
            ExchangingTasks.addTo(graph.tasks, scenario.plan().seed());
        }
        int from = 0;
        int parts = Math.max(1, scenario.segments());
        for (int segment = 0; segment < parts; segment++) {
            int to = segment == parts - 1 ? graph.size() : dice.between(from, graph.size());
            graph.segments.add(graph.segment(from, to, segment == 0, dice));
            from = to;
        }
        return graph;
    }

    private static SimTask draw(int number, int[] inputs, Scenario scenario, SimRandom dice) {
        Scenario.Traits traits = scenario.traits();
        byte[] literal = dice.chance(0.3)
                ? LiteralBlock.encode(List.of(new LiteralBlock.Entry(
                        0, inputs.length, new PackedWriter().signed(number).toBytes())))
                : new byte[0];
        return new SimTask(
                number,
                inputs,
                literal,
                refined(number, kind(traits, dice), scenario),
                1000 + dice.nanos(traits.runNanos()),
                SMALLEST + dice.between(0, traits.bytes()));
    }

    /** Half of the impure ones are effects; not drawn, so that the graphs of all seeds stay as they were. */
    private static Kind refined(int number, Kind kind, Scenario scenario) {
        if (scenario.deadly() && kind == Kind.PURE && number % 9 == 4 && number < 30) {
            return Kind.DEADLY;
        }
        if (scenario.hasLimit() && kind == Kind.PURE && number % 3 != 0) {
            return Kind.LIMITED;
        }
        return kind == Kind.IMPURE && number % 2 == 1 ? Kind.EFFECT : kind;
    }

    private static Kind kind(Scenario.Traits traits, SimRandom dice) {
        if (dice.chance(traits.impure())) {
            return Kind.IMPURE;
        } else if (dice.chance(traits.failing())) {
            return Kind.FAILING;
        } else if (dice.chance(traits.brittle())) {
            return Kind.BRITTLE;
        } else if (dice.chance(traits.flaky())) {
            return Kind.FLAKY;
        } else if (dice.chance(traits.checkpointed())) {
            return Kind.CHECKPOINTED;
        }
        return dice.oneOf(Kind.PURE, Kind.PURE, Kind.PURE, Kind.PREFERRED, Kind.HEAVY);
    }

    private GraphSegment segment(int from, int to, boolean first, SimRandom dice) {
        int[] outputs = outputs(from, to, dice);
        return segment(
                tasks.subList(from, to),
                from,
                first,
                IntUnaryOperator.identity(),
                outputs,
                Arrays.stream(outputs).mapToObj(task -> name(task, from)).toList());
    }

    /**
     * Tasks as somebody sends them.
     *
     * @param firstTask the first one's number there
     * @param first whether the tables go with it
     * @param numbers the sender's numbers of inputs, by those in the graph
     */
    GraphSegment segment(
            List<SimTask> some,
            int firstTask,
            boolean first,
            IntUnaryOperator numbers,
            int[] outputs,
            List<String> names) {
        List<OperationSpec> table = new ArrayList<>(OPERATION_TABLE);
        if (!growths.isEmpty()) {
            table.add(GROWING);
        }
        if (tasks.stream().anyMatch(task -> task.kind() == Kind.EXCHANGE)) {
            table.add(OperationSpec.EXCHANGING);
        }
        int n = some.size();
        int[] offsets = new int[n + 1];
        int[] literalOffsets = new int[n + 1];
        IntList inputs = new IntList();
        PartColumn parts = new PartColumn();
        ByteList literals = new ByteList();
        int[] operations = new int[n];
        int[] options = new int[n];
        for (int i = 0; i < n; i++) {
            SimTask task = some.get(i);
            for (int input : task.inputs()) {
                parts.set(inputs.size(), part(task.number(), inputs.size() - offsets[i]));
                inputs.add(numbers.applyAsInt(input));
            }
            literals.addAll(task.literal(), 0, task.literal().length);
            offsets[i + 1] = inputs.size();
            literalOffsets[i + 1] = literals.size();
            operations[i] = table.indexOf(operation(task.number()));
            options[i] = (task.kind() == Kind.EXCHANGE ? Kind.PURE : task.kind()).ordinal();
        }

        // The last row only where it is used: it makes a segment one of a later format.
        List<TaskOptions> rows = tasks.stream().anyMatch(task -> task.kind() == Kind.LIMITED)
                ? OPTIONS_TABLE
                : OPTIONS_TABLE.subList(0, Kind.LIMITED.ordinal());
        return new GraphSegment(
                firstTask,
                offsets,
                inputs.toArray(),
                operations,
                first ? 0 : table.size(),
                first ? table : List.of(),
                options,
                first ? 0 : rows.size(),
                first ? rows : List.of(),
                literalOffsets,
                literals.toArray(),
                new int[0],
                List.of(),
                outputs,
                names,
                parts.toArray(),
                new int[0]);
    }

    private static String name(int task, int segmentStart) {
        return "out" + task + "of" + segmentStart;
    }

    /** Some of its own tasks, the last one for sure, and some of earlier segments. */
    private static int[] outputs(int from, int to, SimRandom dice) {
        double share = dice.oneOf(0.0, 0.02, 0.3);
        IntList outputs = new IntList();
        for (int task = 0; task < to; task++) {
            if (dice.chance(task < from ? share / 4 : share) || (task == to - 1 && task >= from)) {
                outputs.add(task);
            }
        }
        return outputs.toArray();
    }

    private static List<OperationSpec> operationTable() {
        List<OperationSpec> table = new ArrayList<>();
        for (int row = 0; row < OPERATIONS; row++) {
            table.add(new OperationSpec(
                    OperationSpec.Kind.CALL, "sim.Work", "step" + row, "()J", 6, new byte[0], row, false, new int[0]));
        }
        return List.copyOf(table);
    }

    @Override
    public int size() {
        return tasks.size();
    }

    @Override
    public List<GraphSegment> segments() {
        return segments;
    }

    @Override
    public Kind kind(int task) {
        return tasks.get(task).kind();
    }

    @Override
    public int inputCount(int task) {
        return tasks.get(task).inputs().length;
    }

    @Override
    public int input(int task, int position) {
        return tasks.get(task).inputs()[position];
    }

    @Override
    public int part(int task, int position) {
        return partSeed == 0 || growths.containsKey(task) || isExchange(task)
                ? PartColumn.WHOLE
                : Math.floorMod(Value.mix(Value.mix(partSeed, task), position), PARTS + 1) + PartColumn.WHOLE;
    }

    @Override
    public long partCount(int task) {
        return PARTS;
    }

    @Override
    public OperationSpec operation(int task) {
        if (kind(task) == Kind.EXCHANGE && inputCount(task) > 0) {
            return OperationSpec.EXCHANGING;
        }
        return growths.containsKey(task) ? GROWING : OPERATION_TABLE.get(task % OPERATIONS);
    }

    @Override
    public TaskOptions options(int task) {
        return kind(task).options;
    }

    @Override
    public boolean hasLiterals(int task, byte[] literals) {
        return Arrays.equals(tasks.get(task).literal(), literals);
    }

    @Override
    public long runNanos(int task) {
        return tasks.get(task).runNanos();
    }

    @Override
    public long bytes(int task) {
        return tasks.get(task).bytes();
    }

    @Override
    public int encodedBytes(int task) {
        return tasks.get(task).bytes();
    }

    @Override
    public byte[] growth(int task) {
        return growths.getOrDefault(task, NO_TASKS);
    }

    @Override
    public List<Call> calls(int task) {
        return calls.getOrDefault(task, List.of());
    }

    @Override
    public Optional<Manner> manner(int task) {
        return Optional.ofNullable(manners.ceilingEntry(task))
                .filter(any -> task >= segments.getFirst().taskCount())
                .map(Map.Entry::getValue);
    }

    @Override
    public int numberOf(int sent) {
        return numbers.applyAsInt(sent);
    }

    @Override
    public long salt(int task) {
        return Arrays.hashCode(tasks.get(task).literal());
    }
}
