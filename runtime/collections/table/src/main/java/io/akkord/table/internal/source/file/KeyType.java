package io.akkord.table.internal.source.file;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The type of a partition key: the one that the user gave, else the one that its writer recorded, else a guess.
 *
 * @param name as the engine writes it
 * @param guess what the user is told
 */
record KeyType(String name, Optional<String> guess) {
    static final String TEXT = "VARCHAR";

    private static final Pattern SCALAR =
            Pattern.compile("(?i)[a-z]\\w*( PRECISION| WITH(OUT)? TIME ZONE)?( ?\\(\\d+(, ?\\d+)?\\))?");
    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9]\\d{0,17}");
    private static final Pattern PADDED = Pattern.compile("0\\d");
    private static final Pattern LOOKS_TYPED = Pattern.compile("(?i)[-+.]?\\d[-+\\d.:TZe ]*|true|false");
    private static final Pattern CALENDAR_FIELD = Pattern.compile(
            "(?i)(.*[_-])?(year|quarter|month|week|day|hour|minute|second|yy|mm|dd|hh|yr|mo|mon|hr|min|[mdh])"
                    + "|.*(?-i:Year|Month|Week|Day|Hour|Minute)");

    /** Returns a type in a form that is safe in SQL, or nothing if the text is more than the name of a type. */
    static Optional<String> asSql(String text) {
        try {
            return Optional.of(SqlType.parse(text.strip()))
                    .filter(KeyType::isPlain)
                    .map(SqlType::toString);
        } catch (IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    static KeyType given(String key, String type, Set<String> values) {
        try {
            return checked(type, values);
        } catch (SQLException e) {
            throw new TableException(
                    "hive_types gives the key %s the type %s, but: %s"
                            .formatted(
                                    ColumnNames.quoted(key),
                                    type,
                                    String.valueOf(e.getMessage())
                                            .lines()
                                            .findFirst()
                                            .orElse("")),
                    e);
        }
    }

    /** @param recorded by the files that have a record; they differ if several writings are read together */
    static KeyType of(String key, Set<String> recorded, Set<String> values) {
        try {
            return recorded.size() == 1 || recorded.contains(TEXT)
                    ? checked(
                            recorded.contains(TEXT) ? TEXT : recorded.iterator().next(), values)
                    : guessed(key, values);
        } catch (SQLException e) {
            // Another program has added folders whose values do not fit.
            return guessed(key, values);
        }
    }

    /** A leading zero makes a code, which stays text, unless the key's name says that it is a month or the like. */
    private static KeyType guessed(String key, Set<String> values) {
        if (values.stream().noneMatch(LOOKS_TYPED.asMatchPredicate())) {
            return new KeyType(TEXT, Optional.empty());
        }
        Predicate<String> isWhole = CALENDAR_FIELD.matcher(key).matches()
                ? WHOLE.asMatchPredicate().or(PADDED.asMatchPredicate())
                : WHOLE.asMatchPredicate();
        boolean areWhole = values.stream().allMatch(isWhole)
                && values.stream().map(Long::valueOf).distinct().count() == values.size();
        String type = areWhole ? "BIGINT" : values.stream().allMatch(KeyType::isDate) ? "DATE" : TEXT;
        String example = values.stream()
                .filter(isWhole.or(KeyType::isDate).negate())
                .findFirst()
                .orElse(values.iterator().next());
        return new KeyType(
                type,
                Optional.of("partition key %s is %s because of values such as %s; to override, set hive_types"
                        .formatted(
                                ColumnNames.quoted(key),
                                type.equals(TEXT) ? "text" : type,
                                ColumnNames.quoted(example))));
    }

    /** Fails unless the type holds all values exactly; the engine's cast alone would round numbers and drop times of day. */
    private static KeyType checked(String type, Set<String> values) throws SQLException {
        if (type.equals(TEXT)) {
            return new KeyType(TEXT, Optional.empty());
        }
        try (Workspace workspace = Workspace.open()) {
            String name = workspace.text("SELECT typeof(" + Sql.cast("NULL", type) + ")");
            String wider = name.equals("DATE")
                    ? "TIMESTAMP"
                    : name.matches("\\w*INT(EGER)?|DECIMAL\\S*\\)") ? "DECIMAL(38,18)" : name;
            List<String> unfit = workspace.query(
                    ("SELECT v FROM unnest(?::VARCHAR[]) t(v) WHERE v <> '' AND (TRY_CAST(v AS %1$s) IS NULL"
                                    + " OR TRY_CAST(TRY_CAST(v AS %1$s) AS %2$s) <> TRY_CAST(v AS %2$s)) LIMIT 1")
                            .formatted(name, wider),
                    row -> row.getString(1),
                    workspace.connection().createArrayOf(TEXT, values.toArray()));
            if (!unfit.isEmpty()) {
                throw new SQLException(
                        "the value " + ColumnNames.quoted(unfit.get(0)) + " does not fit; give another type");
            }
            return new KeyType(name, Optional.empty());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isPlain(SqlType type) {
        return switch (type.kind()) {
            case SCALAR -> SCALAR.matcher(type.text()).matches();
            case LIST -> type.text().matches("\\[\\d*]") && isPlain(type.child(0));
            default -> type.children().stream().allMatch(KeyType::isPlain);
        };
    }

    private static boolean isDate(String value) {
        try {
            return LocalDate.parse(value).getYear() > 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
