package io.akkord.table.internal.source.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.schema.Column;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Cuts a query into equal ranges of a column. The outer ones are open and the first has the nulls, so every row is in just one. */
public record Split(String column, int partitions) {
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    /** A query for each partition, by the least and the greatest value that there are now. */
    List<String> queries(Connection connection, String query, List<Column> columns) throws SQLException {
        Column by = columns.stream()
                .filter(candidate -> candidate.name().equalsIgnoreCase(column)
                        && candidate.type().matches("INTEGER|BIGINT|DOUBLE|DATE|(DECIMAL|TIMESTAMP).*"))
                .findFirst()
                .orElseThrow(() -> GivenOptions.wrong(
                        "split_by", column, "a column of numbers, dates or timestamps among " + columns));
        String name = Statements.quote(connection, by.name());
        String from = " FROM (" + query + "\n) q";
        // Infinite times belong to the outer ranges.
        String finite =
                isTime(by) && Dialect.of(connection) == Dialect.POSTGRESQL ? " WHERE isfinite(" + name + ")" : "";
        try (Statement statement = connection.createStatement();
                ResultSet ends =
                        statement.executeQuery("SELECT min(" + name + "), max(" + name + ")" + from + finite)) {
            ends.next();
            BigDecimal min = position(ends, 1, by);
            BigDecimal span = position(ends, 2, by).subtract(min);
            IntFunction<String> start = i -> literal(
                    min.add(span.multiply(BigDecimal.valueOf(i))
                            .divide(BigDecimal.valueOf(partitions), RoundingMode.CEILING)),
                    by);
            return IntStream.range(0, partitions)
                    .mapToObj(i -> "SELECT *" + from + " WHERE " + condition(name, i, start))
                    .toList();
        }
    }

    private String condition(String name, int partition, IntFunction<String> start) {
        String below = name + " < " + start.apply(partition + 1);
        return partition == 0
                ? below + " OR " + name + " IS NULL"
                : name + " >= " + start.apply(partition) + (partition + 1 < partitions ? " AND " + below : "");
    }

    /** A number itself, a time in seconds. */
    private static BigDecimal position(ResultSet row, int index, Column by) throws SQLException {
        if (row.getObject(index) == null) {
            return BigDecimal.ZERO;
        }
        return isTime(by)
                ? BigDecimal.valueOf(row.getTimestamp(index).toInstant().getEpochSecond())
                : row.getBigDecimal(index);
    }

    /** An instant has its offset, as the sessions of two workers may be in different zones. */
    private static String literal(BigDecimal position, Column by) {
        if (!isTime(by)) {
            return position.toPlainString();
        }
        String time = SECONDS.format(LocalDateTime.ofEpochSecond(position.longValue(), 0, ZoneOffset.UTC));
        return by.type().endsWith("ZONE") ? "TIMESTAMP WITH TIME ZONE '" + time + "+00:00'" : "{ts '" + time + "'}";
    }

    private static boolean isTime(Column by) {
        return by.type().equals("DATE") || by.type().startsWith("TIMESTAMP");
    }
}
