package io.akkord.stream.internal.compat;

import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.IncarnationIds;
import io.akkord.stream.internal.source.RewindPoints;
import io.akkord.stream.internal.source.SplitHistory;
import io.akkord.stream.value.StreamException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where a stream begins that is to give its results from a time on again. It fails unless the sources still have all that this needs.
 *
 * @param reachMillis how long before a result its records can be
 */
public record Rewinding(List<Source> sources, long time, long reachMillis) implements Operation1<Progress, Progress> {

    @Override
    public Progress apply(Progress now) throws Exception {
        if (time > now.closed()) {
            throw new StreamException(
                    now.closed() == Progress.NO_TIME
                            ? "it has no watermark yet; to start over, delete it"
                            : "its watermark has only reached " + Instant.ofEpochMilli(now.closed())
                                    + "; give that time, or an earlier one");
        }
        if (now.forgotten() >= time - reachMillis) {
            throw new StreamException("files with records up to " + Instant.ofEpochMilli(now.forgotten())
                    + " are gone, and the rewind needs them; give a later time");
        }
        Map<String, Long> firstNew = new TreeMap<>();
        Map<String, Progress.Split> splits = new TreeMap<>();
        for (Progress.Split split : now.splits().values()) {
            Batch.Slice last = split.last();
            firstNew.put(last.key(), Math.max(last.range().to(), now.life().firstNew(last)));
            splits.put(last.key(), isNeeded(split) ? back(split) : split);
        }
        return new Progress(
                new Incarnation(IncarnationIds.next(), now.life().shape(), time, firstNew),
                0,
                Session.current().now().toEpochMilli(),
                0,
                Progress.NO_TIME,
                time,
                now.forgotten(),
                splits);
    }

    /** Also one of which no record could be read: the code may be mended. */
    private boolean isNeeded(Progress.Split split) {
        SplitHistory past = split.last().past();
        return past.latest() >= time - reachMillis
                || (past.latest() == Progress.NO_TIME && past.records() > 0 && split.missingMillis() == 0);
    }

    private Progress.Split back(Progress.Split split) throws Exception {
        RewindPoints.Mark mark = split.marks().before(time - reachMillis);
        Batch.Slice last = split.last();
        Range read = last.range();
        sources.get(last.source())
                .requireKept(
                        new Range(read.split(), mark.offset(), read.to(), read.end(), read.memo()),
                        last.past().records() - mark.past().records());
        Range none = new Range(read.split(), mark.offset(), mark.offset(), read.end(), read.memo());
        return new Progress.Split(
                new Batch.Slice(last.source(), none, mark.past()), split.marks(), split.activeMillis(), 0);
    }
}
