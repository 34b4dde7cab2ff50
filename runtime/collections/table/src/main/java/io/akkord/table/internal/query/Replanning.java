package io.akkord.table.internal.query;

import io.akkord.api.Operation2;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.table.internal.plan.Adaptation;
import io.akkord.table.internal.plan.Planner;
import io.akkord.table.internal.plan.exchange.Measurements;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.internal.stage.StageSizes;
import io.akkord.table.internal.stage.TaskMetrics;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The task that plans a query again when some of its stages have run. It reads only their metrics, and returns the next stages with
 * the next such task. The journal records what it returns, so a resumed query keeps its plan.
 *
 * @param output empty if the result is an {@link Analysis}
 * @param started the fingerprints of the stages that are in the graph
 * @param given the stages whose tasks are its last inputs, in their order
 * @param sizes what was measured so far, by fingerprint
 * @param profiles by stage; they are kept only for an analysis
 */
public record Replanning(
        Optional<Output<?, ?>> output,
        List<String> started,
        List<Given> given,
        Map<String, StageSizes> sizes,
        Map<Integer, StageProfile> profiles)
        implements Operation2<List<Object>, List<Task<Parts<Object>>>, Task<Object>> {

    public record Given(int stage, int tasks) {}

    /** Returns the task for the result of a plan, of which so many stages are final. */
    static Task<?> start(Optional<Output<?, ?>> output, MeasuredGraph graph, Plan plan, int finalStages) {
        return new Replanning(output, List.of(), List.of(), Map.of(), Map.of()).advance(graph, plan, finalStages);
    }

    @Override
    @SuppressWarnings("unchecked") // A task only gives values.
    public Task<Object> apply(List<Object> firstParts, List<Task<Parts<Object>>> results)
            throws SQLException, IOException {
        QueryContext context = (QueryContext) firstParts.getFirst();
        Adaptation adaptation = context.adaptation().orElseThrow();
        MeasuredGraph graph =
                new MeasuredGraph(context, results.subList(0, results.size() - givenTasks()), byStage(results));
        Replanning measured = measuring(firstParts);
        Measurements measurements = Measurements.of(measured.sizes, adaptation.slots());
        Plan plan = Planner.replan(context.request(), adaptation, measurements);
        int finalStages = measurements.finalStagesOf(plan.stages().size());
        if (isContinuedBy(plan, finalStages)) {
            return (Task<Object>) measured.advance(graph, plan, finalStages);
        }
        // Another build has planned the earlier stages. Nothing has reached the output yet, so the query can start
        // again.

        Plan anew = Planner.replan(context.request(), adaptation, Measurements.never());
        return (Task<Object>) start(output, graph, anew, anew.stages().size());
    }

    private boolean isContinuedBy(Plan plan, int finalStages) {
        return finalStages > started.size()
                && fingerprints(plan, started.size()).equals(started)
                && stillRead(plan, started.size())
                        .allMatch(stage -> given.stream().anyMatch(each -> each.stage() == stage));
    }

    /** A task that has run again may report other bytes, so the first measurement of a stage stays. */
    private Replanning measuring(List<Object> firstParts) {
        Map<String, StageSizes> moreSizes = new TreeMap<>(sizes);
        Map<Integer, StageProfile> moreProfiles = new TreeMap<>(profiles);
        byStage(firstParts).forEach((stage, parts) -> {
            List<TaskMetrics> metrics =
                    parts.stream().map(TaskMetrics.class::cast).toList();
            moreSizes.computeIfAbsent(started.get(stage), any -> StageSizes.of(metrics));
            if (output.isEmpty()) {
                moreProfiles.putIfAbsent(stage, StageProfile.of(metrics));
            }
        });
        return new Replanning(output, started, given, moreSizes, moreProfiles);
    }

    private Task<?> advance(MeasuredGraph graph, Plan plan, int finalStages) {
        boolean isComplete = finalStages == plan.stages().size();
        if (isComplete && output.isPresent()) {
            graph.add(plan, started.size(), finalStages - 1);
            return finish(graph, plan, output.get());
        }
        graph.add(plan, started.size(), finalStages);
        List<Given> read = IntStream.concat(
                        stillRead(plan, finalStages),
                        IntStream.range(output.isEmpty() ? started.size() : finalStages, finalStages))
                .distinct()
                .sorted()
                .mapToObj(stage -> new Given(stage, graph.tasksOf(stage).size()))
                .toList();
        Replanning next = new Replanning(output, fingerprints(plan, finalStages), read, sizes, profiles);
        Stream<Task<Parts<Object>>> tasks = read.stream().flatMap(each -> graph.tasksOf(each.stage()).stream());
        return isComplete
                ? Task.combine(
                        Replanning::analysis,
                        Task.literal(next),
                        Task.literal(plan),
                        Task.gather(tasks.map(task -> Task.part(task, 0)).toList()))
                : Parts.flatMap(
                        next, Stream.concat(graph.sources().stream(), tasks).toList());
    }

    private static <P> Task<?> finish(MeasuredGraph graph, Plan plan, Output<P, ?> output) {
        return output.of(graph.last(plan, output.sink()));
    }

    /** For workers. */
    public Analysis analysis(Plan plan, List<Object> metrics) {
        return new Analysis(plan, measuring(metrics).profiles);
    }

    /** The plan that a query has ended with, and what each of its stages has done. */
    public record Analysis(Plan plan, Map<Integer, StageProfile> profiles) {}

    private static IntStream stillRead(Plan plan, int done) {
        return plan.stages().stream()
                .skip(done)
                .flatMap(stage -> stage.inputs().stream())
                .map(Input::origin)
                .filter(Origin::isStage)
                .mapToInt(Origin::index)
                .filter(stage -> stage < done);
    }

    private static List<String> fingerprints(Plan plan, int stages) {
        return plan.stages().stream().limit(stages).map(Stage::fingerprint).toList();
    }

    private int givenTasks() {
        return given.stream().mapToInt(Given::tasks).sum();
    }

    private <T> Map<Integer, List<T>> byStage(List<T> inputs) {
        Map<Integer, List<T>> byStage = new TreeMap<>();
        int from = inputs.size() - givenTasks();
        for (Given each : given) {
            byStage.put(each.stage(), inputs.subList(from, from + each.tasks()));
            from += each.tasks();
        }
        return byStage;
    }
}
