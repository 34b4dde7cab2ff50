package io.akkord.stream.internal.round;

import io.akkord.api.Graph;
import io.akkord.api.Task;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.task.LookupTables;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the graph of a round. Its outputs are what the next round starts from, and the stream's figures.
 *
 * @param takeover the number of the round with which a program last took the stream over
 */
public record RoundGraph(Series series, long number, long takeover, Job job, Task<Job> program) {

    public RoundGraph(Series series, long number, Job job) {
        this(series, number, number, job);
    }

    RoundGraph(Series series, long number, long takeover, Job job) {
        this(series, number, takeover, job, BatchTasks.recorded(Task.literal(job), RoundKeys.JOB));
    }

    /** The first round of a program that takes the stream over. It records where it starts. */
    Graph first(Recovery origin, Cadence cadence) {
        Task<Recovery> recorded = BatchTasks.recorded(Task.literal(origin), RoundKeys.ORIGIN);
        Task<Offsets> offsets = Task.combine(Recovery::offsetsAfterJob, recorded, program);
        Checkpoint start = origin.checkpoint();
        if (origin.inDoubt().isEmpty()) {
            return following(start, origin.offsets(), offsets, cadence, 0);
        }
        // An operator that has much to do cuts its work by partition, so the batch keeps its parallelism.
        BatchTasks batches = new BatchTasks(
                series.stream(),
                job,
                start,
                start.parallelism(),
                offsets,
                LookupTables.load(series.session(), job.tables()),
                origin.inDoubt().get().plan().millis(),
                true);
        batches.repeat(recorded, origin.inDoubt().get());
        return preparing(batches.checkpoint(), batches.offsets(), RoundStart.of(start, origin.offsets()));
    }

    /** @param cleaned see {@link RoundEnd#cleaned} */
    Graph following(Checkpoint start, Offsets known, Task<Offsets> offsets, Cadence cadence, int cleaned) {
        // An idle round would load its tables long before it needs them.
        List<String> tables = cadence.isIdle() ? List.of() : job.tables();
        BatchTasks batches = new BatchTasks(
                series.stream(),
                job,
                start,
                job.settings().parallelism(),
                offsets,
                LookupTables.load(series.session(), tables),
                Math.max(known.pace().checkedMillis(), start.outbox().millis()),
                false);
        batches.plan(cadence);
        return graph(
                batches.checkpoint(),
                batches.offsets(),
                new RoundEnd(series.stream(), number, cadence, RoundStart.of(start, known), cleaned, takeover),
                Optional.of(batches).filter(any -> start.outbox().isFull(job.settings())));
    }

    /** A round after which the stream starts as if a program had just taken it over. */
    public Graph preparing(Task<Checkpoint> checkpoint, Task<Offsets> offsets, RoundStart start) {
        return graph(
                checkpoint.map(Checkpoint::restarted),
                offsets.map(Offsets::resumed),
                new RoundEnd(series.stream(), number, Cadence.PREPARING, start, 0, takeover),
                Optional.empty());
    }

    /** @param full is present if the round reads nothing, so that the planner's worker has to ask how much input waits */
    private Graph graph(Task<Checkpoint> reached, Task<Offsets> read, RoundEnd end, Optional<BatchTasks> full) {
        Task<Checkpoint> checkpoint = BatchTasks.recorded(reached, RoundKeys.CHECKPOINT);
        Task<Offsets> offsets = BatchTasks.recorded(read, RoundKeys.OFFSETS);
        Map<String, Task<?>> outputs = new LinkedHashMap<>();
        outputs.put(RoundKeys.CHECKPOINT, checkpoint);
        outputs.put(RoundKeys.OFFSETS, offsets);
        Task<StreamFigures> figures =
                Task.combine(new RoundFigures(end.start().read(), end.start().millis()), checkpoint, offsets);
        outputs.put(
                StreamFigures.OUTPUT,
                full.map(batches -> batches.placed(
                                        Task.combine(new RoundFigures.Surveyed(job), figures, checkpoint, offsets))
                                .impure())
                        .orElse(figures));
        outputs.put(
                StreamDetails.OUTPUT,
                Task.combine(
                                new RoundFigures.Details(job.tables(), Optional.of(job), end.takeover()),
                                checkpoint,
                                offsets)
                        .withRetry(Retries.PATIENTLY)
                        .impure());

        // Without the timer, an inline session would run each round on the stack of the one before.
        Task<Boolean> next = Task.combine(end, program, checkpoint, offsets, Task.after(Duration.ofMillis(1)));
        String key = end.cadence().isIdle()
                ? RoundKeys.WAKE
                : end.cadence().steps() == 0 ? RoundKeys.PREPARED : RoundKeys.NEXT;
        outputs.put(key, next.withRetry(Retries.PATIENTLY).effect().withKey(key));
        return new Graph(outputs);
    }
}
