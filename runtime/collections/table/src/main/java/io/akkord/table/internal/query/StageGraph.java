package io.akkord.table.internal.query;

import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.DatabaseFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.shuffle.Scatter;
import io.akkord.table.internal.stage.Buckets;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Lossless;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.stage.StageTask;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The tasks of a plan. Those of all stages but the last are made once, so that sinks in one graph share them. */
final class StageGraph {
    /** Up to this width, DuckDB's own Parquet file for each bucket of a full partition is faster and smaller. */
    private static final int MOST_BUCKETS_AS_FILES = 16;

    /** For fewer rows, the statement that writes a file costs more than the rows. */
    private static final int FEWEST_ROWS_AS_FILE = 10_000;

    private final Plan plan;
    private final List<Binding> bindings;
    private final Map<Integer, Relation.Computed> leaves;

    /** By stage; of the two, one list is empty for each. */
    private final List<List<Task<Partition>>> kept = new ArrayList<>();

    private final List<List<Task<List<Partition>>>> buckets = new ArrayList<>();

    StageGraph(Plan plan, List<Binding> bindings, Map<Integer, Relation.Computed> leaves) {
        this.plan = plan;
        this.bindings = bindings;
        this.leaves = leaves;
        for (Stage stage : plan.stages().subList(0, plan.stages().size() - 1)) {
            kept.add(stage.buckets() == 0 ? tasks(stage, new Rows.Keep()) : List.of());
            buckets.add(stage.buckets() == 0 ? List.of() : Parts.ranges(writers(stage), 0, stage.buckets()));
        }
    }

    <R> List<Task<R>> into(Sink<R> sink) {
        return tasks(plan.stages().getLast(), sink);
    }

    private <R> List<Task<R>> tasks(Stage stage, Sink<R> sink) {
        return settled(stage, calls(stage, Lossless.sinkFor(stage, sink)));
    }

    /** How the tasks of a stage store their rows for later stages. */
    static Sink<?> sinkOf(Stage stage) {
        if (stage.buckets() == 0) {
            return new Rows.Keep();
        }
        long rowsOfPiece = stage.estimate().rows() / stage.tasks() / stage.buckets();
        return stage.buckets() <= MOST_BUCKETS_AS_FILES && rowsOfPiece >= FEWEST_ROWS_AS_FILE
                ? new Buckets(stage.buckets())
                : new Scatter(stage.buckets());
    }

    private List<Task<Parts<Partition>>> writers(Stage stage) {

        if (stage.buckets() <= MOST_BUCKETS_AS_FILES || DatabaseFile.isNeededFor(stage.columns())) {
            return tasks(stage, new Buckets(stage.buckets()));
        }
        return settled(stage, calls(stage, new Scatter(stage.buckets())));
    }

    private <R> IntFunction<Task<R>> calls(Stage stage, Sink<R> sink) {
        StageTask<R> operation = new StageTask<>(stage, bindings, plan.engine(), sink);
        return task -> Task.combine(
                operation,
                Parts.concat(stage.inputs().stream()
                        .map(input -> pieces(input, task))
                        .toList()),
                Task.literal(task));
    }

    /** The call itself stays pure: so it is one with the list of its inputs, which is never a result. */
    static <R> List<Task<R>> settled(Stage stage, IntFunction<Task<R>> calls) {
        return IntStream.range(0, stage.tasks())
                .mapToObj(calls)
                .map(task -> stage.mayVary() ? task.map(StageTask::<R>settle).impure() : task)
                .toList();
    }

    private Task<List<Partition>> pieces(Input input, int task) {
        if (input.piecesFor(task) == 0) {
            return Task.gather(List.of());
        }
        int reader = task - input.firstReader();
        return switch (input.share()) {
            case PARTITION ->
                Task.gather(input.partitionsOf(reader)
                        .mapToObj(partitions(input.origin())::get)
                        .toList());
            case BUCKET -> buckets.get(input.origin().index()).get(reader);
            case ALL -> Task.gather(partitions(input.origin()));
        };
    }

    private List<Task<Partition>> partitions(Origin origin) {
        return origin.isStage()
                ? kept.get(origin.index())
                : Objects.requireNonNull(leaves.get(origin.index())).partitions();
    }
}
