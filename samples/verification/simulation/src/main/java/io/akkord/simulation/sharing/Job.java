package io.akkord.simulation.sharing;

import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.Provenance;
import io.akkord.simulation.check.Tasks;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.GivenTasks;
import io.akkord.simulation.scenario.GraphShape;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** A graph that somebody submits to a shared cluster. Its results are small enough for the journal. */
public record Job(String owner, GraphOptions options, List<Step> steps) {

    /** One task, whose inputs are earlier tasks of its job. */
    public record Step(Duration time, TaskOptions options, int... inputs) {}

    public Job {
        steps = List.copyOf(steps);
    }

    public static Job of(List<Step> steps) {
        return new Job("somebody", GraphOptions.DEFAULT, steps);
    }

    public static Job single(Duration time) {
        return batch(1, time);
    }

    /** Returns a job of independent pure tasks. */
    public static Job batch(int tasks, Duration each) {
        return of(Collections.nCopies(tasks, new Step(each, TaskOptions.DEFAULT)));
    }

    /** Returns a job of pure tasks, each of which reads the one before. */
    public static Job chain(int tasks, Duration each) {
        return batch(tasks, each).shaped(GraphShape.CHAIN, new SimRandom(0));
    }

    public Job shaped(GraphShape shape, SimRandom dice) {
        int[][] inputs = shape.all(steps.size(), dice);
        return new Job(
                owner,
                options,
                IntStream.range(0, inputs.length)
                        .mapToObj(task ->
                                new Step(steps.get(task).time(), steps.get(task).options(), inputs[task]))
                        .toList());
    }

    public Job ownedBy(String name) {
        return new Job(name, options, steps);
    }

    public Job withOptions(GraphOptions value) {
        return new Job(owner, value, steps);
    }

    /** Changes the options of every task. */
    public Job withTasks(UnaryOperator<TaskOptions> change) {
        return withEach(step -> change.apply(step.options()));
    }

    /** Gives every task its true run time as a hint. */
    public Job withHints() {
        return withEach(step -> step.options().withExpectedRun(step.time()));
    }

    private Job withEach(Function<Step, TaskOptions> change) {
        return new Job(
                owner,
                options,
                steps.stream()
                        .map(step -> new Step(step.time(), change.apply(step), step.inputs()))
                        .toList());
    }

    /** Whether the user has left it to the load where the tasks run. */
    boolean followsLoad() {
        return options.sharding() == ShardingStrategy.LOCALITY || options.sharding() == ShardingStrategy.LEAST_LOADED;
    }

    int priority() {
        return options.priority().orElse(0)
                + (options.ordering() == Ordering.PRIORITY
                        ? steps.getFirst().options().priority()
                        : 0);
    }

    Duration work() {
        return steps.stream().map(Step::time).reduce(Duration.ZERO, Duration::plus);
    }

    Tasks tasks() {
        return new GivenTasks(
                segment(),
                steps.stream().mapToLong(step -> step.time().toNanos()).toArray(),
                steps.stream().mapToLong(step -> Long.BYTES).toArray());
    }

    private GraphSegment segment() {
        int count = steps.size();
        int[] offsets = new int[count + 1];
        for (int task = 0; task < count; task++) {
            offsets[task + 1] = offsets[task] + steps.get(task).inputs().length;
        }
        List<TaskOptions> table = steps.stream().map(Step::options).distinct().toList();
        OperationSpec operation = new OperationSpec(
                OperationSpec.Kind.CALL, "sim.Job", "work", "()J", 6, new byte[0], 0, false, new int[0]);
        return new GraphSegment(
                0,
                offsets,
                steps.stream()
                        .flatMapToInt(step -> Arrays.stream(step.inputs()))
                        .toArray(),
                new int[count],
                0,
                List.of(operation.withProgram(ProgramCode.NONE.from(new Provenance(owner, "sim.Job")))),
                steps.stream().mapToInt(step -> table.indexOf(step.options())).toArray(),
                0,
                table,
                new int[count + 1],
                new byte[0],
                new int[0],
                List.of(),
                new int[] {count - 1},
                List.of("last"));
    }
}
