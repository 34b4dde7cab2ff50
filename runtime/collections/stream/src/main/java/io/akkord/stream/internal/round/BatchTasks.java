package io.akkord.stream.internal.round;

import io.akkord.api.Operation3;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.api.internal.Affinity;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.job.Edge;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.operator.ArrivalOrder;
import io.akkord.stream.internal.outbox.Batching;
import io.akkord.stream.internal.outbox.SinkQueue;
import io.akkord.stream.internal.outbox.StoreTask;
import io.akkord.stream.internal.plan.Rules;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.Watermarks;
import io.akkord.stream.internal.state.Rescaling;
import io.akkord.stream.internal.store.PartitionId;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the tasks of a round's batches, one batch after the other. */
final class BatchTasks {
    private final Job job;
    private final Layout layout;
    private final Checkpoint start;
    private final int parallelism;
    private final Task<List<Map<?, ?>>> tables;
    private final List<Routing> routings;
    private final Map<Integer, ReadTask> readers = new TreeMap<>();
    private final Map<Integer, OperatorTask> operators = new TreeMap<>();
    private final List<Job.Link> feeds;
    private final Outputs outputs;
    private final Watermarks watermarks;
    private final long startMillis;
    private final OutboxTasks sinks;

    private int step;
    private Task<Offsets> offsets;
    private Task<Commit> commit;
    private Task<Receipt> earlierReceipt;

    /**
     * @param parallelism the state is rescaled first if it has another one
     * @param isRepeated whether the round {@linkplain #repeat repeats} a batch
     */
    BatchTasks(
            String stream,
            Job job,
            Checkpoint start,
            int parallelism,
            Task<Offsets> offsets,
            Task<List<Map<?, ?>>> tables,
            long startMillis,
            boolean isRepeated) {
        this.job = job;
        this.layout = start.layout();
        this.start = start;
        this.parallelism = parallelism;
        this.tables = tables;
        this.offsets = offsets;
        this.startMillis = startMillis;
        this.commit = start.state().isEmpty() || parallelism == start.parallelism()
                ? Task.literal(Commit.of(start.state()))
                : rescaled();
        Rules rules = job.settings().rules();
        this.routings = job.stages().stream()
                .map(stage -> new Routing(
                        stage.edges().stream().map(Edge::withPanes).toList(),
                        job.tables(),
                        parallelism,
                        rules.skipsPoison(),
                        rules.aside().isPresent(),
                        start.life().since(),
                        job.settings().skipIds(),
                        job.settings().time()))
                .toList();
        job.stages(Stage.Read.class)
                .forEach((index, stage) -> readers.put(
                        index,
                        new ReadTask(
                                layout.id(index),
                                stage.head(),
                                rules.aheadMillis(),
                                job.settings().acceptsLosses(),
                                routings.get(index),
                                rules.idleMillis())));
        job.stages(Stage.Keyed.class)
                .forEach((index, stage) -> operators.put(
                        index,
                        new OperatorTask(
                                layout.operator(index, stage),
                                start.life().folder(),
                                layout.id(index),
                                index,
                                layout.ids(job.sourcesOf(job.inputsOf(index))),
                                start.schema(layout.id(index)),
                                routings.get(index),
                                Optional.empty())));
        this.feeds = job.links(Edge.ToSink.class::isInstance);
        Feeds toSinks =
                new Feeds(job.outputs().size(), feeds.stream().map(this::feed).toList());
        this.outputs = outputs(stream);
        Map<Integer, Source> sources = new TreeMap<>();
        readers.values()
                .forEach(reader -> sources.put(reader.source(), reader.head().source()));
        StoreTask store = new StoreTask(start.life().folder(), toSinks, outputs, sources, isRepeated);
        this.sinks = new OutboxTasks(job, start, store, this::placed, offsets, startMillis);
        this.earlierReceipt = sinks.receipt();
        this.watermarks = new Watermarks(
                job.sourceGroups().stream().map(layout::ids).toList(),
                readers.values().stream()
                        .filter(reader -> reader.head().time().isEmpty())
                        .map(ReadTask::source)
                        .toList(),
                rules.idleMillis(),
                job.settings().maxLagMillis());
    }

