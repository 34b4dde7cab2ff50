package io.akkord.stream.internal.outbox;

import io.akkord.api.internal.Surroundings;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.sink.LostBatchesException;
import io.akkord.stream.internal.sink.SelfCheckingSink;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.task.RestoreCheck;
import io.akkord.stream.internal.task.SinkCall;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** One attempt to deliver the remaining pieces of an entry. It is used once, by one thread, but a call of the sink may outlive it. */
final class EntryDelivery {
    static final long SLOW_MILLIS = 2_000;

    /** How long the other sinks wait for a call of one that has kept up so far. */
    private static final long PATIENCE_MILLIS = 10_000;

    private final DeliveryTask task;
    private final Entry entry;
    private final Job.Output output;
    private final Notes notes;
    private SinkProgress progress;

    EntryDelivery(DeliveryTask task, Entry entry, SinkProgress before) {
        this.task = task;
        this.entry = entry;
        this.output = task.target().output();
        this.notes = new Notes(task.folder(), output.name(), entry);
        this.progress = before;
    }

    SinkProgress run() throws Exception {
        try {
            deliver();
            return progress;
        } catch (IOException e) {
            if (e instanceof AccessDeniedException || Outages.isInterruption(e)) {
                throw e;
            }
            String known = progress.position().outage();
            String reason = e instanceof SinkThread.UnansweredException
                    ? (known.isEmpty() ? String.valueOf(e.getMessage()) : known)
                    : Outages.describe(e);
            if (!reason.equals(known)) {
                StreamLog.warn("Stream " + task.folder().stream() + " waits for " + Job.Output.describe(output.name())
                        + ": " + reason);
            }
            return progress.behind(progress.position().failed(reason, DeliveryTask.now()));
        }
    }

    private void deliver() throws Exception {
        long begin = DeliveryTask.now();
        long number = firstNumber();
        Rejections rejections = new Rejections(task, notes);
        for (int piece = progress.position().pieces(); piece < entry.pieces(); piece++, number++) {
            boolean isFinal = piece == entry.pieces() - 1;
            Call call = new Call(batchId(number), isFinal);
            Rejections.Outcome outcome = rejections.deliver(piece, number, call::write);
            progress = after(call, outcome, Math.min(begin, call.answer.beginMillis()));
            if (!isFinal && (progress.isBehind() || task.isOverdue(entry))) {
                progress = progress.behind(progress.position());
                return;
            }
        }
    }

    private long firstNumber() throws Exception {
        SinkPosition position = progress.position();
        long next = Math.max(position.next(), entry.batch());
        if (!entry.followsRestart() || position.pieces() > 0) {
            return next;
        }
        RestoreCheck check =
                new RestoreCheck(task.series(), List.of(), task.policy().acceptsDuplicates(), 1);
        Callable<Long> ask =
                () -> Math.max(next, check.firstUnwritten(output, Math.max(position.next(), entry.first())));
        return notes.firstNumber(next, () -> bounded(batchId(next), -1, ask));
    }

    private BatchId batchId(long number) {
        return new BatchId(task.series() + output.name(), number);
    }

    /** Limits how long a call can hold up the other sinks. An inline session has no threads to spare for that. */
    private <T> T bounded(BatchId batch, int records, Callable<T> call) throws Exception {
        if (!task.pace().hasNeighbours() || Surroundings.ofThisThread() != null) {
            return call.call();
        }
        long patience = task.pace()
                .deadline()
                .map(millis -> Math.max(millis - DeliveryTask.now(), SLOW_MILLIS))
                .orElse(PATIENCE_MILLIS);
        return SinkThread.call(
                new SinkThread.Request(batch, records, SinkPosition.hashOf(output.sink())),
                progress.position().failures() > 0,
                Duration.ofMillis(patience),
                call);
    }

