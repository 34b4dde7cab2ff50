package io.akkord.execution.value;

import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.type.UndecodableException;
import java.lang.reflect.Field;

/** Kotlin's objects: only their class, as programs tell them by identity. */
final class SingletonForm {

    private SingletonForm() {}

    static boolean isFor(Class<?> type) {
        return KotlinClasses.instance(type).isPresent();
    }

    static Form of(Class<?> type) {
        byte[] described = TypeNames.describe(type);
        return (out, value) -> {
            if (value != instance(type)) {
                // The class only looks like an object's.
                FieldForm.of(type).write(out, value);
                return;
            }
            out.oneByte(Tags.SINGLETON);
            out.type(type, described);
        };
    }

    static Object read(ValueReader in) {
        StoredType stored = in.type();
        return in.isClassless() ? new Classless(stored.name(), "") : instance(in.find(stored));
    }

    private static Object instance(Class<?> type) {
        Field field = KotlinClasses.instance(type)
                .orElseThrow(() -> new UndecodableException("class " + type.getName()
                        + " is not a Kotlin object on this node; use the same jar on all nodes"));
        try {
            return field.get(null);
        } catch (IllegalAccessException e) {
            throw new AssertionError(field + " was made accessible", e);
        }
    }
}