    private Feeds.Feed feed(Job.Link link) {
        Stage from = job.stages().get(link.stage());
        return new Feeds.Feed(
                ((Edge.ToSink) from.edges().get(link.edge())).output(),
                from instanceof Stage.Read,
                from instanceof Stage.Keyed keyed && keyed.operator() instanceof ArrivalOrder);
    }

    private Outputs outputs(String stream) {
        List<Job.Output> all = job.allOutputs();
        List<Outputs.Target> targets = IntStream.range(0, all.size())
                .mapToObj(i -> new Outputs.Target(
                        all.get(i), layout.ids(job.sourcesOf(i < job.outputs().size() ? job.inputsOfSink(i) : feeds))))
                .toList();
        Map<Integer, List<Integer>> sources = new TreeMap<>();
        operators.values().forEach(operator -> sources.put(operator.id(), operator.sources()));
        return new Outputs(stream, start.life().mark(), targets, sources);
    }

    private Task<Commit> rescaled() {
        List<Task<OperatorTask.Outcome>> outcomes = new ArrayList<>();
        start.state().forEach((id, former) -> {
            for (int index = 0; index < parallelism; index++) {
                Rescaling rescaling = new Rescaling(
                        new PartitionId(start.life().folder(), id, index),
                        parallelism,
                        start.receipt().batches());
                outcomes.add(Task.combine(
                        OperatorTask.Outcome::of, Task.literal(id), placed(Task.call(rescaling, former), index)));
            }
        });
        return recorded(Task.combine(Commit::rescaled, offsets, Task.gather(outcomes)), RoundKeys.RESCALED);
    }

    /** Adds batches that are planned when they are due. */
    void plan(Cadence cadence) {
        Settings settings = job.settings();
        BatchPlan.Ending bounded = settings.availableNow() ? BatchPlan.Ending.STOP : BatchPlan.Ending.NONE;
        PlanTask planner = new PlanTask(
                layout.sources(job),
                watermarks,
                new PlanTask.Timing(
                        start.outbox().intervalMillis(settings.rules().everyMillis()),
                        settings.outOfOrderMillis(),
                        startMillis,
                        cadence.waitMillis()),
                settings.rules().ends() ? BatchPlan.Ending.DRAIN : bounded,
                settings.acceptsLosses(),
                job.tables(),
                new RestoreCheck(
                        outputs.series(),
                        checkedOutputs(),
                        settings.acceptsDuplicates(),
                        job.allOutputs().size()),
                settings.refusesRepeatedFiles() && !settings.acceptsDuplicates());
        while (step < cadence.steps()) {
            add(
                    placed(Task.combine(planner, Task.literal(step), offsets, earlierReceipt, tables), 0)
                            .impure(),
                    watermarks);
        }
    }

    /** The outputs that the planner can compare with the number of a batch, without waiting for one that is behind. */
    private List<Job.Output> checkedOutputs() {
        return job.allOutputs().stream()
                .filter(output -> {
                    SinkQueue queue = start.outbox().queue(output.name());
                    return !queue.isBehind()
                            && queue.followsBatches(start.receipt().batches())
                            && Batching.of(output.sink()).maxRecords() == Integer.MAX_VALUE;
                })
                .toList();
    }

    /** Adds a recorded batch that the sinks may have already. */
    void repeat(Task<Recovery> origin, Recovery.InDoubt recorded) {
        operators.replaceAll((stage, operator) -> operator.repeating(recorded.cuts()));
        add(
                origin.map(Recovery::planInDoubt),
                new Watermarks.Recorded(recorded.intake().watermarks()));
    }

