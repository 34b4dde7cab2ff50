package io.akkord.table.internal.convert;

import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.value.FromEngine;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the text to which the engine casts a list, a struct or a map, and gives the values that a fetched row has. Unlike its
 * JSON, this text keeps every digit. A scalar stands in single quotes, with backslashes, if it could be mistaken.
 */
public final class NestedText {
    private static final String DELIMITERS = ",=]})";
    private static final String ONLY_IN_QUOTES = "'\"[{(";

    /** The engine drops the seconds from the offsets of local mean time. */
    private static final Pattern ROUNDED_OFFSET = Pattern.compile(".*[+-]\\d\\d:(?!15|30|45)\\d\\d");

    private final String text;
    private int at;

    private NestedText(String text) {
        this.text = text;
    }

    public static @Nullable Object read(String text, SqlType type) {
        if (type.kind() == SqlType.Kind.SCALAR) {
            return scalar(text, type);
        }
        NestedText reader = new NestedText(text);
        Object value = reader.value(type);
        if (reader.at < text.length()) {
            throw reader.unreadable(type);
        }
        return value;
    }

    private @Nullable Object value(SqlType type) {
        if (text.startsWith("NULL", at) && (at + 4 == text.length() || isDelimiter(at + 4))) {
            at += 4;
            return null;
        }
        return switch (type.kind()) {
            case SCALAR -> scalar(token(type), type);
            case LIST, TUPLE -> list(type);
            case STRUCT, MAP -> entries(type);
        };
    }

    private List<@Nullable Object> list(SqlType type) {
        boolean isList = type.kind() == SqlType.Kind.LIST;
        List<@Nullable Object> values = new ArrayList<>();
        require(isList ? "[" : "(", type);
        while (!skip(isList ? "]" : ")") && (isList || !skip(",)"))) {
            require(values.isEmpty() ? "" : ", ", type);
            values.add(value(type.child(isList ? 0 : values.size())));
        }
        return values;
    }

    private Map<@Nullable Object, @Nullable Object> entries(SqlType type) {
        Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
        require("{", type);
        for (int i = 0; !skip("}"); i++) {
            require(i == 0 ? "" : ", ", type);
            if (type.kind() == SqlType.Kind.STRUCT) {
                skipName(type);
                entries.put(type.names().get(i), value(type.child(i)));
            } else {
                Object key = value(type.child(0));
                require("=", type);
                entries.put(key, value(type.child(1)));
            }
        }
        return entries;
    }

    private void skipName(SqlType type) {
        require("'", type);
        while (text.charAt(at) != '\'') {
            at += text.charAt(at) == '\\' ? 2 : 1;
        }
        require("': ", type);
    }

    private String token(SqlType type) {
        if (skip("'")) {
            StringBuilder token = new StringBuilder();
            while (!skip("'")) {
                at += text.charAt(at) == '\\' ? 1 : 0;
                token.append(text.charAt(at++));
            }
            return token.toString();
        }
        int start = at;
        for (; at < text.length() && !isDelimiter(at); at++) {
            if (ONLY_IN_QUOTES.indexOf(text.charAt(at)) >= 0) {
                throw unreadable(type);
            }
        }
        return text.substring(start, at);
    }

    private boolean isDelimiter(int index) {
        return DELIMITERS.indexOf(text.charAt(index)) >= 0;
    }

    private boolean skip(String expected) {
        boolean isThere = text.startsWith(expected, at);
        at += isThere ? expected.length() : 0;
        return isThere;
    }

    private void require(String expected, SqlType type) {
        if (!skip(expected)) {
            throw unreadable(type);
        }
    }

    private TableException unreadable(SqlType type) {
        return new TableException("a Java function cannot take the " + type + " in " + UnicodeText.truncate(text, 80)
                + "; cast it to VARCHAR");
    }

    private static Object scalar(String text, SqlType type) {
        return switch (type.text()) {
            case "VARCHAR" -> text;
            case "BOOLEAN" -> Boolean.valueOf(text);
            case "TINYINT" -> Byte.valueOf(text);
            case "SMALLINT", "UTINYINT" -> Short.valueOf(text);
            case "INTEGER", "USMALLINT" -> Integer.valueOf(text);
            case "BIGINT", "UINTEGER" -> Long.valueOf(text);
            case "HUGEINT", "UBIGINT", "UHUGEINT" -> new BigInteger(text);
            case "FLOAT" -> Float.valueOf(floating(text));
            case "DOUBLE" -> Double.valueOf(floating(text));
            case "UUID" -> UUID.fromString(text);
            case "BLOB" -> bytes(text);
            case "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ_NS" -> FromEngine.parse(exact(text), type);
            default -> type.text().startsWith("DECIMAL") ? new BigDecimal(text) : FromEngine.parse(text, type);
        };
    }

    private static String floating(String text) {
        return text.endsWith("nan") ? "NaN" : text.endsWith("inf") ? text.replace("inf", "Infinity") : text;
    }

    private static String exact(String instant) {
        if (ROUNDED_OFFSET.matcher(instant).matches()) {
            throw new TableException("the offset of " + instant
                    + " may lack its seconds; run a query that passes such instants to Java in the time zone UTC");
        }
        return instant;
    }

    private static byte[] bytes(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        int i = 0;
        while (i < text.length()) {
            boolean isEscape = text.charAt(i) == '\\';
            bytes.write(isEscape ? HexFormat.fromHexDigits(text, i + 2, i + 4) : text.charAt(i));
            i += isEscape ? 4 : 1;
        }
        return bytes.toByteArray();
    }
}
