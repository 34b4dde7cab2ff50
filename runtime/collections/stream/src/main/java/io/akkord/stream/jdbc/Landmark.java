package io.akkord.stream.jdbc;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A row by which a stream recognises its table. A timestamp identifies a row well enough, but a number is used again after a sequence
 * was reset.
 *
 * @param hashes has a hash for each of the first columns of a numbered row, so that columns may be added or dropped
 */
record Landmark(long offset, Map<String, Integer> hashes) {

    private static final int MAX_COLUMNS = 16;

    /** A query with such a function may give other values for the same row each time. */
    private static final Pattern VOLATILE = Pattern.compile(
            "(?i)\\b(now|age|rand|random|\\w*uuid\\w*|\\w+_timestamp|(sys|get|cur)\\w*date\\w*)\\s*\\(|\\b(current_|local)(date|time)");

    /** Returns the first and the last row below an offset, or nothing if there is no such row. */
    static List<Landmark> below(TablePoll poll, long to) throws SQLException {
        long first = poll.first().orElse(to);
        return first >= to
                ? List.of()
                : Stream.of(at(poll, first), at(poll, poll.endBelow(to) - 1))
                        .flatMap(Optional::stream)
                        .toList();
    }

    private static Optional<Landmark> at(TablePoll poll, long offset) throws SQLException {
        if (poll.scale() != OffsetType.NUMBER
                || VOLATILE.matcher(poll.source().query()).find()) {
            return Optional.of(new Landmark(offset, Map.of()));
        }
        Map<String, Integer> hashes = poll.ask("q.*", "# = ?", 0, Landmark::hashes, offset);
        return hashes.isEmpty() ? Optional.empty() : Optional.of(new Landmark(offset, hashes));
    }

    private static Map<String, Integer> hashes(ResultSet rows) throws SQLException {
        Map<String, Integer> hashes = new TreeMap<>();
        ResultSetMetaData columns = rows.getMetaData();
        while (rows.next()) {
            for (int column = 1; column <= Math.min(MAX_COLUMNS, columns.getColumnCount()); column++) {
                // The text of other types can change when the driver switches to its binary protocol.
                Object raw = rows.getObject(column);
                Object value = raw instanceof Number
                                || raw instanceof String
                                || raw instanceof UUID
                                || raw instanceof Timestamp
                        ? RowsJson.value(rows, column)
                        : "";
                hashes.merge(
                        columns.getColumnLabel(column), String.valueOf(value).hashCode(), Integer::sum);
            }
        }
        return hashes;
    }

    boolean isIntact(TablePoll poll) throws SQLException {
        if (hashes.isEmpty()) {
            return poll.endBelow(offset + 1) == offset + 1;
        }
        Map<String, Integer> now = poll.ask("q.*", "# = ?", 0, Landmark::hashes, offset);
        return !now.isEmpty()
                && hashes.entrySet().stream()
                        .allMatch(hash -> hash.getValue().equals(now.getOrDefault(hash.getKey(), hash.getValue())));
    }
}
