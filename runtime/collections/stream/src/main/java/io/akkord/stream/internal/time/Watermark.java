package io.akkord.stream.internal.time;

import java.time.Instant;
import java.util.Optional;

/**
 * Says that nothing can arrive any more that comes before the known records of this time and {@linkplain Position rank}.
 *
 * @param isIdle whether no split is expected to bring records soon
 * @param latest the highest event time that has been read
 * @param isSilent whether it is idle because all splits have timed out, and not because the stream stops
 */
public record Watermark(long time, int rank, boolean isIdle, long latest, boolean isSilent) {

    /** Stands for a time that is not known yet. Durations can be subtracted from it without an overflow. */
    public static final long NO_TIME = Long.MIN_VALUE / 2;

    /** The time of a stream whose input has ended. */
    public static final long END = Long.MAX_VALUE;

    public static final Watermark NONE = before(NO_TIME);

    public Watermark(long time, int rank, boolean isIdle, long latest) {
        this(time, rank, isIdle, latest, false);
    }

    /** The watermark that has passed all earlier times, and nothing of this one. */
    public static Watermark before(long time) {
        return new Watermark(time, -1, false, NO_TIME);
    }

    public boolean passes(Position position) {
        return reaches(position.time(), position.rank());
    }

    private boolean reaches(long otherTime, int otherRank) {
        return time > otherTime || (time == otherTime && rank >= otherRank);
    }

    public boolean isEnd() {
        return time == END;
    }

    public Watermark min(Watermark other) {
        return merged(reaches(other.time, other.rank) ? other : this, other);
    }

    /** Raises only the time and the rank. */
    public Watermark atLeast(Watermark floor) {
        return reaches(floor.time, floor.rank) ? this : new Watermark(floor.time, floor.rank, isIdle, latest, isSilent);
    }

    private Watermark merged(Watermark chosen, Watermark other) {
        return new Watermark(
                chosen.time,
                chosen.rank,
                isIdle && other.isIdle,
                Math.max(latest, other.latest),
                isSilent && other.isSilent);
    }

    public Optional<Instant> instant() {
        return time <= NO_TIME ? Optional.empty() : Optional.of(isEnd() ? Instant.MAX : Instant.ofEpochMilli(time));
    }
}
