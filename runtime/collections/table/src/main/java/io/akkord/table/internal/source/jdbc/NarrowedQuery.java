package io.akkord.table.internal.source.jdbc;

import io.akkord.database.Dialect;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.scan.Filter;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.schema.Column;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Adds a choice of columns and a filter to a user's query. A database must never drop a row that the engine would keep, so only
 * comparisons that mean the same in both are sent. Text is compared only for equality, where a collation can only add rows.
 *
 * <p>Constants are literals, because a prepared statement would take a {@code ?} operator in the user's query for a parameter.
 */
final class NarrowedQuery {
    private static final String TRUE = "1 = 1";
    private static final int MOST_ALTERNATIVES = 1_000;
    private static final Pattern ORDERED = Pattern.compile("(?i)\\border\\b");
    private static final Pattern EXACT = Pattern.compile(
            "((tiny|small|medium|big)?(int|serial)[248]?|integer|numeric|decimal|number)( unsigned| identity)?");
    private static final Pattern TEXT = Pattern.compile("n?varchar2?|character varying");

    /** Characters that need no escape and no conversion in any dialect, apart from doubling a quote. */
    private static final Pattern PORTABLE_TEXT = Pattern.compile("[ -~&&[^\\\\]]{1,2000}");

    private static final DateTimeFormatter MICROSECONDS = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd HH:mm:ss.SSSSSS", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** Drivers change calendars before this, and few databases go beyond that. */
    private static final Instant EARLIEST = Instant.parse("1900-01-01T00:00:00Z");

    private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

    private final Dialect dialect;
    private final String quote;
    private final List<Column> columns;

    /** The database's own names of the types, for the columns that can be named in a query. */
    private final Map<Column, String> types = new HashMap<>();

    NarrowedQuery(Connection connection, ResultSetMetaData result, List<Column> columns) throws SQLException {
        this.dialect = Dialect.of(connection);
        this.quote = connection.getMetaData().getIdentifierQuoteString().strip();
        this.columns = columns;
        for (int i = 0; i < columns.size(); i++) {
            if (result.getColumnLabel(i + 1).equals(columns.get(i).name())) {
                types.put(columns.get(i), result.getColumnTypeName(i + 1).toLowerCase(Locale.ROOT));
            }
        }
    }

    /** Returns nothing if the query must be sent as it is: other databases than PostgreSQL may ignore the order of a subquery. */
    Optional<String> of(String query, List<Integer> needed, Filter filter) {
        if (quote.isEmpty()
                || types.size() < columns.size()
                || (!isPostgres() && ORDERED.matcher(query).find())) {
            return Optional.empty();
        }
        String items = needed.isEmpty() ? "1" : Sql.list(needed, i -> name(columns.get(i)));
        // A column of SQLite may hold values of any type.
        String condition = dialect == Dialect.SQLITE ? TRUE : sql(filter);
        return Optional.of("SELECT " + items + " FROM (" + query + "\n) q WHERE " + condition);
    }

    private String sql(Filter filter) {
        if (filter instanceof Filter.And and) {
            return joined(and.terms(), " AND ");
        } else if (filter instanceof Filter.Or or) {
            return joined(or.terms(), " OR ");
        } else if (filter instanceof Filter.NullTest test) {
            // Composite values, and MySQL's zero dates, are null for only one of the two sides.
            boolean isPlain = test.column().type().equals("VARCHAR")
                    ? isText(test.column())
                    : isPostgres() || !Value.isTime(test.column().type());
            return isPlain ? name(test.column()) + (test.wantsNull() ? " IS NULL" : " IS NOT NULL") : TRUE;
        }
        Filter.Comparison comparison = (Filter.Comparison) filter;
        String operator = switch (comparison.operator()) {
            case EQUAL -> " = ";
            case NOT_EQUAL -> " <> ";
            case LESS -> " < ";
            case AT_MOST -> " <= ";
            case GREATER -> " > ";
            case AT_LEAST -> " >= ";
            case STARTS_WITH -> " LIKE ";
        };
        return literal(comparison)
                .map(literal -> name(comparison.column()) + operator + literal)
                .orElse(TRUE);
    }

    private String joined(List<Filter> terms, String operator) {
        return terms.isEmpty() || terms.size() > MOST_ALTERNATIVES
                ? TRUE
                : terms.stream().map(this::sql).collect(Collectors.joining(operator, "(", ")"));
    }

    private Optional<String> literal(Filter.Comparison comparison) {
        Column column = comparison.column();
        String type = types.getOrDefault(column, "");
        BigDecimal number = comparison.value().number();
        if (column.type().equals("VARCHAR")) {
            return isText(column) && comparison.operator() == Filter.Operator.EQUAL
                    ? text(comparison.value())
                    : Optional.empty();
        } else if (Value.isTime(column.type())) {
            return time(type, comparison.value().asInstant());
        } else if (isPostgres() && (type.equals("bool") || type.equals("float8"))) {
            return Optional.of(Sql.cast(Sql.text(number.toPlainString()), type));
        }
        return Optional.of(number.stripTrailingZeros().toPlainString())
                .filter(digits -> digits.length() <= 30
                        && EXACT.matcher(type).matches()
                        && Value.scale(column.type()).isPresent());
    }

    private Optional<String> text(Value value) {
        String text = value.asText();
        if (isPostgres() && text.indexOf('\0') < 0) {
            return Optional.of("E" + Sql.text(text.replace("\\", "\\\\")));
        }
        return Optional.of(text).filter(PORTABLE_TEXT.asMatchPredicate()).map(Sql::text);
    }

    private Optional<String> time(String type, Instant time) {
        if (time.isBefore(EARLIEST)
                || time.isAfter(LATEST)
                || !time.truncatedTo(ChronoUnit.MICROS).equals(time)) {
            return Optional.empty();
        } else if (isPostgres()) {
            return Optional.of((type.equals("timestamptz") ? "TIMESTAMPTZ '" : "TIMESTAMP '")
                    + MICROSECONDS.format(time) + "+00'");
        }
        // Other drivers convert timestamp literals between time zones, or round them.
        return type.equals("date") && time.truncatedTo(ChronoUnit.DAYS).equals(time)
                ? Optional.of("{d '" + LocalDate.ofInstant(time, ZoneOffset.UTC) + "'}")
                : Optional.empty();
    }

    private boolean isText(Column column) {
        String type = types.getOrDefault(column, "");
        return TEXT.matcher(type).matches() || (isPostgres() && type.equals("text"));
    }

    private boolean isPostgres() {
        return dialect == Dialect.POSTGRESQL;
    }

    private String name(Column column) {
        return quote + column.name().replace(quote, quote + quote) + quote;
    }
}
