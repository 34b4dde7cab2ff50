package io.akkord.stream.internal.round;

import io.akkord.api.Operation5;
import io.akkord.api.Task;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Settings;
import io.akkord.stream.internal.outbox.Batching;
import io.akkord.stream.internal.outbox.DeliveryTask;
import io.akkord.stream.internal.outbox.Entry;
import io.akkord.stream.internal.outbox.Outbox;
import io.akkord.stream.internal.outbox.Receipts;
import io.akkord.stream.internal.outbox.SinkPosition;
import io.akkord.stream.internal.outbox.SinkProgress;
import io.akkord.stream.internal.outbox.SinkQueue;
import io.akkord.stream.internal.outbox.StoreTask;
import io.akkord.stream.internal.outbox.StoredBatch;
import io.akkord.stream.internal.source.BatchPlan;
import io.akkord.stream.internal.source.Intake;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.task.Commit;
import io.akkord.stream.internal.task.Dropped;
import io.akkord.stream.internal.task.Feeds;
import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores the output of each batch, and gives each sink a chain of deliveries. A chain begins with the entries that earlier
 * rounds have left. The batches wait for a sink that is keeping up, which is the backpressure, but not for one that is behind
 * or slow. If a sink falls behind, the round ends, so that the next one can leave it out.
 */
final class OutboxTasks {
    private static final int MAX_BACKLOG_DELIVERIES = 500;

    /** A sink that is slow or has failed will leave most of its deliveries unused. */
    private static final int MAX_DOUBTFUL_DELIVERIES = 20;

    /**
     * The tasks of one batch that its output follows from.
     *
     * @param pieces see {@link Feeds#collect}
     */
    record Computed(
            Task<BatchPlan> plan,
            Task<Intake> intake,
            Task<Commit> commit,
            Task<List<List<Object>>> pieces,
            Task<List<Dropped>> dropped) {}

    /** Gives a task the worker that has the connections of the sinks. */
    interface Placing {
        <T> Task<T> placed(Task<T> task);
    }

    /** Computes the checkpoint at the end of the round. */
    record Close(Map<String, Batching> sinks, Settings settings)
            implements Operation5<
                    Checkpoint, List<Optional<StoredBatch>>, Commit, List<SinkProgress>, Offsets, Checkpoint> {
        @Override
        public Checkpoint apply(
                Checkpoint start,
                List<Optional<StoredBatch>> steps,
                Commit commit,
                List<SinkProgress> progress,
                Offsets offsets)
                throws IOException {
            Checkpoint reached =
                    start.after(steps.stream().flatMap(Optional::stream).toList(), commit, progress);
            return reached.with(reached.outbox()
                    .closingDue(sinks, settings, offsets.pace().checkedMillis())
                    .spilled(start.life().folder()));
        }
    }

    private final Job job;
    private final Checkpoint start;
    private final StoreTask store;
    private final Placing placing;
    private final Task<Receipt> first;
    private final List<Chain> chains;
    private final List<Task<Optional<StoredBatch>>> stored = new ArrayList<>();
    private Task<Receipt> receipt;

    OutboxTasks(Job job, Checkpoint start, StoreTask store, Placing placing, Task<Offsets> offsets, long startMillis) {
        this.job = job;
        this.start = start;
        this.store = store;
        this.placing = placing;
        this.first = Task.combine(Receipts::first, Task.literal(firstReceipt()), offsets);
        this.receipt = first;
        this.chains = store.sinks().targets().stream()
                .map(target -> new Chain(target, startMillis))
                .toList();
    }

    /** A sink that is behind cannot act on its timers, so they must not cause batches. */
    private Receipt firstReceipt() {
        Outbox outbox = start.outbox();
        Receipt own = start.receipt();
        Map<String, Receipt.SinkState> sinks = new TreeMap<>(own.sinks());
        sinks.keySet().removeIf(output -> !outbox.queue(output).entries().isEmpty());
        Receipt.Phase phase = outbox.isFull(job.settings()) ? Receipt.Phase.UNDELIVERED : outbox.phase();
        return new Receipt(own.batches(), own.counts(), sinks, own.alarms(), own.passed(), phase);
    }

