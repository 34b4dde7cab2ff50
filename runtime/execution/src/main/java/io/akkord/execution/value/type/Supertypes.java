package io.akkord.execution.value.type;

import io.akkord.api.Update;
import io.akkord.api.internal.Updates;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The types of a value by name, for those who check it without having its class. */
public final class Supertypes {

    private Supertypes() {}

    /** The name of the value's class, and behind it those of all that this extends. */
    public static List<String> of(Object value) {
        return value instanceof Update<?> update
                ? Stream.concat(of(update.request()).stream().map(Updates::typeOf), ofClass(Update.class).stream())
                        .toList()
                : ofClass(value.getClass());
    }

    /** Like {@link #of}, for a class. */
    public static List<String> ofClass(Class<?> type) {
        return from(type).map(Class::getName).distinct().toList();
    }

    /** Returns a class and all its supertypes, some of them more than once. */
    public static Stream<Class<?>> from(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.<Class<?>>ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type), direct.flatMap(Supertypes::from));
    }
}
