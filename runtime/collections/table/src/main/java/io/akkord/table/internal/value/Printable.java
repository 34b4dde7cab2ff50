package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Sql;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Texts for a terminal: what would move its cursor, or turn the text around, is escaped as in JSON. */
public final class Printable {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028-\\u202e\\u2066-\\u2069]");
    private static final Pattern CONTROL_BUT_LAYOUT = Pattern.compile("(?![\\n\\t])" + CONTROL);

    private Printable() {}

    public static String line(String text) {
        return escaped(CONTROL.matcher(text));
    }

    /** Line feeds and tabs stay. */
    public static String lines(String text) {
        return escaped(CONTROL_BUT_LAYOUT.matcher(text));
    }

    private static String escaped(Matcher controls) {
        return controls.replaceAll(found -> Matcher.quoteReplacement(
                switch (found.group()) {
                    case "\n" -> "\\n";
                    case "\r" -> "\\r";
                    case "\t" -> "\\t";
                    default -> "\\u" + HexFormat.of().toHexDigits(found.group().charAt(0));
                }));
    }

    /** Returns a value of a row as text for people. Control characters are not escaped. */
    public static String value(@Nullable Object value, ZoneId zone) {
        if (value instanceof Instant time
                && !zone.equals(ZoneOffset.UTC)
                && time.isAfter(Instant.MIN)
                && time.isBefore(Instant.MAX)) {
            return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(zone));
        } else if (value instanceof BigDecimal decimal) {
            return decimal.toPlainString();
        } else if (value instanceof Double number && Math.abs(number) >= 1e7 && Math.abs(number) < 1e16) {
            return BigDecimal.valueOf(number).toPlainString();
        } else if (value instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        } else if (value instanceof List<?> list) {
            return "[" + Sql.list(list, element -> value(element, zone)) + "]";
        } else if (value instanceof Map<?, ?> map) {
            return "{"
                    + Sql.list(
                            map.entrySet(), entry -> value(entry.getKey(), zone) + "=" + value(entry.getValue(), zone))
                    + "}";
        }
        return value == null ? "NULL" : value.toString();
    }
}
