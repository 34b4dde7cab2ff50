package io.akkord.execution.failure;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.Redaction;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.layout.Members;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the fields of an exception, and makes an exception of them again. They are one value: a list of a map from names to values,
 * and of the names whose value is the cause. Fields may be added and removed as those of other classes may.
 */
public final class ExceptionFields {
    /** The text for fields that cannot travel. */
    private static final String REFUSED = "-";

    private static final int MAX_DEPTH = 3;

    private final JdkState jdk;
    private final List<Field> fields;
    private final Members members;

    private ExceptionFields(Class<?> type) {
        this.jdk = new JdkState(type);
        this.fields = declared(type)
                .filter(field -> BeanTypes.isState(field)
                        && (!RefusedClasses.isJdk(field.getDeclaringClass()) || JdkState.isOpen(field)))
                .toList();
        this.members = new Members(0, type, fields);
    }

    private static Stream<Field> declared(Class<?> type) {
        return JdkState.lineage(type).flatMap(each -> Arrays.stream(each.getDeclaredFields()));
    }

    /** Whether an exception of the class holds more than its message and its cause. */
    public static boolean areIn(Class<?> type) {
        return declared(type).anyMatch(field -> BeanTypes.isState(field) || isCaptured(field));
    }

    /** The object around an inner class, or a variable that a local class uses. */
    private static boolean isCaptured(Field field) {
        return field.isSynthetic() && !Modifier.isStatic(field.getModifiers());
    }

    /**
     * The fields as ASCII text, or a text that says that they cannot travel. Never throws.
     *
     * @param limit the most bytes that they may have when encoded
     */
    public static String write(Throwable thrown, ValueCodec codec, int limit) {
        try {
            return declared(thrown.getClass()).anyMatch(ExceptionFields::isCaptured)
                    ? REFUSED
                    : codec.encodeUpTo(new ExceptionFields(thrown.getClass()).valueOf(thrown), limit)
                            .map(Base64.getEncoder()::encodeToString)
                            .orElse(REFUSED);
        } catch (Throwable cannotTravel) {
            return REFUSED;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private Object valueOf(Throwable thrown) throws Throwable {
        Map<String, @Nullable Object> values = new LinkedHashMap<>(jdk.read(thrown));
        values.replaceAll((name, value) -> withoutCredentials(value, 0));
        List<String> names = members.layout().names();
        for (int i = 0; i < fields.size(); i++) {
            Object value = open(i).get(thrown);
            Object masked = withoutCredentials(value, 0);
            values.put(names.get(i), fields.get(i).getType().isInstance(masked) ? masked : value);
        }
        String message = jdk.message(thrown);
        if (!Objects.equals(message, thrown.getMessage()) || "".equals(message)) {
            values.put(JdkState.MESSAGE, withoutCredentials(message, 0));
        }
        Throwable cause = thrown.getCause();
        List<String> causes = values.keySet().stream()
                .filter(name -> cause != null && values.get(name) == cause)
                .toList();
        causes.forEach(values::remove);
        return List.of(values, causes);
    }

    /** Masks texts and addresses, also in lists and in maps such as a request's headers. Other values are returned themselves. */
    private static @Nullable Object withoutCredentials(@Nullable Object value, int depth) {
        Object masked = switch (value) {
            case String text -> Redaction.credentials(text);
            case URI address -> URI.create(Redaction.credentials(address.toString()));
            case List<?> list
            when depth < MAX_DEPTH ->
                new ArrayList<>(list.stream()
                        .map(each -> withoutCredentials(each, depth + 1))
                        .toList());
            case Map<?, ?> map
            when depth < MAX_DEPTH -> {
                Map<@Nullable Object, @Nullable Object> copy = new LinkedHashMap<>();
                map.forEach((name, each) -> copy.put(name, ofHeader(name, withoutCredentials(each, depth + 1))));
                yield copy;
            }
            case null, default -> value;
        };
        return Objects.equals(value, masked) ? value : masked;
    }

    private static @Nullable Object ofHeader(@Nullable Object name, @Nullable Object value) {
        if (!(name instanceof String && (value instanceof String || value instanceof List))) {
            return value;
        }
        String start = name + ": ";
        if (Redaction.credentials(start + value).equals(start + value)) {
            return value;
        }
        return value instanceof List ? List.of(Redaction.MASK) : Redaction.MASK;
    }

    private Field open(int place) {
        Field field = fields.get(place);
        field.setAccessible(true);
        return field;
    }

    /**
     * An exception with the fields that were written. No constructor of a user's class runs.
     *
     * @return null if they could not travel, are not allowed here, or do not fit the class
     */
    public static @Nullable Throwable read(
            String text, Class<?> type, @Nullable String message, @Nullable Throwable cause, ValueCodec codec) {
        if (text.equals(REFUSED)
                || declared(type).anyMatch(ExceptionFields::isCaptured)
                || (areIn(type) && !isAllowed(type, codec))) {
            return null;
        }
        try {
            List<?> written = (List<?>)
                    Objects.requireNonNull(codec.decode(Base64.getDecoder().decode(text)));
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            ((Map<?, ?>) written.get(0)).forEach((name, value) -> values.put((String) name, value));
            ((List<?>) written.get(1)).forEach(name -> values.put((String) name, Objects.requireNonNull(cause)));
            String own = values.containsKey(JdkState.MESSAGE) ? (String) values.remove(JdkState.MESSAGE) : message;
            return new ExceptionFields(type).make(values, own, cause);
        } catch (Throwable doesNotFit) {
            return null;
        }
    }

    private static boolean isAllowed(Class<?> type, ValueCodec codec) {
        return RefusedClasses.isJdk(type)
                || type.getPackageName().equals(AkkordException.class.getPackageName())
                || StableNames.isOfLibrary(type)
                || codec.allows(type.getName());
    }

    private @Nullable Throwable make(
            Map<String, @Nullable Object> values, @Nullable String message, @Nullable Throwable cause)
            throws Throwable {
        Map<String, @Nullable Object> ofJdk = new LinkedHashMap<>(values);
        ofJdk.keySet().removeIf(name -> !name.endsWith("()"));
        values.keySet().removeAll(ofJdk.keySet());
        Iterator<@Nullable Object> stored = values.values().iterator();
        @Nullable
        Object[] present =
                members.migrationFrom(List.copyOf(values.keySet())).read(stored::next, stored::next, place -> null);
        Throwable made = jdk.make(ofJdk, message, cause);
        for (int i = 0; made != null && i < present.length; i++) {
            open(i).set(made, present[i]);
        }
        return made;
    }
}
