package io.akkord.table.internal.delta.statistics;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.value.SqlType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns what the engine reports about a new file into statistics for the log. A bound that is not certain is left out.
 *
 * @param reported the column {@code column_statistics} of {@code COPY ... (RETURN_STATS)}
 */
public record FileStatistics(Workspace workspace, Path file, long rows, Map<?, ?> reported) {
    private static final int TEXT_LENGTH = 32;
    private static final int LAST_YEAR = 9999;
    private static final DateTimeFormatter MILLIS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);

    /** @param columns a struct of those that get statistics, by their names in the file */
    public String of(SqlType columns) throws SQLException {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("numRecords", rows);
        List.of("minValues", "maxValues", "nullCount").forEach(json::putObject);
        if (!describe(List.of(), columns, json)) {
            // deltalake takes a missing bound beside others for NULL, and then skips the file for every filter on that
            // column.
            json.remove(List.of("minValues", "maxValues"));
        }
        return json.toString();
    }

    /** Returns whether all values at and below a path have bounds. */
    private boolean describe(List<String> path, SqlType type, ObjectNode json) throws SQLException {
        if (type.kind() == SqlType.Kind.STRUCT) {
            boolean isComplete = true;
            for (int i = 0; i < type.names().size(); i++) {
                isComplete &= describe(
                        Stream.concat(path.stream(), Stream.of(type.names().get(i)))
                                .toList(),
                        type.child(i),
                        json);
            }
            return isComplete;
        }
        Map<?, ?> known = factsOf(path.stream().map(Sql::name).collect(Collectors.joining(".")), type.text());
        long nulls = Long.parseLong(String.valueOf(known.get("null_count")));
        parentIn(json, "nullCount", path).put(path.getLast(), nulls);
        Optional<String> min = bound(known, "min", type.text());
        Optional<String> max = bound(known, "max", type.text());
        // Readers order NaN above all numbers, but the engine leaves it out of the maximum.
        if (min.isEmpty() || max.isEmpty() || "true".equals(known.get("has_nan"))) {
            return type.text().equals("BLOB") || nulls == rows;
        }
        parentIn(json, "minValues", path).putRawValue(path.getLast(), new RawValue(min.get()));
        parentIn(json, "maxValues", path).putRawValue(path.getLast(), new RawValue(max.get()));
        return true;
    }

    private static ObjectNode parentIn(ObjectNode json, String kind, List<String> path) {
        ObjectNode parent = json.withObjectProperty(kind);
        for (String name : path.subList(0, path.size() - 1)) {
            parent = parent.withObjectProperty(name);
        }
        return parent;
    }

    /** The engine reports no bounds if one row group has none, as for NULLs or a long text, so these columns are read again. */
    private Map<?, ?> factsOf(String column, String type) throws SQLException {
        if (reported.get(column) instanceof Map<?, ?> known
                && known.get("null_count") instanceof String nulls
                && (type.equals("BLOB")
                        || Long.parseLong(nulls) == rows
                        || (known.get("min") != null && known.get("max") != null))) {
            return known;
        }
        String value = type.equals("VARCHAR") ? "left(" + column + ", " + (TEXT_LENGTH + 1) + ")" : column;
        return (Map<?, ?>) workspace
                .query(
                        ("SELECT MAP {'min': min(v)::VARCHAR, 'max': max(v)::VARCHAR, 'null_count': (count(*) - count(v))::VARCHAR}"
                                        + " FROM (SELECT %s AS v FROM read_parquet(%s, hive_partitioning = false))")
                                .formatted(value, Sql.text(file)),
                        row -> row.getObject(1))
                .getFirst();
    }

    /** Returns the JSON of a bound. */
    private static Optional<String> bound(Map<?, ?> known, String name, String type) {
        if (!(known.get(name) instanceof String text)) {
            return Optional.empty();
        }
        boolean isMax = name.equals("max");
        if (type.equals("VARCHAR")) {
            return shortened(text, isMax).map(FileStatistics::quoted);
        } else if (type.equals("BLOB")) {
            return Optional.empty();
        } else if (type.equals("BOOLEAN")) {
            return Optional.of(Boolean.toString(text.matches("1|true")));
        } else if (type.startsWith("TIMESTAMP")) {
            return Value.parse(type, text)
                    .map(time -> inMillis(LocalDateTime.ofInstant(time.asInstant(), ZoneOffset.UTC), isMax))
                    .filter(time -> time.getYear() > 0 && time.getYear() <= LAST_YEAR)
                    .map(time ->
                            quoted((time.equals(inMillis(time, false)) ? MILLIS : DateTimeFormatter.ISO_LOCAL_DATE_TIME)
                                            .format(time)
                                    + (Value.isInstant(type) ? "Z" : "")));
        }
        Optional<Value> value = Value.parse(type, text);
        if (type.equals("DATE")) {
            return value.map(any -> quoted(text));
        } else if (type.equals("FLOAT")) {
            // A reader that takes this for a double must get the same number.
            return value.map(any -> Double.toString(Float.parseFloat(text)));
        } else if (type.equals("DOUBLE")) {
            return value.map(any -> Double.toString(Double.parseDouble(text)));
        }
        return value.map(number -> number.number().toPlainString());
    }

    /** The last moment of the year 9999, which often marks a current row, cannot be rounded up and so stays exact. */
    private static LocalDateTime inMillis(LocalDateTime time, boolean roundsUp) {
        LocalDateTime truncated = time.truncatedTo(ChronoUnit.MILLIS);
        LocalDateTime rounded = roundsUp && truncated.isBefore(time) ? truncated.plus(1, ChronoUnit.MILLIS) : truncated;
        return rounded.getYear() > LAST_YEAR ? time : rounded;
    }

    /** A shortened maximum ends with the last character of Unicode, which is above the one that it replaces. */
    private static Optional<String> shortened(String text, boolean isMax) {
        if (text.codePointCount(0, text.length()) <= TEXT_LENGTH) {
            return Optional.of(text);
        }
        int end = text.offsetByCodePoints(0, TEXT_LENGTH);
        return isMax
                ? Optional.of(text.substring(0, end) + Character.toString(Character.MAX_CODE_POINT))
                        .filter(any -> text.codePointAt(end) < Character.MAX_CODE_POINT)
                : Optional.of(text.substring(0, end));
    }

    private static String quoted(String text) {
        return JsonNodeFactory.instance.textNode(text).toString();
    }
}
