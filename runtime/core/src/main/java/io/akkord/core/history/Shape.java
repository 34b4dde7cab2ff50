package io.akkord.core.history;

import io.akkord.core.collection.IntList;
import io.akkord.core.explain.OperationNames;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** What a graph looks like from afar: its tasks in groups by operation, and how deep each lies. It grows with the graph. */
public final class Shape {

    /** More cannot be drawn; the last one takes all further operations. */
    public static final int MOST_GROUPS = 200;

    /**
     * The tasks of one operation, or of one stage of a plan; those are numbered as their first tasks come.
     *
     * @param depth of its first task: the longest chain of inputs below that
     * @param plan what it does, if it is a stage
     */
    public record Group(String name, int firstTask, int depth, Optional<String> plan) {}

    private record Label(String name, Optional<String> plan) {}

    /** Some task of a group reads one of another. */
    public record Flow(int from, int to) {}

    private static final Label OTHERS = new Label("other operations", Optional.empty());

    private final GraphView state;
    private final Stages stages;
    private final Map<Integer, Label> stageByRow = new LinkedHashMap<>();
    private final Map<String, Integer> byName = new LinkedHashMap<>();
    private final Map<Integer, Integer> byRow = new LinkedHashMap<>();
    private final List<Group> groups = new ArrayList<>();
    private final boolean[][] flows = new boolean[MOST_GROUPS][MOST_GROUPS];
    private final IntList groupOfTask = new IntList();
    private final IntList depths = new IntList();

    Shape(GraphView state, Stages stages) {
        this.stages = stages;
        this.state = state;
    }

    /** Inputs have lower numbers than their readers. */
    void grow() {
        CompiledGraph graph = state.graph();
        for (int task = depths.size(); task < graph.taskCount(); task++) {
            int depth = 0;
            for (int at = graph.inputStart(task); at < graph.inputEnd(task); at++) {
                depth = Math.max(depth, depths.get(graph.input(at)) + 1);
            }
            depths.add(depth);
            int group = groupFor(task);
            groupOfTask.add(group);
            for (int at = graph.inputStart(task); at < graph.inputEnd(task); at++) {
                flows[groupOfTask.get(graph.input(at))][group] = true;
            }
        }
    }

    private int groupFor(int task) {
        return byRow.computeIfAbsent(state.graph().operationRow(task), row -> {
            Label own = label(row);
            Label label = byName.containsKey(own.name()) || groups.size() < MOST_GROUPS - 1 ? own : OTHERS;
            return byName.computeIfAbsent(label.name(), name -> {
                groups.add(new Group(name, task, depths.get(task), label.plan()));
                return groups.size() - 1;
            });
        });
    }

    /** A stage may be fused with the gathering of its inputs. */
    private Label label(int row) {
        return IntStream.concat(
                        IntStream.of(row),
                        IntStream.of(state.graph().operationAt(row).steps()))
                .mapToObj(this::stage)
                .flatMap(Optional::stream)
                .findFirst()
                .orElseGet(() -> new Label(OperationNames.of(state.graph(), row), Optional.empty()));
    }

    private Optional<Label> stage(int row) {
        if (!stageByRow.containsKey(row)) {
            stages.describe(state.graph().operationAt(row))
                    .ifPresent(plan ->
                            stageByRow.put(row, new Label("stage " + (stageByRow.size() + 1), Optional.of(plan))));
        }
        return Optional.ofNullable(stageByRow.get(row));
    }

    /** In the order of their first tasks. */
    public List<Group> groups() {
        return List.copyOf(groups);
    }

    public int groupOf(int task) {
        return groupOfTask.get(task);
    }

    public int depthOf(int task) {
        return depths.get(task);
    }

    public List<Flow> flows() {
        return IntStream.range(0, groups.size())
                .boxed()
                .flatMap(from -> IntStream.range(0, groups.size())
                        .filter(to -> to != from && flows[from][to])
                        .mapToObj(to -> new Flow(from, to)))
                .toList();
    }

    /** For each group, how many of its tasks are in each phase, by ordinal. */
    public int[][] count(byte[] phases) {
        int[][] counts = new int[groups.size()][Phase.values().length];
        for (int task = 0; task < phases.length; task++) {
            counts[groupOfTask.get(task)][phases[task]]++;
        }
        return counts;
    }

    /** All tasks if they are no more than so many; else the nearest to one by inputs and readers. In ascending order. */
    public int[] around(int task, int most) {
        CompiledGraph graph = state.graph();
        if (graph.taskCount() <= most) {
            return IntStream.range(0, graph.taskCount()).toArray();
        }
        Set<Integer> near = new LinkedHashSet<>(List.of(task));
        List<Integer> order = new ArrayList<>(near);
        for (int next = 0; next < order.size() && order.size() < most; next++) {
            int from = order.get(next);
            IntStream inputs = IntStream.range(graph.inputStart(from), graph.inputEnd(from))
                    .map(graph::input);
            IntStream readers = IntStream.iterate(graph.firstDependent(from), at -> at >= 0, graph::nextDependent)
                    .map(graph::dependent);
            IntStream.concat(inputs.limit(most), readers.limit(most))
                    .filter(near::add)
                    .forEach(order::add);
        }
        return order.stream().limit(most).mapToInt(Integer::intValue).sorted().toArray();
    }
}
