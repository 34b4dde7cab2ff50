package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.akkord.table.engine.Sql;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.schema.Column;
import io.akkord.table.value.SqlType;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Turns what the engine reports about a new file into statistics for the log. A bound that is not certain is left out. */
final class FileStatistics {
    private static final int TEXT_LENGTH = 32;
    private static final int LAST_YEAR = 9999;
    private static final DateTimeFormatter MILLIS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS", Locale.ROOT);

    private FileStatistics() {}

    /**
     * @param columns those that get statistics, by their names in the file
     * @param reported the column {@code column_statistics} of {@code COPY ... (RETURN_STATS)}
     */
    static String of(long rows, List<Column> columns, Map<?, ?> reported) {
        ObjectNode json = DeltaLog.JSON.createObjectNode().put("numRecords", rows);
        ObjectNode minima = json.putObject("minValues");
        ObjectNode maxima = json.putObject("maxValues");
        ObjectNode nulls = json.putObject("nullCount");
        boolean isComplete = true;
        for (Column column : columns) {
            if (SqlType.parse(column.type()).kind() == SqlType.Kind.SCALAR
                    && reported.get(Sql.name(column.name())) instanceof Map<?, ?> known) {
                if (known.get("null_count") instanceof String count) {
                    nulls.put(column.name(), Long.parseLong(count));
                }
                Optional<String> min = bound(known, "min", column.type());
                Optional<String> max = bound(known, "max", column.type());
                // Readers order NaN above all numbers, but the engine leaves it out of the maximum.
                if (min.isPresent() && max.isPresent() && !"true".equals(known.get("has_nan"))) {
                    minima.putRawValue(column.name(), new RawValue(min.get()));
                    maxima.putRawValue(column.name(), new RawValue(max.get()));
                } else if (!column.type().equals("BLOB")
                        && nulls.path(column.name()).asLong() < rows) {
                    isComplete = false;
                }
            }
        }
        if (!isComplete) {
            // deltalake takes a missing bound beside others for NULL, and then skips the file for every filter on that
            // column.
            json.remove(List.of("minValues", "maxValues"));
        }
        return json.toString();
    }

    /** Returns the JSON of a bound. */
    private static Optional<String> bound(Map<?, ?> known, String name, String type) {
        if (!(known.get(name) instanceof String text)) {
            return Optional.empty();
        }
        boolean isMax = name.equals("max");
        if (type.equals("VARCHAR")) {
            return shortened(text, isMax).map(FileStatistics::quoted);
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
        return DeltaLog.JSON.getNodeFactory().textNode(text).toString();
    }
}