    /** The receipt after the last batch that was added. */
    Task<Receipt> receipt() {
        return receipt;
    }

    void add(int step, Computed batch) {
        Task<Optional<StoredBatch>> output = BatchTasks.recorded(
                placing.placed(Task.combine(
                        store, batch.plan(), batch.intake(), batch.commit(), batch.pieces(), batch.dropped())),
                RoundKeys.OUTPUT + step);
        stored.add(output);
        chains.forEach(chain -> chain.add(output));
        List<Task<SinkProgress>> awaited = chains.stream()
                .filter(chain -> chain.isAwaited)
                .map(chain -> chain.progress)
                .toList();
        receipt = Task.combine(Receipts::next, receipt, output, Task.gather(awaited));
        if (awaited.size() == chains.size()) {
            // A pause waits for the writes that are under way by this key.
            receipt = BatchTasks.recorded(receipt, RoundKeys.WRITE + step);
        }
    }

    Task<Checkpoint> checkpoint(Task<Commit> commit, Task<Offsets> offsets) {
        return Task.combine(
                        new Close(Batching.of(job), job.settings()),
                        Task.literal(start),
                        Task.gather(stored),
                        commit,
                        Task.gather(chains.stream().map(chain -> chain.progress).toList()),
                        offsets)
                .withRetry(Retries.OUTSIDE);
    }

    /** The deliveries to one sink. */
    private final class Chain {
        final String output;
        final DeliveryTask task;
        final boolean takesNewEntries;
        final boolean isAwaited;
        Task<SinkProgress> progress;
        int deliveries;

        Chain(Outputs.Target target, long startMillis) {
            this.output = target.output().name();
            SinkQueue queue = start.outbox().queue(output);
            SinkPosition position = queue.position();
            int capacity =
                    position.failures() > 0 || position.isSlow() ? MAX_DOUBTFUL_DELIVERIES : MAX_BACKLOG_DELIVERIES;
            List<Entry> backlog = queue.closed().stream().limit(capacity).toList();
            this.takesNewEntries = !Batching.of(target.output().sink()).combines()
                    && backlog.size() == queue.entries().size();
            boolean isAlone = job.outputs().size() == 1 && output.isEmpty();
            this.isAwaited =
                    takesNewEntries && !position.isSlow() && position.outage().isEmpty() && !queue.isBehind();

            // While the stream reads, the length of the round is the pause before the next call of a sink that has
            // failed.
            boolean reads = !start.outbox().phase().isOver() && !start.outbox().isFull(job.settings());
            long beginMillis = startMillis + (reads ? 0 : position.pauseMillis());
            Task<Receipt> begin = beginMillis == startMillis
                    ? first
                    : Task.combine(Receipts::at, first, Task.literal(beginMillis))
                            .impure();
            DeliveryTask.Policy policy = DeliveryTask.Policy.of(job.settings());
            this.task = new DeliveryTask(
                    start.life().folder(),
                    store.sinks().series(),
                    target,
                    policy.keepsLetters() ? store.sources() : Map.of(),
                    policy,
                    new DeliveryTask.Pace(
                            !isAlone,
                            Optional.of(beginMillis + Cadence.ROUND_MILLIS).filter(any -> !isAwaited)));
            this.progress = Task.literal(SinkProgress.start(target, start.outbox(), start.receipt()));
            backlog.forEach(entry -> append(Task.combine(task, Task.literal(Optional.of(entry)), progress, begin)));
        }

        void add(Task<Optional<StoredBatch>> batch) {
            if (takesNewEntries) {
                append(Task.combine(new DeliveryTask.OfBatch(task), batch, progress, isAwaited ? receipt : first));
            }
        }

        private void append(Task<SinkProgress> delivery) {
            progress = BatchTasks.recorded(
                    placing.placed(delivery).effect(), RoundKeys.DELIVERY + output + "-" + deliveries++);
        }
    }
}
