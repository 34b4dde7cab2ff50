package io.akkord.stream.jdbc;

import io.akkord.database.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The time zone of a MariaDB or MySQL session. It asks the server for offsets, because the zone may have no name that Java knows.
 * An instance serves one transaction.
 */
final class SessionZone {

    private static final long DAY_SECONDS = 86_400;

    /** No zone changes its offset twice within this time and two more days. */
    private static final long PERIOD_SECONDS = 14 * DAY_SECONDS;

    private final Connection connection;
    private final Map<Long, Optional<ZoneOffset>> offsets = new HashMap<>();

    SessionZone(Connection connection) {
        this.connection = connection;
    }

    /**
     * Returns the change of the clocks that makes a local time occur twice. It bisects the period of that time, which takes two
     * queries if the clocks do not go back in it, and at most 23 otherwise.
     */
    Optional<ZoneOffsetTransition> overlapAt(LocalDateTime time) throws SQLException {
        long from = startOfPeriod(time);
        long to = from + PERIOD_SECONDS + 2 * DAY_SECONDS;
        ZoneOffset before = offsetAt(from).orElse(null);
        ZoneOffset after = offsetAt(to).orElse(null);
        if (before == null || after == null || before.getTotalSeconds() <= after.getTotalSeconds()) {
            return Optional.empty();
        }
        // The change lies after "from" and not after "to". It must lie between the two instants that the time could
        // name.
        while (to > time.toEpochSecond(before) && from < time.toEpochSecond(after)) {
            if (to - from == 1) {
                return Optional.of(ZoneOffsetTransition.of(LocalDateTime.ofEpochSecond(to, 0, before), before, after));
            }
            long middle = from + (to - from) / 2;
            if (offsetAt(middle).equals(Optional.of(before))) {
                from = middle;
            } else {
                to = middle;
            }
        }
        return Optional.empty();
    }

    /** Whether the zone differs from UTC within some days of a local time. */
    boolean differsFromUtc(LocalDateTime time) throws SQLException {
        long from = startOfPeriod(time);
        return !offsetAt(from).orElse(ZoneOffset.UTC).equals(ZoneOffset.UTC)
                || !offsetAt(from + PERIOD_SECONDS + 2 * DAY_SECONDS)
                        .orElse(ZoneOffset.UTC)
                        .equals(ZoneOffset.UTC);
    }

    private static long startOfPeriod(LocalDateTime time) {
        return Math.floorDiv(time.toEpochSecond(ZoneOffset.UTC), PERIOD_SECONDS) * PERIOD_SECONDS - DAY_SECONDS;
    }

    /** It is empty outside the range of a TIMESTAMP. */
    private Optional<ZoneOffset> offsetAt(long second) throws SQLException {
        if (second >= 0 && !offsets.containsKey(second)) {
            Optional<ZoneOffset> offset = Statements.query(
                    connection,
                    "SELECT TIMESTAMPDIFF(SECOND, '1970-01-01', FROM_UNIXTIME(?))",
                    0,
                    rows -> rows.next() && rows.getObject(1) != null
                            ? Optional.of(ZoneOffset.ofTotalSeconds((int) (rows.getLong(1) - second)))
                            : Optional.<ZoneOffset>empty(),
                    second);
            offsets.put(second, offset);
        }
        return offsets.getOrDefault(second, Optional.empty());
    }
}