    private void add(Task<BatchPlan> planned, Operation3<Offsets, BatchPlan, List<Intake>, Intake> summary) {
        Task<BatchPlan> plan = recorded(planned, RoundKeys.PLAN + step);
        Stages stages = new Stages();
        readers.forEach((stage, reader) -> stages.add(
                stage,
                index -> Task.combine(reader, plan, Task.literal(index), tables).withRetry(Retries.OUTSIDE)));
        Task<Intake> intake = recorded(
                Task.combine(summary, offsets, plan, stages.<Intake>parts(readers.keySet(), Routing.OUTCOME)),
                RoundKeys.INTAKE + step);
        operators.forEach((stage, operator) -> {
            List<Job.Link> inputs = job.inputsOf(stage);
            Task<List<OperatorTask.Outcome>> feeders = stages.parts(
                    inputs.stream()
                            .map(Job.Link::stage)
                            .distinct()
                            .filter(operators::containsKey)
                            .toList(),
                    Routing.OUTCOME);
            IntFunction<Task<List<List<Event>>>> events = stages.records(inputs, parallelism);
            stages.add(
                    stage,
                    index -> placed(
                            Task.combine(
                                    operator,
                                    Task.literal(index),
                                    commit,
                                    plan,
                                    intake,
                                    feeders,
                                    events.apply(index),
                                    tables),
                            index));
        });
        offsets = Task.combine(Offsets::after, offsets, plan, intake);
        commit = recorded(
                Task.combine(
                        Commit::next,
                        commit,
                        intake,
                        stages.<OperatorTask.Outcome>parts(operators.keySet(), Routing.OUTCOME)),
                RoundKeys.COMMIT + step);
        earlierReceipt = sinks.receipt();
        sinks.add(
                step,
                new OutboxTasks.Computed(
                        plan,
                        intake,
                        commit,
                        stages.<Object>records(feeds, 1).apply(0),
                        stages.<Dropped>parts(stages.tasks.keySet(), Routing.DROPPED)));
        step++;
    }

    Task<Offsets> offsets() {
        return offsets;
    }

    Task<Checkpoint> checkpoint() {
        return sinks.checkpoint(commit, offsets);
    }

    <T> Task<T> placed(Task<T> task) {
        return placed(task, 0);
    }

    /** A partition prefers the worker that has its state, and the planner and the writer the one that has their connections. */
    private <T> Task<T> placed(Task<T> task, int partition) {
        return new Affinity(start.life().mark().hashCode(), partition, parallelism)
                .bind(task.withRetry(Retries.OUTSIDE));
    }

    static <T> Task<T> recorded(Task<T> task, String key) {
        return task.checkpointed().withKey(key);
    }

    /** The tasks of the stages in one batch. */
    private final class Stages {
        final Map<Integer, List<Task<Parts<Object>>>> tasks = new TreeMap<>();

        void add(int stage, IntFunction<Task<Parts<Object>>> ofPartition) {
            tasks.put(
                    stage, IntStream.range(0, parallelism).mapToObj(ofPartition).toList());
        }

        <T> Task<List<T>> parts(Collection<Integer> stages, int part) {
            return concat(stages.stream().map(stage -> readers(stage, part, 1).getFirst()));
        }

        /** Returns what each partition gets over these links, of which each is one exchange. */
        <T> IntFunction<Task<List<List<T>>>> records(List<Job.Link> links, int partitions) {
            List<List<Task<List<Object>>>> exchanges = links.stream()
                    .map(link ->
                            readers(link.stage(), routings.get(link.stage()).part(link.edge(), 0), partitions))
                    .toList();
            return partition -> concat(exchanges.stream().map(exchange -> exchange.get(partition)));
        }

        List<Task<List<Object>>> readers(int stage, int firstPart, int count) {
            return Parts.ranges(Objects.requireNonNull(tasks.get(stage)), firstPart, count);
        }

        @SuppressWarnings("unchecked") // Routing says which type a part has
        <T> Task<List<T>> concat(Stream<Task<List<Object>>> lists) {
            List<Task<List<Object>>> all = lists.toList();
            return all.isEmpty() ? Task.literal(List.of()) : (Task<List<T>>) (Task<?>) Parts.concat(all);
        }
    }
}
