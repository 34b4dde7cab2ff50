package io.akkord.stream.jdbc;

import io.akkord.formats.json.JsonText;
import io.akkord.stream.value.StreamException;
import io.akkord.table.internal.jdbc.Dialect;
import io.akkord.table.internal.jdbc.Statements;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** Runs the queries on a growing table. Each sees what was committed when it began. */
record TablePoll(GrowingRows source, Connection connection, OffsetType scale) {

    record Row(long offset, byte[] json) {}

    private static final String BETWEEN = "# >= ? AND # < ?";

    static OffsetType scaleOf(GrowingRows source, Connection connection) throws SQLException {
        return new TablePoll(source, connection, OffsetType.NUMBER).ask("#", "1 = 0", 0, rows -> {
            String type = rows.getMetaData().getColumnTypeName(1);
            return OffsetType.of(rows.getMetaData(), 1)
                    .orElseThrow(() -> new StreamException("the column " + source.column() + " has the type " + type
                            + "; use an integer or timestamp column"));
        });
    }

    void requireValues() throws SQLException {
        if (ask("#", "# IS NULL", 1, ResultSet::next)) {
            throw new StreamException("a row has no " + source.column()
                    + ", and would never be read; give it one, or leave it out in the query");
        }
    }

    /** The offset after all rows, or the lowest offset if there are none. */
    long end() throws SQLException {
        return offset("max(#)", "1 = 1").orElse(scale.lowest() - 1) + 1;
    }

    /** The offset after the rows below a limit, or the lowest offset if there are none. */
    long endBelow(long limit) throws SQLException {
        return offset("max(#)", "# < ?", limit).orElse(scale.lowest() - 1) + 1;
    }

    OptionalLong first() throws SQLException {
        return offset("min(#)", "1 = 1");
    }

    /** The offsets of as many rows as a batch may have, in ascending order. */
    List<Long> offsets(long from, long to) throws SQLException {
        // Without a limit in the query, PostgreSQL may sort the whole backlog for each batch.
        String limit = Dialect.of(connection) == Dialect.POSTGRESQL ? " LIMIT " + source.batchRows() : "";
        return from >= to
                ? List.of()
                : ask(
                        "#",
                        BETWEEN + " ORDER BY #" + limit,
                        source.batchRows(),
                        Statements.eachRow(row -> scale.offset(row, 1)),
                        from,
                        to);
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
        return from >= to ? 0 : ask("count(*)", BETWEEN, 0, rows -> rows.next() ? rows.getLong(1) : 0, from, to);
    }

    /** Returns the rows in a fixed order, also where offsets are equal. */
    List<Row> rows(long from, long to, boolean withInstants) throws SQLException {
        List<String> instants = withInstants ? ask("q.*", "1 = 0", 0, this::hiddenInstants) : List.of();
        StringBuilder what = new StringBuilder("#, q.*");
        for (String label : instants) {
            what.append(", UNIX_TIMESTAMP(q.")
                    .append(Statements.quote(connection, label))
                    .append(')');
        }
        List<Row> all = ask(what.toString(), BETWEEN, 0, Statements.eachRow(row -> row(row, instants)), from, to);
        all.sort(Comparator.comparingLong(Row::offset).thenComparing(Row::json, Arrays::compare));
        return all;
    }

    private List<String> hiddenInstants(ResultSet rows) throws SQLException {
        List<String> labels = new ArrayList<>();
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            if (Dialect.of(connection).hidesInstants(rows.getMetaData(), column)) {
                labels.add(rows.getMetaData().getColumnLabel(column));
            }
        }
        return labels;
    }

    private Row row(ResultSet row, List<String> instants) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        int column = 2;
        for (; column <= columns.getColumnCount() - instants.size(); column++) {
            fields.put(columns.getColumnLabel(column), value(row, column));
        }
        for (String label : instants) {
            BigDecimal seconds = row.getBigDecimal(column++);
            fields.computeIfPresent(
                    label,
                    (same, local) ->
                            Instant.EPOCH.plusNanos(seconds.movePointRight(9).longValue()));
        }
        return new Row(scale.offset(row, 1), JsonText.of(fields));
    }

    /** What JSON has no form for is text. */
    static @Nullable Object value(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        if (value == null || value instanceof Number || value instanceof Boolean || value instanceof byte[]) {
            return value;
        }
        return switch (OffsetType.of(row.getMetaData(), column).orElse(OffsetType.NUMBER)) {
            case TIMESTAMP -> OffsetType.localTime(row, column);
            case INSTANT -> row.getObject(column, OffsetDateTime.class).toInstant();
            case NUMBER -> row.getString(column);
        };
    }

    private OptionalLong offset(String what, String where, long... offsets) throws SQLException {
        Statements.Reader<OptionalLong> reader = rows -> rows.next() && rows.getObject(1) != null
                ? OptionalLong.of(scale.offset(rows, 1))
                : OptionalLong.empty();
        return ask(what, where, 0, reader, offsets);
    }

    /** In {@code what} and {@code where}, {@code #} stands for the growing column. */
    <T> T ask(String what, String where, int maxRows, Statements.Reader<T> reader, long... offsets)
            throws SQLException {
        String column = "q." + source.column();
        String sql = "SELECT " + what.replaceFirst("#", Matcher.quoteReplacement(column)) + " FROM (" + source.query()
                + "\n) q WHERE " + where.replace("#", column);
        return Statements.query(
                connection,
                sql,
                maxRows,
                reader,
                Arrays.stream(offsets).mapToObj(scale::value).toArray());
    }
}
