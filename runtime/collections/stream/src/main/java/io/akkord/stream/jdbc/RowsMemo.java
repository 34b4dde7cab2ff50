package io.akkord.stream.jdbc;

import io.akkord.formats.json.JsonText;
import io.akkord.stream.connect.Range;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * What one look at a growing table leaves for its reader and for the next look.
 *
 * @param planned the range that it has given
 */
record RowsMemo(OffsetType scale, Counted planned, Horizon horizon, Audit audit) {

    /** So many rows are from one offset up to another. */
    record Counted(long from, long to, long rows) {

        static Counted noneAt(long offset) {
            return new Counted(offset, offset, 0);
        }

        Counted and(Counted next) {
            return new Counted(from, next.to, rows + next.rows);
        }
    }

    /**
     * Transactions commit in another order than they take their values.
     *
     * @param settled no further row is expected before this offset
     * @param seen nor before this one, once it has been known for long enough
     */
    record Horizon(long settled, long seen, long seenMillis) {

        Horizon at(long millis, long settlingMillis, long end) {
            if (settlingMillis == 0) {
                return new Horizon(Math.max(settled, end), Math.max(seen, end), seenMillis);
            }
            if (seen > settled && millis - seenMillis < settlingMillis) {
                return this;
            }
            return end > seen ? new Horizon(seen, end, millis) : new Horizon(seen, seen, seenMillis);
        }
    }

    /** What was read in the last two periods, to be counted again when the newer one is over. */
    record Audit(Counted older, Counted newer, long sinceMillis) {

        static final long PERIOD_MILLIS = 60_000;

        static Audit from(long offset, long millis) {
            return new Audit(Counted.noneAt(offset), Counted.noneAt(offset), millis);
        }

        boolean isDue(long millis) {
            return millis - sinceMillis >= PERIOD_MILLIS;
        }

        Counted both() {
            return older.and(newer);
        }

        Audit nextPeriod(long millis) {
            return new Audit(newer, Counted.noneAt(newer.to()), millis);
        }

        Audit and(Counted read) {
            return new Audit(older, newer.and(read), sinceMillis);
        }
    }

    static RowsMemo of(Range range) throws IOException {
        return JsonText.parse(RowsMemo.class, range.memo().getBytes(StandardCharsets.UTF_8));
    }

    String text() {
        return new String(JsonText.of(this), StandardCharsets.UTF_8);
    }
}
