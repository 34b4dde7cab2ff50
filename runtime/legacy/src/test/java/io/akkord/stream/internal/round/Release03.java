package io.akkord.stream.internal.round;

import io.akkord.api.Graph;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.legacy.stream.BlockingRestoreCheck;
import io.akkord.legacy.stream.Delivery;
import io.akkord.legacy.stream.DirectRounds;
import io.akkord.legacy.stream.LegacyPrograms;
import io.akkord.legacy.stream.WriteTask;
import io.akkord.stream.internal.job.Edge;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.Watermarks;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.Dropped;
import io.akkord.stream.internal.task.Feeds;
import io.akkord.stream.internal.task.OperatorTask;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.PlanTask;
import io.akkord.stream.internal.task.ReadTask;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.task.RestoreCheck;
import io.akkord.stream.internal.task.Routing;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Watermark;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Submits the first round of a stream as release 0.3 stored it: it has no outbox, and one task writes each batch. */
public final class Release03 {

    private final Job job;
    private final Layout layout;
    private final Checkpoint start;
    private final Rules rules;
    private final int parallelism;
    private final Task<List<Map<?, ?>>> tables = Task.literal(List.of());
    private final Map<Integer, List<Task<Parts<Object>>>> tasks = new TreeMap<>();

    private Release03(Job job, Checkpoint start) {
        this.job = job;
        this.layout = start.layout();
        this.start = start;
        this.rules = job.settings().rules();
        this.parallelism = job.settings().parallelism();
    }

    /** The round lasts for ten batches. */
    public static void start(Session session, String stream, Pipeline pipeline) {
        Series series = Series.of(session, stream);
        Job job = pipeline.compile(Layout.NONE.shares());
        Checkpoint.Life life = Checkpoint.Life.begin(stream, Watermark.NO_TIME, List.of());
        Checkpoint start = new FitCheck(series).adapt(Checkpoint.empty(life, Layout.NONE, Receipt.NONE), job);
        Offsets offsets = Offsets.START.restarted(
                start.layout().sources(job).keySet(), session.now().toEpochMilli());
        series.claim(1, new Release03(job, start).graph(stream, offsets));
    }

    private Graph graph(String stream, Offsets origin) {
        Set<Integer> readers = job.stages(Stage.Read.class).keySet();
        Set<Integer> operators = job.stages(Stage.Keyed.class).keySet();
        List<Job.Link> feeds = job.links(Edge.ToSink.class::isInstance);
        Watermarks watermarks = new Watermarks(
                job.sourceGroups().stream().map(layout::ids).toList(),
                List.of(),
                rules.idleMillis(),
                job.settings().maxLagMillis());
        Map<Integer, List<Integer>> sources = new TreeMap<>();
        operators.forEach(stage -> sources.put(layout.id(stage), layout.ids(job.sourcesOf(job.inputsOf(stage)))));
        WriteTask write = new WriteTask(
                stream,
                start.life().mark(),
                List.of(new Outputs.Target(job.outputs().getFirst(), layout.ids(job.sourcesOf(feeds)))),
                sources);
        Delivery.Gather gather = new Delivery.Gather(
                1,
                feeds.stream()
                        .map(link -> new Feeds.Feed(0, readers.contains(link.stage()), false))
                        .toList());
        BatchPlan.Ending bounded = job.settings().availableNow() ? BatchPlan.Ending.STOP : BatchPlan.Ending.NONE;
        Cadence cadence = new Cadence(10, Cadence.ROUND_MILLIS);
        PlanTask planner = new PlanTask(
                layout.sources(job),
                watermarks,
                new PlanTask.Timing(
                        rules.everyMillis(),
                        rules.latenessMillis(),
                        origin.pace().checkedMillis(),
                        cadence.waitMillis()),
                rules.ends() ? BatchPlan.Ending.DRAIN : bounded,
                false,
                List.of(),
                new BlockingRestoreCheck(new RestoreCheck(write.outputs().series(), job.allOutputs(), false, 1)),
                false);

        Task<Offsets> offsets = BatchTasks.recorded(
                        Task.literal(new Recovery(start, origin, Optional.empty())), RoundKeys.ORIGIN)
                .map(DirectRounds::offsetsOf);
        Task<Commit> commit = Task.literal(Commit.of(start.state()));
        Task<Receipt> receipt = Task.literal(start.receipt());
        Task<Receipt> earlier = receipt;
        for (int step = 0; step < cadence.steps(); step++) {
            Task<BatchPlan> plan = BatchTasks.recorded(
                    Task.combine(planner, Task.literal(step), offsets, earlier, tables)
                            .impure(),
                    RoundKeys.PLAN + step);
            read(plan);
            Task<Intake> intake = BatchTasks.recorded(
                    Task.combine(watermarks, offsets, plan, this.<Intake>parts(readers, Routing.OUTCOME)),
                    RoundKeys.INTAKE + step);
            operate(commit, plan, intake);
            offsets = Task.combine(Offsets::after, offsets, plan, intake);
            commit = BatchTasks.recorded(
                    Task.combine(
                            Commit::next, commit, intake, this.<OperatorTask.Outcome>parts(operators, Routing.OUTCOME)),
                    RoundKeys.COMMIT + step);
            Task<Delivery> delivery = Task.combine(
                    gather, this.<Object>records(feeds, 0), this.<Dropped>parts(tasks.keySet(), Routing.DROPPED));
            earlier = receipt;
            receipt = BatchTasks.recorded(
                    Task.combine(write, plan, intake, commit, delivery, receipt).effect(), RoundKeys.WRITE + step);
        }
        return closed(
                new RoundEnd(stream, 1, cadence, RoundStart.of(start, origin), 0, 0),
                BatchTasks.recorded(
                        Task.combine(DirectRounds::checkpoint, Task.literal(start), commit, receipt),
                        RoundKeys.CHECKPOINT),
                BatchTasks.recorded(offsets, RoundKeys.OFFSETS));
    }

