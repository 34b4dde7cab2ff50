package io.akkord.stream.round;

import io.akkord.api.Operation2;
import io.akkord.api.Session;
import io.akkord.api.StreamFigures;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.SourceState;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.LookupTables;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.internal.time.Watermark;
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
        StreamFigures.State state =
                switch (checkpoint.receipt().phase()) {
                    case RUNNING, BEHIND -> StreamFigures.State.RUNNING;
                    case STOPPED -> StreamFigures.State.PAUSED;
                    case ENDED -> StreamFigures.State.ENDED;
                };
        double rate = (offsets.read() - read) * 1e3 / Math.max(1, now - millis);
        return new StreamFigures(
                offsets.read(),
                counts.written(),
                counts.late(),
                counts.poison(),
                rate,
                offsets.lag(),
                watermark,
                Optional.of(Instant.ofEpochMilli(now)),
                state);
    }

    /** @param tables the names of the stream's lookup tables */
    public record Details(List<String> tables) implements Operation2<Checkpoint, Offsets, Map<String, Object>> {
        @Override
        public Map<String, Object> apply(Checkpoint checkpoint, Offsets offsets) {
            List<String> waits = new ArrayList<>();
            offsets.sources().values().stream()
                    .filter(SourceState::isAway)
                    .forEach(source -> waits.add(source.outage()));
            if (!tables.isEmpty()) {
                LookupTables.missing(RuntimeSession.of(Session.current()).unrecorded(), tables)
                        .forEach(name -> waits.add("the lookup table " + name + ", which is not published"));
            }
            long bytes = checkpoint.versions().stream()
                    .mapToLong(StateVersion::bytes)
                    .sum();
            return new StreamDetails(bytes, checkpoint.receipt().counts().losses(), String.join("; ", waits))
                    .toOutput();
        }
    }
}