    private SinkProgress after(Call call, Rejections.Outcome outcome, long begin) {
        SinkPosition before = progress.position();
        long now = DeliveryTask.now();
        long number = call.batch.number();
        Answer answer = call.answer;
        long callMillis = entry.isEmpty() ? before.callMillis() : now - begin;
        boolean isSlow = task.pace().hasNeighbours() && callMillis > SLOW_MILLIS;
        long written = output.name().equals(Job.Output.DEAD_LETTERS) ? 0 : outcome.written();
        return new SinkProgress(
                output.name(),
                new SinkPosition(
                        number + 1,
                        call.isFinal ? 0 : before.pieces() + 1,
                        outcome.written() > 0 ? number : answer.previous(),
                        SinkPosition.hashOf(output.sink()),
                        "",
                        0,
                        callMillis,
                        isSlow,
                        now),
                progress.entries() + (call.isFinal ? 1 : 0),
                isSlow && task.pace().deadline().isEmpty(),
                answer.state(),
                answer.state().flatMap(task.target()::alarmOf),
                progress.counts()
                        .plus(new Receipt.Counts(written, 0, outcome.rejected(), answer.losses(), outcome.example())),
                Stream.concat(progress.letters().stream(), outcome.letters().stream())
                        .toList());
    }

    /** @param previous see {@link SinkPosition#previous} */
    private record Answer(Optional<Receipt.SinkState> state, long previous, int losses, long beginMillis) {}

    /** The calls of the sink for one piece. */
    private final class Call {
        final BatchId batch;
        final boolean isFinal;
        final SinkProgress before = progress;
        Answer answer = new Answer(Optional.empty(), before.position().previousOf(output.sink()), 0, Long.MAX_VALUE);

        Call(BatchId batch, boolean isFinal) {
            this.batch = batch;
            this.isFinal = isFinal;
        }

        void write(List<?> records, List<Instant> times) throws Exception {
            long now = DeliveryTask.now();
            long previous = answer.previous();
            Callable<Answer> call = () -> answer(records, times, previous, now);
            boolean reachesSink = !records.isEmpty() || output.sink() instanceof StatefulSink;
            answer = reachesSink ? bounded(batch, records.size(), call) : call.call();
        }

        private Answer answer(List<?> records, List<Instant> times, long previous, long begin) throws Exception {
            try {
                return new Answer(writeOnce(records, times, previous), previous, 0, begin);
            } catch (LostBatchesException lost) {
                String finding = Job.Output.describe(output.name())
                        + " has lost records, as after a failover or a restore: " + lost.getMessage();
                if (!task.policy().acceptsLosses()) {
                    throw new StreamException(
                            finding + ". Restore the records, or rewind the stream to write them again."
                                    + " To continue without them, run: akkord stream resume NAME --accept-data-loss",
                            lost);
                }
                StreamLog.warn("Stream " + task.folder().stream() + " continues after an accepted loss: " + finding);
                return new Answer(writeOnce(records, times, -1), -1, 1, begin);
            }
        }

        /** Readers may remove the files of a sink, so a folder is not expected to keep them. */
        private Optional<Receipt.SinkState> writeOnce(List<?> records, List<Instant> times, long previous)
                throws Exception {
            Sink<Object> sink = output.sink();
            OptionalLong expected = previous < 0 ? OptionalLong.empty() : OptionalLong.of(previous);
            if (expected.isPresent()
                    && !records.isEmpty()
                    && !(sink instanceof FileSink || sink instanceof SelfCheckingSink)) {
                OptionalLong found = ConnectorPoints.lastBatch(sink, batch.series());
                LostBatchesException.check(found.isPresent() ? expected : OptionalLong.empty(), found);
            }
            StatefulSink.Context context = new StatefulSink.Context(
                    batch,
                    Instant.ofEpochMilli(entry.millis()),
                    isFinal ? entry.watermark() : Optional.empty(),
                    isFinal && entry.isLast(),
                    "",
                    times,
                    expected);
            return SinkCall.write(sink, context, before.state().orElse(null), records);
        }
    }
}
