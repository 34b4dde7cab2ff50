package io.akkord.formats.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.formats.json.PlainJson.Token;
import io.akkord.formats.time.JavaTimes;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a record of scalars from a flat object in {@link PlainJson}, which most events of a stream are. It saves setting
 * up a parser for each of them. This either gives what {@link StrictJson} would give, or leaves the object to it.
 */
final class FlatRecordReader {
    private static final Set<Class<?>> SCALARS =
            Set.of(String.class, Instant.class, Long.class, Integer.class, Double.class, Boolean.class);

    /** No limit of Jackson applies to a text of this size. */
    private static final int MAX_BYTES = 16 << 10;

    private static final long MAX_EXACT_DOUBLE = 1L << 53;

    private final Constructor<?> constructor;
    private final byte[][] names;
    private final Class<?>[] types;

    private FlatRecordReader(Constructor<?> constructor, RecordComponent[] components) {
        this.constructor = constructor;
        this.names = Stream.of(components)
                .map(each -> each.getName().getBytes(UTF_8))
                .toArray(byte[][]::new);
        this.types = MethodType.methodType(void.class, constructor.getParameterTypes())
                .wrap()
                .parameterArray();
    }

    /** Returns nothing unless the class is a record of scalars that no annotation can affect. */
    static Optional<FlatRecordReader> of(Class<?> type) {
        if (!type.isRecord() || type.getDeclaredConstructors().length > 1 || isAnnotated(type)) {
            return Optional.empty();
        }
        return Optional.of(new FlatRecordReader(type.getDeclaredConstructors()[0], type.getRecordComponents()))
                .filter(reader ->
                        Stream.of(reader.types).allMatch(SCALARS::contains) && reader.constructor.trySetAccessible());
    }

    private static boolean isAnnotated(Class<?> type) {
        Stream<AnnotatedElement> members = Stream.<AnnotatedElement[]>of(
                        type.getDeclaredFields(), type.getDeclaredMethods(), type.getDeclaredConstructors())
                .flatMap(Stream::of);
        Stream<AnnotatedElement> parameters =
                Stream.of(type.getDeclaredConstructors()).flatMap(each -> Stream.of(each.getParameters()));
        return type.getAnnotations().length > 0
                || Stream.concat(members, parameters).anyMatch(each -> each.getAnnotations().length > 0)
                || Stream.of(type.getInterfaces()).anyMatch(FlatRecordReader::isAnnotated);
    }

    /** Returns null if Jackson has to read the object, or to say what is wrong with it. */
    @Nullable
    Object read(byte[] json) {
        PlainJson in = new PlainJson(json);
        @Nullable Object[] values = new Object[names.length];
        try {
            return json.length <= MAX_BYTES && in.skip('{') && fill(values, in) && in.skip('}') && in.isAtEnd()
                    ? constructor.newInstance(values)
                    : null;
        } catch (ReflectiveOperationException | DateTimeException refused) {
            return null;
        }
    }

    /** Returns whether all fields are plain and distinct, and each component has one. */
    private boolean fill(@Nullable Object[] values, PlainJson in) {
        Set<String> unknown = null;
        int found = 0;
        do {
            if (in.next() != Token.STRING || !in.skip(':')) {
                return false;
            }
            int index = indexOf(in, found);
            boolean isTaken;
            if (index < 0) {
                unknown = unknown == null ? new HashSet<>() : unknown;
                isTaken = unknown.add(in.text()) && in.next() != Token.OTHER;
            } else {
                isTaken = assign(values, index, in);
                found++;
            }
            if (!isTaken) {
                return false;
            }
        } while (in.skip(','));
        return found == names.length;
    }

    private boolean assign(@Nullable Object[] values, int index, PlainJson in) {
        boolean isFirst = values[index] == null;
        values[index] = value(types[index], in);
        return isFirst && values[index] != null;
    }

    private int indexOf(PlainJson field, int expected) {
        if (expected < names.length && field.hasText(names[expected])) {
            return expected;
        }
        int index = names.length - 1;
        while (index >= 0 && !field.hasText(names[index])) {
            index--;
        }
        return index;
    }

    private static @Nullable Object value(Class<?> type, PlainJson in) {
        Token token = in.next();
        return switch (token) {
            case STRING ->
                type == String.class ? in.text() : type == Instant.class ? JavaTimes.instant(in.text()) : null;
            case WHOLE -> whole(type, in.whole());
            case FRACTION -> type == Double.class ? Double.valueOf(in.text()) : null;
            case TRUE, FALSE -> type == Boolean.class ? token == Token.TRUE : null;
            case NULL, OTHER -> null;
        };
    }

    private static @Nullable Object whole(Class<?> type, long value) {
        if (type == Long.class) {
            return value;
        }
        if (type == Integer.class && value == (int) value) {
            return (int) value;
        }
        return type == Double.class && Math.abs(value) <= MAX_EXACT_DOUBLE ? (double) value : null;
    }
}
