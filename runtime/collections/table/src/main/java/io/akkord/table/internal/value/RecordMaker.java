package io.akkord.table.internal.value;

import io.akkord.api.internal.UnicodeText;
import io.akkord.formats.name.NameMatching;
import io.akkord.table.schema.TableException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes records of rows or structs. A component takes the column of its name, else the one with the same letters and digits. */
final class RecordMaker {
    private final List<String> names;
    private final ToJava values;
    private final Constructor<?> constructor;
    private final List<Type> types;
    private final int[] columns;

    RecordMaker(Class<?> type, List<String> names, ToJava values) {
        List<RecordComponent> components = JavaTypes.components(type);
        this.names = names;
        this.values = values;
        this.types = components.stream().map(RecordComponent::getGenericType).toList();
        this.columns = components.stream()
                .mapToInt(component -> columnOf(component, names))
                .toArray();
        try {
            this.constructor = type.getDeclaredConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("every record has its canonical constructor", e);
        }
        constructor.setAccessible(true);
    }

    private static int columnOf(RecordComponent component, List<String> names) {
        String name = component.getName();
        List<String> alike = NameMatching.candidates(name, names);
        if (alike.isEmpty()) {
            throw new TableException(
                    "the table has no column for " + JavaTypes.nameOf(component) + "; " + Names.advice(name, names));
        } else if (alike.size() > 1) {
            throw new TableException(
                    JavaTypes.nameOf(component) + " may be any of the columns " + alike + "; rename or drop one");
        }
        return names.indexOf(alike.getFirst());
    }

    Object make(List<?> row) {
        @Nullable Object[] arguments = new Object[columns.length];
        for (int i = 0; i < columns.length; i++) {
            arguments[i] = values.convert(row.get(columns[i]), types.get(i), names.get(columns[i]));
        }
        try {
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new TableException(
                    String.format(
                            "%s rejects the values %s: %s",
                            constructor.getDeclaringClass().getSimpleName(),
                            UnicodeText.truncate(Arrays.toString(arguments), 200),
                            cause),
                    cause);
        }
    }
}
