package io.akkord.table.internal.value;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.akkord.api.internal.UnicodeText;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.schema.Interval;
import io.akkord.table.schema.TableException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.temporal.TemporalAccessor;
import java.util.Collection;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes Java values as texts that the engine casts to their types without loss; nested ones as JSON in which all scalars are texts. */
public final class ToEngine {
    private ToEngine() {}

    /** The type as which {@link #json} is to be read, before it is cast. */
    static String readAs(SqlType type) {
        return type.withScalars(scalar -> SqlType.VARCHAR).toString();
    }

    static void json(@Nullable Object value, SqlType type, StringBuilder out) {
        if (value == null) {
            out.append("null");
        } else if (value instanceof Optional<?> optional) {
            json(optional.orElse(null), type, out);
        } else {
            switch (type.kind()) {
                case SCALAR -> quote(scalar(value, type), out);
                case LIST, TUPLE ->
                    enclose(
                            "[]",
                            ordered(value, JavaTypes.elements(value)),
                            out,
                            element -> json(element, type.child(0), out));
                case MAP ->
                    enclose(
                            "{}",
                            ordered(value, ((Map<?, ?>) value).entrySet()),
                            out,
                            entry -> entry(entry, type, out));
                case STRUCT -> struct(value, type, out);
            }
        }
    }

    /** {@code Set.of} and {@code Map.of} have another order in each process, in which a program would give another graph. */
    private static <T> Collection<T> ordered(Object holder, Collection<T> elements) {
        boolean isUnordered =
                (holder instanceof Set && !(holder instanceof SortedSet || holder instanceof LinkedHashSet))
                        || (holder instanceof Map && !(holder instanceof SortedMap || holder instanceof LinkedHashMap));
        return isUnordered
                ? elements.stream()
                        .sorted(Comparator.comparing(String::valueOf))
                        .toList()
                : elements;
    }

    private static void entry(Map.Entry<?, ?> entry, SqlType type, StringBuilder out) {
        if (entry.getKey() == null || type.child(0).kind() != SqlType.Kind.SCALAR) {
            throw new TableException("a map has the key " + entry.getKey() + "; keys must not be null or nested");
        }
        json(entry.getKey(), type.child(0), out);
        json(entry.getValue(), type.child(1), out.append(':'));
    }

    private static void struct(Object record, SqlType type, StringBuilder out) {
        Iterator<SqlType> fields = type.children().iterator();
        if (record instanceof List<?> cells) {
            Iterator<String> names = type.names().iterator();
            enclose("{}", cells, out, cell -> {
                quote(names.next(), out);
                json(cell, fields.next(), out.append(':'));
            });
            return;
        }
        enclose("{}", JavaTypes.components(record.getClass()), out, component -> {
            quote(component.getName(), out);
            try {
                json(JavaTypes.valueOf(component, record), fields.next(), out.append(':'));
            } catch (TableException e) {
                throw new TableException(JavaTypes.nameOf(component) + ": " + e.getMessage(), e);
            }
        });
    }

    private static <T> void enclose(String brackets, Collection<T> elements, StringBuilder out, Consumer<T> write) {
        out.append(brackets.charAt(0));
        String separator = "";
        for (T element : elements) {
            out.append(separator);
            write.accept(element);
            separator = ",";
        }
        out.append(brackets.charAt(1));
    }

    private static void quote(String text, StringBuilder out) {
        JsonStringEncoder.getInstance().quoteAsString(text, out.append('"'));
        out.append('"');
    }

    /** The value of an expression that gives a {@link #text}. */
    public static String parsed(String text, SqlType type) {
        return Sql.cast(
                type.kind() == SqlType.Kind.SCALAR ? text : Sql.cast(Sql.cast(text, "JSON"), readAs(type)),
                type.toString());
    }

    public static String text(Object value, SqlType type) {
        if (type.kind() == SqlType.Kind.SCALAR) {
            return scalar(value, type);
        }
        StringBuilder json = new StringBuilder();
        json(value, type, json);
        return json.toString();
    }

    private static String scalar(Object value, SqlType type) {
        return switch (value) {
            case String _, Character _ -> wellFormed(value.toString());
            case BigDecimal decimal -> exact(decimal, type).toPlainString();
            case Enum<?> constant -> constant.name();
            case byte[] bytes -> HexFormat.of().withPrefix("\\x").formatHex(bytes);
            default -> value instanceof Number ? value.toString() : timeOrOther(value, type);
        };
    }

    private static String timeOrOther(Object value, SqlType type) {
        return switch (value) {
            case LocalDate date -> TimeTexts.of(date);
            case LocalTime time -> TimeTexts.of(time, type);
            case OffsetTime time ->
                TimeTexts.of(time.toLocalTime(), type)
                        + time.getOffset().getId().replace("Z", "+00");
            case LocalDateTime time -> TimeTexts.of(time, type);
            case TemporalAccessor time -> TimeTexts.of(Instant.from(time), type);
            case Duration time -> TimeTexts.of(new Interval(Period.ZERO, time), type);
            case Period period -> TimeTexts.of(new Interval(period, Duration.ZERO), type);
            default -> value instanceof Interval interval ? TimeTexts.of(interval, type) : value.toString();
        };
    }

    private static BigDecimal exact(BigDecimal value, SqlType type) {
        String text = type.text();
        int scale = Integer.parseInt(text, text.indexOf(',') + 1, text.length() - 1, 10);
        if (value.scale() > scale && value.stripTrailingZeros().scale() > scale) {
            throw new TableException(value + " has more decimal places than " + type
                    + " holds; round it with setScale, or pass a String and cast it");
        }
        return value;
    }

    /** Half of a surrogate pair would become a question mark. */
    private static String wellFormed(String text) {
        if (!UnicodeText.isWellFormed(text)) {
            throw new TableException(UnicodeText.describeLoneSurrogate("the string", text));
        }
        return text;
    }
}
