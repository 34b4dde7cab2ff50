package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.formats.json.JsonText;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a growing table as JSON objects. An instance serves one range. */
final class RowsJson {

    record Row(long offset, byte[] json) {}

    private final TablePoll poll;
    private final boolean withInstants;

    /** The labels of the columns that hold instants, but arrive as local times. */
    private final List<String> instants;

    private boolean hasWarned;

    RowsJson(TablePoll poll, boolean withInstants) throws SQLException {
        this.poll = poll;
        this.withInstants = withInstants;
        this.instants =
                poll.dialect() == Dialect.MYSQL ? poll.ask("q.*", "1 = 0", 0, RowsJson::hiddenInstants) : List.of();
    }

    private static List<String> hiddenInstants(ResultSet rows) throws SQLException {
        List<String> labels = new ArrayList<>();
        for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
            if (Dialect.MYSQL.hidesInstants(rows.getMetaData(), column)) {
                labels.add(rows.getMetaData().getColumnLabel(column));
            }
        }
        return labels;
    }

    /** Returns the rows in a fixed order, also where offsets are equal. */
    List<Row> between(long from, long to) throws SQLException {
        StringBuilder what = new StringBuilder(poll.offsetColumns() + ", q.*");
        for (String label : instants) {
            what.append(", UNIX_TIMESTAMP(q.")
                    .append(Statements.quote(poll.connection(), label))
                    .append(')');
        }
        List<Row> all = poll.askBetween(what.toString(), from, to, Statements.eachRow(this::row));
        all.sort(Comparator.comparingLong(Row::offset).thenComparing(Row::json, Arrays::compare));
        return all;
    }

    private Row row(ResultSet row) throws SQLException {
        ResultSetMetaData columns = row.getMetaData();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        int column = poll.mayRepeatTimes() ? 3 : 2;
        for (; column <= columns.getColumnCount() - instants.size(); column++) {
            fields.put(columns.getColumnLabel(column), value(row, column));
        }
        for (String label : instants) {
            BigDecimal seconds = row.getBigDecimal(column++);
            if (withInstants) {
                fields.computeIfPresent(
                        label,
                        (same, local) -> Instant.EPOCH.plusNanos(
                                seconds.movePointRight(9).longValue()));
            } else if (fields.get(label) instanceof LocalDateTime time) {
                warnIfRepeated(label, time);
            }
        }
        return new Row(poll.offsetOf(row), JsonText.of(fields));
    }

    /** The value is not refused, because a released program may need only the local time. */
    private void warnIfRepeated(String label, LocalDateTime time) throws SQLException {
        if (!hasWarned && poll.zone().overlapAt(time).isPresent()) {
            hasWarned = true;
            WorkerNotes.current()
                    .warn(
                            poll.source(),
                            "the column " + label + " has local times that occur twice on " + time.toLocalDate()
                                    + ", when the clocks go back. To get the instants, read it with withInstants()",
                            System.currentTimeMillis());
        }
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
}
