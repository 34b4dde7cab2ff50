package io.akkord.execution.value;

import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.FormerNames;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.type.UndecodableException;
import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Enum constants: their class and their name. */
final class EnumForm {

    private EnumForm() {}

    static Form of(Class<?> constantClass) {
        Class<?> type = constantClass.isEnum() ? constantClass : constantClass.getSuperclass();
        byte[] described = Forms.describe(type);
        return (out, value) -> {
            out.oneByte(Tags.ENUM);
            out.type(type, described);
            out.text(((Enum<?>) value).name());
        };
    }

    static Object read(ValueReader in) {
        StoredType stored = in.type();
        String name = in.text();
        if (in.isClassless()) {
            return new Classless(stored.name(), name);
        }
        Class<?> type = in.find(stored);
        Object[] constants = type.getEnumConstants();
        if (constants == null) {
            throw in.damaged(type.getName() + " is not an enum here");
        }
        Object constant = constant(constants, name);
        if (constant != null) {
            return constant;
        }
        for (Field field : type.getDeclaredFields()) {
            if (field.isEnumConstant() && FormerNames.isAlias(field, name) && in.migrates()) {
                return Objects.requireNonNull(constant(constants, field.getName()));
            }
        }
        throw new UndecodableException("enum " + type.getName() + " has no constant " + name
                + " on this node; restore it, or mark its successor with @JsonAlias(\"" + name + "\")");
    }

    private static @Nullable Object constant(Object[] constants, String name) {
        for (Object constant : constants) {
            if (((Enum<?>) constant).name().equals(name)) {
                return constant;
            }
        }
        return null;
    }
}
