package io.akkord.stream.internal.round;

import io.akkord.api.Operation2;
import io.akkord.api.Operation3;
import io.akkord.api.Session;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.SourceState;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.LookupTables;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes a stream's figures at the end of a round, from the count of records and the time at its start. */
public record RoundFigures(long read, long millis) implements Operation2<Checkpoint, Offsets, StreamFigures> {

    @Override
    public StreamFigures apply(Checkpoint checkpoint, Offsets offsets) {
        Receipt.Counts counts = checkpoint.receipt().counts();
        long now = offsets.pace().checkedMillis();
        Optional<Instant> watermark = offsets.sources().values().stream()
                .map(SourceState::watermark)
                .reduce(Watermark::min)
                .flatMap(lowest -> (lowest.isEnd() ? Watermark.before(lowest.latest()) : lowest).instant());
        StreamFigures.State state = switch (checkpoint.receipt().phase()) {
            case RUNNING, BEHIND, UNDELIVERED, REJECTED -> StreamFigures.State.RUNNING;
            case STOPPED -> StreamFigures.State.PAUSED;
            case ENDED -> StreamFigures.State.ENDED;
        };
        double rate = (offsets.read() - read) * 1e3 / Math.max(1, now - millis);
        return new StreamFigures(
                offsets.read() - checkpoint.outbox().undelivered(),
                counts.written(),
                counts.late(),
                counts.poison(),
                rate,
                offsets.lag() + checkpoint.outbox().lag(),
                watermark,
                Optional.of(Instant.ofEpochMilli(now)),
                state);
    }

    /** Asks the sources for the lag, after a round that has read nothing because its outbox is full. */
    record Surveyed(Job job) implements Operation3<StreamFigures, Checkpoint, Offsets, StreamFigures> {
        @Override
        public StreamFigures apply(StreamFigures known, Checkpoint checkpoint, Offsets offsets) {
            long unread;
            try {
                unread = new UnreadInput(checkpoint.layout().sources(job)).amount(offsets);
            } catch (IOException e) {
                return known;
            }
            return new StreamFigures(
                    known.read(),
                    known.written(),
                    known.late(),
                    known.poison(),
                    known.rate(),
                    unread + checkpoint.outbox().lag(),
                    known.watermark(),
                    known.asOf(),
                    known.left());
        }
    }

    /**
     * Computes the other figures, and tells the sources how far the stream has come.
     *
     * @param tables the names of the stream's lookup tables
     * @param job has the sources that are told and named, if any
     * @param takeover see {@link RoundGraph#takeover}
     */
    public record Details(List<String> tables, Optional<Job> job, long takeover)
            implements Operation2<Checkpoint, Offsets, Map<String, Object>> {
        @Override
        public Map<String, Object> apply(Checkpoint checkpoint, Offsets offsets) {
            List<String> waits = new ArrayList<>();
            offsets.sources().values().stream()
                    .filter(SourceState::isAway)
                    .forEach(source -> waits.add(source.outage()));
            waits.addAll(checkpoint.outbox().outages());
            if (!tables.isEmpty()) {
                LookupTables.missing(RuntimeSession.of(Session.current()).unrecorded(), tables)
                        .forEach(name -> waits.add("the lookup table " + name + ", which is not published"));
            }
            long bytes = checkpoint.versions().stream()
                    .mapToLong(StateVersion::bytes)
                    .sum();
            String warning = job.filter(any -> !checkpoint.outbox().isAnyBehind())
                    .map(own -> commit(checkpoint.layout().sources(own), offsets))
                    .orElse("");
            long held = checkpoint.state().values().stream()
                    .flatMap(List::stream)
                    .mapToLong(Partition::held)
                    .sum();
            Optional<Holder> holder = job.flatMap(own -> Holder.of(own, checkpoint, offsets));
            holder.filter(Holder::isFarBehind).ifPresent(slowest -> waits.add(slowest.describe(held)));
            return new StreamDetails(
                            bytes,
                            checkpoint.receipt().counts().losses(),
                            String.join("; ", waits),
                            held,
                            holder.map(Holder::split),
                            warning,
                            checkpoint.life().mark() + "/" + takeover)
                    .toOutput();
        }

        private static String commit(Map<Integer, SourceUse> sources, Offsets offsets) {
            List<String> failures = new ArrayList<>();
            sources.forEach((id, use) -> {
                try {
                    use.source().committed(offsets.source(id).lastRanges());
                } catch (IOException | StreamException e) {
                    String failure =
                            "could not report its offsets to " + use.source().name() + ": " + Outages.describe(e);
                    StreamLog.warn("A stream " + failure);
                    failures.add("it " + failure);
                }
            });
            return String.join("; ", failures);
        }
    }
}
