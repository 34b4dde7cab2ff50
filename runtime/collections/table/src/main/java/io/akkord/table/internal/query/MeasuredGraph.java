package io.akkord.table.internal.query;

import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Lossless;
import io.akkord.table.internal.stage.MeasuredTask;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.internal.stage.Slice;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.stage.StageTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The {@link MeasuredTask}s of a plan, which may be added a few stages at a time. */
final class MeasuredGraph {
    /** An input that all tasks read whole is first collected in one result if it would need more edges. */
    private static final int MOST_BROADCAST_EDGES = 256;

    private final QueryContext context;
    private final List<Task<Parts<Object>>> sources;
    private final Map<Integer, List<Task<Parts<Object>>>> stages;

    /**
     * @param sources the context, and then the partitions that tasks compute
     * @param stages the tasks of earlier stages that may still be read
     */
    MeasuredGraph(
            QueryContext context, List<Task<Parts<Object>>> sources, Map<Integer, List<Task<Parts<Object>>>> stages) {
        this.context = context;
        this.sources = sources;
        this.stages = new HashMap<>(stages);
    }

    List<Task<Parts<Object>>> sources() {
        return sources;
    }

    List<Task<Parts<Object>>> tasksOf(int stage) {
        return Objects.requireNonNull(stages.get(stage));
    }

    void add(Plan plan, int firstStage, int endStage) {
        for (int index = firstStage; index < endStage; index++) {
            Stage stage = plan.stages().get(index);
            stages.put(index, tasks(plan, stage, StageGraph.sinkOf(stage), true));
        }
    }

    <P> List<Task<P>> last(Plan plan, Sink<P> sink) {
        return tasks(plan, plan.stages().getLast(), sink, false);
    }

    @SuppressWarnings("unchecked") // The sink and the flag decide what the operation returns.
    private <R> List<Task<R>> tasks(Plan plan, Stage stage, Sink<?> sink, boolean isMeasured) {
        List<Long> sourceRows = stage.inputs().stream()
                .map(Input::origin)
                .map(origin -> origin.isStage() ? 0 : leaf(origin).rowsOfPartition())
                .toList();
        MeasuredTask operation = new MeasuredTask(
                new StageTask<>(stage, List.of(), context.engine(), Lossless.sinkFor(stage, sink)),
                sourceRows,
                isMeasured);
        List<IntFunction<Task<List<Object>>>> inputs =
                stage.inputs().stream().map(input -> pieces(plan, input)).toList();
        return StageGraph.settled(stage, task -> {
            List<Task<List<Object>>> lists = new ArrayList<>();
            for (int i = 0; i < inputs.size(); i++) {
                Input input = stage.inputs().get(i);
                if (input.piecesFor(task) > 0) {
                    lists.add(inputs.get(i).apply(task - input.firstReader()));
                }
            }
            if (!context.request().bindings().isEmpty()) {
                lists.add(listOf(Task.part(sources.getFirst(), QueryContext.BINDINGS)));
            }
            return (Task<R>) Task.combine(operation, Parts.concat(lists), Task.literal(task));
        });
    }

    private IntFunction<Task<List<Object>>> pieces(Plan plan, Input input) {
        Origin origin = input.origin();
        return switch (input.share()) {
            case PARTITION ->
                reader -> Task.gather(input.partitionsOf(reader)
                        .mapToObj(number -> partition(origin, number))
                        .toList());
            case BUCKET -> buckets(input, plan.stages().get(origin.index()).buckets());
            case ALL -> {
                Task<List<Object>> all = Task.gather(IntStream.range(0, origin.partitions())
                        .mapToObj(number -> partition(origin, number))
                        .toList());
                boolean isWide = (origin.partitions() - 1L) * (input.readers() - 1L) > MOST_BROADCAST_EDGES;
                yield reader -> isWide ? listOf(all) : all;
            }
        };
    }

    private IntFunction<Task<List<Object>>> buckets(Input input, int count) {
        List<Task<Parts<Object>>> writers = tasksOf(input.origin().index());
        List<Task<List<Object>>> buckets = Parts.ranges(writers, 1, count);
        if (input.slices().isEmpty()) {
            return buckets::get;
        }
        return reader -> {
            Slice slice = input.slices().get().get(reader);
            List<Task<Parts<Object>>> some = writers.subList(slice.firstWriter(), slice.endWriter());
            if (slice.bucketCount() == count) {
                return Parts.concat(some.stream().map(MeasuredGraph::listOf).toList());
            }
            return Parts.concat(slice.bucketNumbers()
                    .mapToObj(bucket -> some.size() == writers.size()
                            ? buckets.get(bucket)
                            : Parts.ranges(some, bucket + 1, 1).getFirst())
                    .toList());
        };
    }

    private Task<Object> partition(Origin origin, int number) {
        if (origin.isStage()) {
            return Task.part(tasksOf(origin.index()).get(number), 1);
        }
        QueryContext.Leaf leaf = leaf(origin);
        return leaf.isLiteral()
                ? Task.part(sources.getFirst(), leaf.first() + number)
                : Task.part(sources.get(leaf.first() + number), 1);
    }

    private QueryContext.Leaf leaf(Origin origin) {
        return Objects.requireNonNull(context.leaves().get(origin.index()));
    }

    @SuppressWarnings("unchecked") // A task only gives values.
    private static Task<List<Object>> listOf(Task<?> only) {
        return Task.gather(List.of((Task<Object>) only));
    }
}
