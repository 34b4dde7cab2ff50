package io.akkord.stream.jdbc;

import io.akkord.formats.json.JsonText;
import io.akkord.stream.value.StreamException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the queries of one poll of a growing table, all in one transaction. */
record TablePoll(GrowingRows source, Connection connection, OffsetType scale) {

    record Row(long offset, byte[] json) {}

    private interface Reader<T> {
        T read(ResultSet rows) throws SQLException;
    }

    static OffsetType scaleOf(GrowingRows source, Connection connection) throws SQLException {
        return new TablePoll(source, connection, OffsetType.NUMBER).ask("#", "1 = 0", 0, rows -> {
            String type = rows.getMetaData().getColumnTypeName(1);
            return OffsetType.of(rows.getMetaData(), 1)
                    .orElseThrow(() -> new StreamException("the column " + source.column() + " is of " + type
                            + "; take one of whole numbers or timestamps"));
        });
    }

    void requireValues() throws SQLException {
        if (ask("#", "# IS NULL", 1, ResultSet::next)) {
            throw new StreamException("a row has no " + source.column()
                    + ", and would never be read; give it one, or leave it out in the query");
        }
    }

    /** The offset behind all rows. */
    long end() throws SQLException {
        return ask(
                "max(#)",
                "1 = 1",
                0,
                rows -> rows.next() && rows.getObject(1) != null ? scale.offset(rows, 1) + 1 : scale.lowest());
    }

    /** Behind the rows that have settled, and behind those whose numbers follow without a gap, as nothing can come between them. */
    long endOfBatch(long from, long settled) throws SQLException {
        return ask(
                "#",
                "# >= ? ORDER BY #",
                source.batchRows(),
                rows -> {
                    long to = from;
                    int count = 0;
                    while (rows.next()) {
                        long offset = scale.offset(rows, 1);
                        if (offset >= settled && (scale != OffsetType.NUMBER || offset > Math.max(to, settled))) {
                            break;
                        }
                        to = offset + 1;
                        count++;
                    }
                    return count == source.batchRows() ? to : Math.max(to, settled);
                },
                from);
    }

    long count(long from, long to) throws SQLException {
        return ask("count(*)", "# >= ? AND # < ?", 0, rows -> rows.next() ? rows.getLong(1) : 0, from, to);
    }

    /** In one order, also where offsets are equal. */
    List<Row> rows(long from, long to) throws SQLException {
        return ask(
                "#, q.*",
                "# >= ? AND # < ?",
                0,
                rows -> {
                    List<Row> all = new ArrayList<>();
                    ResultSetMetaData columns = rows.getMetaData();
                    while (rows.next()) {
                        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                        for (int column = 2; column <= columns.getColumnCount(); column++) {
                            fields.put(columns.getColumnLabel(column), value(rows, column));
                        }
                        all.add(new Row(scale.offset(rows, 1), JsonText.of(fields)));
                    }
                    all.sort(Comparator.comparingLong(Row::offset).thenComparing(Row::json, Arrays::compare));
                    return all;
                },
                from,
                to);
    }

    /** What JSON has no form for is text. */
    private static @Nullable Object value(ResultSet row, int column) throws SQLException {
        Object value = row.getObject(column);
        if (value == null || value instanceof Number || value instanceof Boolean || value instanceof byte[]) {
            return value;
        }
        return switch (OffsetType.of(row.getMetaData(), column).orElse(OffsetType.NUMBER)) {
            case TIMESTAMP -> row.getObject(column, LocalDateTime.class);
            case INSTANT -> row.getObject(column, OffsetDateTime.class).toInstant();
            case NUMBER -> row.getString(column);
        };
    }

    /**
     * @param what and where have {@code #} for the growing column
     * @param most rows; 0 for all
     */
    private <T> T ask(String what, String where, int most, Reader<T> reader, long... offsets) throws SQLException {
        String column = "q." + source.column();
        try (PreparedStatement statement = connection.prepareStatement("SELECT " + what.replace("#", column) + " FROM ("
                + source.query() + "\n) q WHERE " + where.replace("#", column))) {
            statement.setMaxRows(most);
            for (int i = 0; i < offsets.length; i++) {
                statement.setObject(i + 1, scale.value(offsets[i]));
            }
            try (ResultSet rows = statement.executeQuery()) {
                return reader.read(rows);
            }
        }
    }
}
