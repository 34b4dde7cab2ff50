package io.akkord.stream.internal.round;

import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.source.Offsets;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.time.Watermark;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The slowest split among the sources of the operators that hold records back.
 *
 * @param latest its highest event time
 * @param isFarBehind whether it trails the other splits by more than the ordinary skew, so that the status should mention it
 */
record Holder(String split, long latest, boolean isFarBehind) {
    private static final long ORDINARY_SKEW_MILLIS = 60_000;

    static Optional<Holder> of(Job job, Checkpoint checkpoint, Offsets offsets) {
        Map<Integer, SourceUse> sources = checkpoint.layout().sources(job);
        long idleMillis = job.settings().rules().idleMillis();
        return checkpoint.state().entrySet().stream()
                .filter(state -> state.getValue().stream().anyMatch(partition -> partition.held() > 0))
                .flatMap(state -> checkpoint.layout().find(state.getKey()).stream())
                .flatMap(node -> node.allSources().stream())
                .flatMap(id -> offsets.source(id).slowest(offsets.pace().checkedMillis(), idleMillis).stream()
                        .map(slice -> new Holder(
                                Objects.requireNonNull(sources.get(id)).source().describe(slice.range()),
                                slice.past().reached(),
                                offsets.source(id).watermark().latest()
                                                        - slice.past().reached()
                                                > ORDINARY_SKEW_MILLIS
                                        && !job.settings().waitsForEnd())))
                .min(Comparator.comparingLong(Holder::latest));
    }

    String describe(long held) {
        return "the split " + split + ", which holds back " + held + " records because it has "
                + (latest <= Watermark.NO_TIME ? "no event time yet" : "only reached " + Instant.ofEpochMilli(latest));
    }
}
