package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.stream.value.StreamException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the queries on a growing table. Each sees what was committed when it began. An instance serves one transaction. */
final class TablePoll {

    /** A condition in which {@code #} stands for the growing column. */
    private record Where(String sql, List<Object> values) {
        static final Where ALL = new Where("1 = 1", List.of());

        Where and(String more, Object... moreValues) {
            return new Where(
                    sql + " AND " + more,
                    Stream.concat(values.stream(), Stream.of(moreValues)).toList());
        }
    }

    private final GrowingRows source;
    private final Connection connection;
    private final OffsetType scale;
    private final Dialect dialect;
    private final SessionZone zone;
    private @Nullable Boolean holdsInstants;

    TablePoll(GrowingRows source, Connection connection, OffsetType scale) throws SQLException {
        this.source = source;
        this.connection = connection;
        this.scale = scale;
        this.dialect = Dialect.of(connection);
        this.zone = new SessionZone(connection);
    }

    static OffsetType scaleOf(GrowingRows source, Connection connection) throws SQLException {
        TablePoll poll = new TablePoll(source, connection, OffsetType.NUMBER);
        return poll.ask(poll.column(), "1 = 0", 0, rows -> {
            String type = rows.getMetaData().getColumnTypeName(1);
            return OffsetType.of(rows.getMetaData(), 1)
                    .orElseThrow(() -> new StreamException("the column " + source.column() + " has the type " + type
                            + "; use an integer or timestamp column"));
        });
    }

    GrowingRows source() {
        return source;
    }

    Connection connection() {
        return connection;
    }

    OffsetType scale() {
        return scale;
    }

    Dialect dialect() {
        return dialect;
    }

    SessionZone zone() {
        return zone;
    }

    /** The growing column as a query names it. */
    String column() {
        return "q." + source.column();
    }

    void requireValues() throws SQLException {
        if (ask(column(), "# IS NULL", 1, ResultSet::next)) {
            throw new StreamException("a row has no " + source.column()
                    + ", and would never be read; give it one, or leave it out in the query");
        }
    }

    /** The offset after all rows, or the lowest offset if there are none. */
    long end() throws SQLException {
        return extreme(true, Where.ALL).orElse(scale.lowest() - 1) + 1;
    }

    /** The offset after the rows below a limit, or the lowest offset if there are none. */
    long endBelow(long limit) throws SQLException {
        return extreme(true, below(Where.ALL, limit)).orElse(scale.lowest() - 1) + 1;
    }

    OptionalLong first() throws SQLException {
        return extreme(false, Where.ALL);
    }

    /** The offsets of as many rows as a batch may have, in ascending order. */
    List<Long> offsets(long from, long to) throws SQLException {
        if (from >= to) {
            return List.of();
        }
        // Without a limit in the query, PostgreSQL may sort the whole backlog for each batch.
        String limit = dialect == Dialect.POSTGRESQL ? " LIMIT " + source.batchRows() : "";
        Where range = between(from, to);
        return ask(
                offsetColumns(),
                range.sql() + " ORDER BY #" + limit,
                source.batchRows(),
                Statements.eachRow(this::offsetOf),
                range.values().toArray());
    }

    /** Includes the rows of open transactions. */
    List<Long> uncommittedOffsets(long from, long to) throws SQLException {
        connection.commit();
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
        List<Long> offsets = offsets(from, to);
        // After a failure, the connection is not used again.
        connection.commit();
        connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
        return offsets;
    }

    long count(long from, long to) throws SQLException {
        return from >= to ? 0 : askBetween("count(*)", from, to, rows -> rows.next() ? rows.getLong(1) : 0);
    }

    /** Whether the growing column may have a {@link RepeatedHour}. */
    boolean mayRepeatTimes() {
        return dialect == Dialect.MYSQL && scale == OffsetType.TIMESTAMP;
    }

    /** What a query must select first for {@link #offsetOf}. */
    String offsetColumns() {
        return mayRepeatTimes() ? column() + ", UNIX_TIMESTAMP(" + column() + ")" : column();
    }

    long offsetOf(ResultSet row) throws SQLException {
        long local = scale.offset(row, 1);
        Optional<RepeatedHour> hour = repeatedHour(local);
        return hour.isPresent() ? hour.get().offset(row.getBigDecimal(2)) : local;
    }

    /** A {@code DATETIME} has no instants that could tell the two passes apart. */
    private Optional<RepeatedHour> repeatedHour(long offset) throws SQLException {
        Optional<ZoneOffsetTransition> change =
                mayRepeatTimes() ? zone.overlapAt((LocalDateTime) scale.value(offset)) : Optional.empty();
        return change.isPresent() && holdsInstants() ? change.map(RepeatedHour::new) : Optional.empty();
    }

    private boolean holdsInstants() throws SQLException {
        if (holdsInstants == null) {
            holdsInstants = ask(column(), "1 = 0", 0, rows -> dialect.hidesInstants(rows.getMetaData(), 1));
        }
        return holdsInstants;
    }

    private Where between(long from, long to) throws SQLException {
        RepeatedHour hour = repeatedHour(from).orElse(null);
        return below(
                hour == null
                        ? Where.ALL.and("# >= ?", scale.value(from))
                        : Where.ALL.and("# > ? AND UNIX_TIMESTAMP(#) >= ?", hour.before(), hour.seconds(from)),
                to);
    }

    private Where below(Where where, long to) throws SQLException {
        RepeatedHour hour = repeatedHour(to).orElse(null);
        return hour == null
                ? where.and("# < ?", scale.value(to))
                : where.and("# < ? AND UNIX_TIMESTAMP(#) < ?", hour.after(), hour.seconds(to));
    }

    /** Returns the highest or the lowest offset of some rows. */
    private OptionalLong extreme(boolean isHighest, Where where) throws SQLException {
        String function = isHighest ? "max" : "min";
        OptionalLong found = ask(
                function + "(" + column() + ")",
                where,
                rows -> hasValue(rows) ? OptionalLong.of(scale.offset(rows, 1)) : OptionalLong.empty());
        RepeatedHour hour = found.isPresent() ? repeatedHour(found.getAsLong()).orElse(null) : null;
        if (hour == null) {
            return found;
        }
        return ask(
                function + "(UNIX_TIMESTAMP(" + column() + "))",
                where.and("# > ? AND # < ?", hour.before(), hour.after()),
                rows -> hasValue(rows) ? OptionalLong.of(hour.offset(rows.getBigDecimal(1))) : found);
    }

    private static boolean hasValue(ResultSet rows) throws SQLException {
        return rows.next() && rows.getObject(1) != null;
    }

    <T> T askBetween(String what, long from, long to, Statements.Reader<T> reader) throws SQLException {
        return ask(what, between(from, to), reader);
    }

    private <T> T ask(String what, Where where, Statements.Reader<T> reader) throws SQLException {
        return ask(what, where.sql(), 0, reader, where.values().toArray());
    }

    /** In {@code where}, {@code #} stands for the growing column. */
    <T> T ask(String what, String where, int maxRows, Statements.Reader<T> reader, Object... values)
            throws SQLException {
        String sql = "SELECT " + what + " FROM (" + source.query() + "\n) q WHERE " + where.replace("#", column());
        return Statements.query(connection, sql, maxRows, reader, values);
    }
}
