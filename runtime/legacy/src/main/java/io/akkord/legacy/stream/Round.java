package io.akkord.legacy.stream;

import io.akkord.api.Operation3;
import io.akkord.stream.internal.round.Series;

/**
 * One graph of a stream of release 0.2. As an operation it is that graph's last task, which submits a round that
 * converts the stream.
 *
 * @param base the round whose outputs it begins with, or 0
 * @param hurries whether its batches followed each other without a pause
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
        Round next = new Round(stream, life, number + 1, number, true, program);
        return series.claim(
                next.number,
                Conversion.graph(
                        series,
                        next,
                        Unfinished.NOTHING,
                        LegacyPrograms.toPipeline(program).compile(false)));
    }
}
