package io.akkord.bag.internal.exchange;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Records as keys: they are equal if their fields are. */
final class RecordKeys {
    private RecordKeys() {}

    static Function<Object, List<?>> componentsOf(Class<?> type) {
        try {
            requireImplicitEquals(type);
            List<Field> fields = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                Field field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                fields.add(field);
            }
            return key -> read(fields, key);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(type + " lacks the standard members of a record", e);
        }
    }

    /** The compiler makes the implicit one final. */
    private static void requireImplicitEquals(Class<?> type) throws NoSuchMethodException {
        if (!Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())) {
            throw new IllegalArgumentException("the record " + type.getName()
                    + " overrides equals, and cannot be a key or a part of one; use the fields that"
                    + " it compares as the key");
        }
    }

    private static List<?> read(List<Field> fields, Object key) {
        List<Object> values = new ArrayList<>(fields.size());
        try {
            for (Field field : fields) {
                values.add(field.get(key));
            }
        } catch (IllegalAccessException e) {
            throw new LinkageError("an accessible field cannot be read", e);
        }
        return values;
    }
}
