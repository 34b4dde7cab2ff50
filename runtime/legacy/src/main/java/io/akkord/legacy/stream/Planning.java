package io.akkord.legacy.stream;

import io.akkord.api.Operation3;
import io.akkord.api.Session;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.source.SplitHistory;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks the sources what is new. Its last two arguments only hold it back: until it is due, and while the sink is behind. */
public record Planning(List<Source> sources, boolean ends) implements Operation3<Progress, Object, Tally, Batch> {

    @Override
    public Batch apply(Progress progress, Object due, Tally written) throws IOException {
        List<Batch.Slice> slices = new ArrayList<>();
        Set<String> missing = new HashSet<>();
        boolean isAll = true;
        for (int source = 0; source < sources.size() && !progress.hasEnded(); source++) {
            Map<String, Progress.Split> known = splitsOf(source, progress);
            Map<String, Range> last = new TreeMap<>();
            known.forEach((name, split) -> last.put(name, split.last().range()));
            for (Range range : survey(sources.get(source), last)) {
                Progress.Split split = known.remove(range.split());
                isAll &= range.to() == range.end();
                if (split == null || isNews(range, split)) {
                    slices.add(new Batch.Slice(
                            source,
                            range,
                            split == null ? SplitHistory.NONE : split.last().past()));
                }
            }
            known.values().stream()
                    .filter(split -> split.missingMillis() == 0)
                    .forEach(split -> missing.add(split.last().key()));
        }
        return new Batch(
                progress.batches(),
                Session.current().now().toEpochMilli(),
                progress.watermark(),
                slices,
                missing.stream().sorted().toList(),
                progress.hasEnded() || (ends && isAll));
    }

    /** A split may be missed in the moment in which it is renamed, but not twice. */
    private List<Range> survey(Source source, Map<String, Range> last) throws IOException {
        List<Range> ranges = ask(source, last);
        if (lost(last, ranges).isEmpty()) {
            return ranges;
        }
        ranges = ask(source, last);
        Optional<Range> lost = lost(last, ranges);
        if (lost.isPresent()) {
            throw new StreamException(source.describe(lost.get()) + " is gone, and was read only to offset "
                    + lost.get().to() + " of " + lost.get().end() + "; put it back, and start the stream again");
        }
        return ranges;
    }

    private List<Range> ask(Source source, Map<String, Range> last) throws IOException {
        try {
            return ConnectorPoints.survey(source, () -> source.survey(last, ends));
        } catch (IOException e) {
            throw StreamLog.outage(source.name(), e);
        }
    }

    private static Optional<Range> lost(Map<String, Range> last, List<Range> now) {
        Set<String> there = now.stream().map(Range::split).collect(Collectors.toSet());
        return last.values().stream()
                .filter(range -> range.to() < range.end() && !there.contains(range.split()))
                .findFirst();
    }

    /** In its place for a batch that was planned before, and held back in the same way. */
    public static Batch again(Batch batch, Progress progress, Tally written) {
        if (batch.number() != progress.batches()) {
            throw new StreamException("batch " + progress.batches() + " is next, but only " + batch.number()
                    + " is known: a graph of the stream was deleted. Delete the stream, and start it again");
        }
        return batch;
    }

    private static Map<String, Progress.Split> splitsOf(int source, Progress progress) {
        return progress.splits().values().stream()
                .filter(split -> split.last().source() == source)
                .collect(Collectors.toMap(split -> split.last().range().split(), split -> split));
    }

    private static boolean isNews(Range range, Progress.Split split) {
        Range last = split.last().range();
        return split.missingMillis() > 0
                || !range.equals(new Range(last.split(), last.to(), last.to(), last.end(), last.memo()));
    }
}
