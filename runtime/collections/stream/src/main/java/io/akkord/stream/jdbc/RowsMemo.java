package io.akkord.stream.jdbc;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.akkord.formats.json.JsonText;
import io.akkord.stream.connect.Range;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * What a survey of a growing table leaves for its reader and for the next survey.
 *
 * @param planned is the range that the survey has returned
 */
record RowsMemo(OffsetType scale, Counted planned, Horizon horizon, Audit audit, Optional<Checks> checks) {

    /**
     * So many rows are from one offset up to another.
     *
     * @param sum is their {@link RowsChecksum}. It is empty without rows, and if it is unknown
     */
    record Counted(
            long from,
            long to,
            long rows,
            @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Integer> sum) {

        Counted(long from, long to, long rows) {
            this(from, to, rows, Optional.empty());
        }

        static Counted noneAt(long offset) {
            return new Counted(offset, offset, 0);
        }

        Counted and(Counted next) {
            Optional<Integer> both = rows == 0
                    ? next.sum
                    : next.rows == 0 ? sum : sum.flatMap(own -> next.sum.map(other -> RowsChecksum.plus(own, other)));
            return new Counted(from, next.to, rows + next.rows, both);
        }

        /** How many of these rows are certain to be new since an earlier count of the same range. */
        long gainedSince(Counted earlier) {
            boolean hasOtherRows =
                    rows == earlier.rows && sum.isPresent() && earlier.sum.isPresent() && !sum.equals(earlier.sum);
            return hasOtherRows ? 1 : Math.max(0, rows - earlier.rows);
        }
    }

    /**
     * Transactions commit in another order than they take their values.
     *
     * @param settled no further row is expected before this offset
     * @param seen nor before this one, once it has been known for long enough and the awaited transactions have ended
     * @param awaited were open when it was seen
     */
    record Horizon(long settled, long seen, long seenMillis, Optional<List<String>> awaited) {

        static Horizon at(long offset) {
            return new Horizon(offset, offset, 0, Optional.empty());
        }
    }

    /**
     * When the memo was made.
     *
     * @param older with the newer ones, the rows that were read last. Only a stored memo without checks has them
     */
    @JsonInclude(JsonInclude.Include.NON_ABSENT)
    record Audit(Optional<Counted> older, Optional<Counted> newer, long sinceMillis) {

        static Audit since(long millis) {
            return new Audit(Optional.empty(), Optional.empty(), millis);
        }

        List<Counted> latest(long offset) {
            return List.of(older.orElse(Counted.noneAt(offset)), newer.orElse(Counted.noneAt(offset)));
        }
    }

    /** @param wasFinal whether the survey that made the memo was final */
    record Checks(ReadCounts counts, List<Landmark> landmarks, boolean wasFinal) {}

    static RowsMemo of(Range range) throws IOException {
        return JsonText.parse(RowsMemo.class, range.memo().getBytes(StandardCharsets.UTF_8));
    }

    String text() {
        return new String(JsonText.of(this), StandardCharsets.UTF_8);
    }
}
