package io.akkord.stream.jdbc;

import io.akkord.stream.jdbc.RowsMemo.Counted;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;

/**
 * How many rows a stream has read in each part of a table. A part that later has more rows, or as many with another checksum, holds
 * rows that were missed.
 *
 * <p>Parts are merged so that their size grows with their age, and the time between two counts of a part grows with its size. Thus the
 * memo has a fixed size, recent rows are checked soon, and a purge of old rows cannot make up for a recent row that was missed.
 *
 * @param parts adjoin each other and end at the position of the stream
 * @param gaps are the latest ranges of numbers without rows, in which no deletion can hide a new row
 */
record ReadCounts(List<Counted> parts, List<Counted> gaps) {

    static final long PERIOD_MILLIS = 15_000;

    private static final int MAX_PARTS = 16;
    private static final int MAX_GAPS = 8;
    private static final long ROWS_PER_PERIOD = 100_000;
    private static final long MAX_PERIODS = 4096;
    private static final long ROWS_PER_QUERY = 10_000_000;

    /** Takes the rows that now exist below an offset as read. */
    static ReadCounts below(TablePoll poll, long to) throws SQLException {
        long from = Math.min(poll.first().orElse(to), to);
        List<Counted> parts = new ArrayList<>(List.of(new Counted(poll.scale().lowest(), from, 0)));
        while (from < to) {
            long next = parts.size() < MAX_PARTS / 2 ? to - (to - from) / 2 : to;
            parts.add(RowsChecksum.count(poll, from, next));
            from = next;
        }
        return new ReadCounts(parts, List.of());
    }

    /** Adds a batch, whose rows have these offsets. Further rows may share the last offset. */
    ReadCounts and(Counted batch, List<Long> offsets, TablePoll poll) throws SQLException {
        List<Counted> moreParts = new ArrayList<>(parts);
        Deque<Counted> moreGaps = new ArrayDeque<>(gaps);
        long from = batch.from();
        int counted = 0;
        for (int i = 0; i < offsets.size(); i++) {
            long expected = i == 0 ? batch.from() : offsets.get(i - 1) + 1;
            long offset = offsets.get(i);
            if (poll.scale() == OffsetType.NUMBER && offset > expected) {
                moreGaps.add(new Counted(expected, offset, 0));
            }
            if (offset >= expected && offset > from && (i == 0 || i - counted >= offsets.size() - i)) {
                moreParts.add(withChecksum(poll, new Counted(from, offset, i - counted)));
                from = offset;
                counted = i;
            }
        }
        moreParts.add(withChecksum(poll, new Counted(from, batch.to(), batch.rows() - counted)));
        moreParts.removeIf(part -> part.from() == part.to());
        while (moreParts.size() > MAX_PARTS) {
            mergeSmallestForTheirAge(moreParts);
        }
        return new ReadCounts(
                moreParts,
                moreGaps.stream().skip(Math.max(0, moreGaps.size() - MAX_GAPS)).toList());
    }

    /** If the rows have changed since they were planned, the reader of the batch reports that. */
    private static Counted withChecksum(TablePoll poll, Counted planned) throws SQLException {
        Counted present = planned.rows() > 0 ? RowsChecksum.count(poll, planned.from(), planned.to()) : planned;
        return present.rows() == planned.rows() ? present : planned;
    }

    /** The first part, which lies before all rows, stays as it is. */
    private static void mergeSmallestForTheirAge(List<Counted> parts) {
        int best = 0;
        double least = Double.MAX_VALUE;
        double newerRows = 1;
        for (int i = parts.size() - 2; i > 0; i--) {
            double share = (parts.get(i).rows() + parts.get(i + 1).rows()) / newerRows;
            if (share <= least) {
                least = share;
                best = i;
            }
            newerRows += (double) parts.get(i + 1).rows();
        }
        parts.set(best, parts.get(best).and(parts.remove(best + 1)));
    }

    /** The latest parts together, as far as they are cheap to count. */
    Counted recent() {
        Counted recent = parts.getLast();
        for (int i = parts.size() - 2; i >= 0 && recent.rows() + parts.get(i).rows() <= ROWS_PER_PERIOD; i--) {
            recent = parts.get(i).and(recent);
        }
        return recent;
    }

    /** Whether a period of a part with so many rows has ended between two times. */
    static boolean isDue(long rows, long sinceMillis, long millis) {
        long period = PERIOD_MILLIS * Math.min(MAX_PERIODS, Long.highestOneBit(2 * (rows / ROWS_PER_PERIOD) + 1));
        return Math.floorDiv(sinceMillis, period) != Math.floorDiv(millis, period);
    }

    /** Counts some parts again, and adds the rows that they have gained to a list. */
    ReadCounts recount(TablePoll poll, Predicate<Counted> which, List<Counted> missed) throws SQLException {
        List<Counted> counted = recount(poll, parts, which, missed);
        return new ReadCounts(counted, missed.isEmpty() ? recount(poll, gaps, which, missed) : gaps);
    }

    private static List<Counted> recount(
            TablePoll poll, List<Counted> ranges, Predicate<Counted> which, List<Counted> missed) throws SQLException {
        List<Counted> counted = new ArrayList<>();
        for (Counted range : ranges) {
            Counted present = which.test(range) ? count(poll, range) : range;
            if (present.gainedSince(range) > 0) {
                missed.add(new Counted(range.from(), range.to(), present.gainedSince(range)));
            }
            counted.add(present);
        }
        return counted;
    }

    /** A single query for a huge part could exceed a timeout. */
    private static Counted count(TablePoll poll, Counted range) throws SQLException {
        Counted done = Counted.noneAt(range.from());
        for (long left = range.rows() / ROWS_PER_QUERY + 1; left > 0; left--) {
            long to = done.to() + Long.divideUnsigned(range.to() - done.to(), left);
            done = done.and(RowsChecksum.count(poll, done.to(), to));
        }
        return done;
    }
}
