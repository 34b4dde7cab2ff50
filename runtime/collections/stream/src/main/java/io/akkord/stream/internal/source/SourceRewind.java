package io.akkord.stream.internal.source;

import io.akkord.api.Operation1;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.points.ConnectorPoints;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.StreamException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Moves the offsets back to before all records from a time on. It fails unless the sources still have these records.
 *
 * @param sources by their ids
 */
public record SourceRewind(Map<Integer, SourceUse> sources, long time) implements Operation1<Offsets, Offsets> {

    @Override
    public Offsets apply(Offsets now) throws Exception {
        Map<Integer, SourceState> rewound = new TreeMap<>();
        for (Map.Entry<Integer, SourceUse> source : sources.entrySet()) {
            rewound.put(source.getKey(), rewind(source.getValue().source(), now.source(source.getKey())));
        }
        return new Offsets(rewound, now.ranks(), 0, 0, BatchPlan.Ending.NONE, Offsets.Pace.AT_ONCE);
    }

    private SourceState rewind(Source source, SourceState state) throws Exception {
        if (state.forgotten() >= time) {
            throw new StreamException("files with records up to " + Instant.ofEpochMilli(state.forgotten())
                    + " are gone, and the rewind needs them; give a later time");
        }
        Map<String, SplitState> splits = new LinkedHashMap<>();
        for (SplitState split : state.splits().values()) {
            splits.put(split.last().range().split(), isNeeded(split) ? back(source, split) : split);
        }
        return new SourceState(splits, Watermark.NONE, state.forgotten(), "", 0);
    }

    /** A split of which no record could be decoded is needed too, because the code may have been corrected. */
    private boolean isNeeded(SplitState split) {
        SplitHistory past = split.last().past();
        return past.latest() >= time
                || (past.latest() == Watermark.NO_TIME && past.records() > 0 && !split.isMissing());
    }

    private SplitState back(Source source, SplitState split) throws Exception {
        RewindPoints.Mark mark = split.marks().before(time);
        Slice last = split.last();
        Range read = last.range();
        ConnectorPoints.requireKept(
                source,
                new Range(read.split(), mark.offset(), read.to(), read.end(), read.memo()),
                last.past().records() - mark.past().records());
        Range none = new Range(read.split(), mark.offset(), mark.offset(), read.end(), read.memo());
        return new SplitState(
                new Slice(none, mark.past(), last.rank(), last.activity(), Math.max(read.to(), last.firstNew())),
                split.marks(),
                split.activeMillis(),
                0);
    }
}