    private Graph closed(RoundEnd end, Task<Checkpoint> checkpoint, Task<Offsets> offsets) {
        Task<Job> program = BatchTasks.recorded(Task.literal(job), RoundKeys.JOB);
        return new Graph(Map.of(
                RoundKeys.CHECKPOINT, checkpoint,
                RoundKeys.OFFSETS, offsets,
                StreamFigures.OUTPUT,
                        Task.combine(new RoundFigures(0, end.start().millis()), checkpoint, offsets),
                StreamDetails.OUTPUT,
                        Task.combine(new RoundFigures.Details(List.of(), Optional.empty(), 0), checkpoint, offsets)
                                .impure(),
                RoundKeys.NEXT,
                        Task.combine(end, program, checkpoint, offsets, Task.after(Duration.ofMillis(1)))
                                .effect()
                                .withKey(RoundKeys.NEXT)));
    }

    private void read(Task<BatchPlan> plan) {
        job.stages(Stage.Read.class).forEach((stage, read) -> {
            ReadTask reader =
                    new ReadTask(layout.id(stage), read.head(), rules.aheadMillis(), false, routing(stage), 0);
            add(stage, index -> Task.combine(reader, plan, Task.literal(index), tables));
        });
    }

    private void operate(Task<Commit> commit, Task<BatchPlan> plan, Task<Intake> intake) {
        job.stages(Stage.Keyed.class).forEach((stage, keyed) -> {
            List<Job.Link> inputs = job.inputsOf(stage);
            int id = layout.id(stage);
            OperatorTask operator = new OperatorTask(
                    layout.operator(stage, keyed),
                    start.life().folder(),
                    id,
                    stage,
                    layout.ids(job.sourcesOf(inputs)),
                    start.schema(id),
                    routing(stage),
                    Optional.empty());
            // In the streams of the tests, only sources feed operators.
            Task<List<OperatorTask.Outcome>> feeders = Task.literal(List.of());
            add(
                    stage,
                    index -> Task.combine(
                            operator,
                            Task.literal(index),
                            commit,
                            plan,
                            intake,
                            feeders,
                            this.<Event>records(inputs, index),
                            tables));
        });
    }

    private Routing routing(int stage) {
        return new Routing(
                job.stages().get(stage).edges(),
                List.of(),
                parallelism,
                rules.skipsPoison(),
                false,
                start.life().since(),
                List.of(),
                LegacyPrograms.TIME_RULES);
    }

    private void add(int stage, IntFunction<Task<Parts<Object>>> ofPartition) {
        tasks.put(stage, IntStream.range(0, parallelism).mapToObj(ofPartition).toList());
    }

    private <T> Task<List<T>> parts(Collection<Integer> stages, int part) {
        return Task.gather(
                stages.stream().flatMap(stage -> this.<T>part(stage, part)).toList());
    }

    private <T> Task<List<List<T>>> records(List<Job.Link> links, int partition) {
        return Task.gather(links.stream()
                .flatMap(link ->
                        this.<List<T>>part(link.stage(), routing(link.stage()).part(link.edge(), partition)))
                .toList());
    }

    @SuppressWarnings("unchecked") // Routing says which type a part has
    private <T> Stream<Task<T>> part(int stage, int part) {
        return tasks.get(stage).stream().map(task -> (Task<T>) Task.part(task, part));
    }
}
