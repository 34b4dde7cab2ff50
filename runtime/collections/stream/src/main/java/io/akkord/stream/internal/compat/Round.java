package io.akkord.stream.internal.compat;

import io.akkord.api.Operation3;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.RuntimeSession;
import io.akkord.stream.round.Series;

/**
 * One graph of a stream of cluster version 2. As an operation it is that graph's last task, which submits the next one. Once the
 * cluster's version has been raised, the next one converts the stream.
 *
 * @param base the round whose outputs it begins with, or 0
 * @param hurries whether its batches follow each other without a pause
 */
public record Round(String stream, Incarnation life, long number, long base, boolean hurries, Program program)
        implements Operation3<Progress, Tally, Object, Boolean> {

    /** Returns whether another round follows. If its name is taken, a program has taken the stream over. */
    @Override
    public Boolean apply(Progress progress, Tally tally, Object due) {
        Series series = Series.inTask(stream);
        series.prune();
        if (progress.hasEnded()) {
            return false;
        }
        Round next = new Round(stream, life, number + 1, number, program.rules().ends() || progress.lag() > 0, program);
        return series.claim(
                next.number,
                RuntimeSession.of(series.session()).supports(ClusterFeature.STREAM_STATE_FILES)
                        ? Conversion.graph(
                                series,
                                next,
                                Unfinished.NOTHING,
                                LegacyPrograms.toPipeline(program).compile(false))
                        : LegacyGraph.of(series.session(), next, Unfinished.NOTHING));
    }
}
