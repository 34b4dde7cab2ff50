package io.akkord.execution.value;

import io.akkord.execution.kotlin.KotlinClasses;
import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.library.LibraryValue;
import io.akkord.execution.value.state.Constants;
import io.akkord.execution.value.state.Fields;
import io.akkord.execution.value.state.HiddenState;
import io.akkord.execution.value.type.UndecodableException;
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Objects that programs tell by their identity. Of Kotlin's objects only the class is written. Of a constant, the name and the fields
 * are written, and a reader gets its own constant only if that has the same fields, so that a deploy changes no stored value.
 */
final class SingletonForm {

    private SingletonForm() {}

    static boolean isFor(Class<?> type) {
        return KotlinClasses.instance(type).isPresent();
    }

    @SuppressWarnings("ReferenceEquality")
    static Form of(Class<?> type) {
        byte[] described = Forms.describe(type);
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

    /** Writes an object of an ordinary class if it is a constant, and returns whether it is. */
    static boolean writeConstant(ValueWriter out, Object value, byte[] described) {
        String name = out.isExact() || out.isStrict() ? constantName(value, out.owner()) : null;
        if (name == null) {
            return false;
        }
        Class<?> type = value.getClass();
        if (!out.isExact()) {
            out.inexact(type, "it is a constant");
        }
        out.enter();
        out.oneByte(Tags.CONSTANT);
        out.type(type, described);
        out.text(name);
        if (hasFields(type)) {
            FieldForm.of(type).write(out, value);
        } else {
            out.oneByte(Tags.NULL);
        }
        out.leave();
        return true;
    }

    private static boolean hasFields(Class<?> type) {
        return Fields.of(type).stream().anyMatch(BeanTypes::isState);
    }

    /** The constants of Akkord's libraries are compared by their fields, and keep their bytes. */
    static @Nullable String constantName(Object value, @Nullable Object owner) {
        String name = Constants.nameOf(value, owner, Immutability::of);
        return name != null && Converters.mayConvert(value.getClass()) ? name : null;
    }

    static Object readConstant(ValueReader in) {
        StoredType stored = in.type();
        String name = in.text();
        Object copy = in.value();
        if (in.isClassless()) {
            return copy == null ? new Classless(stored.name(), name) : copy;
        }
        Class<?> type = in.find(stored);
        Object constant = Constants.named(name, type, in.owner());
        if (copy != null) {
            return constant != null && type.isInstance(copy) && isSame(in, constant, copy) ? constant : copy;
        }
        if (constant == null) {
            throw new UndecodableException(
                    "class " + type.getName() + " has no constant " + name + " on this node; restore it");
        }
        return constant;
    }

    /** Returns the object that a class wants in place of a copy of its fields, as far as that has the same state. */
    @SuppressWarnings("ReferenceEquality")
    static Object resolved(ValueReader in, Object copy) {
        Optional<Object> only = LibraryValue.scalaObject(copy.getClass());
        if (only.isPresent()) {
            return only.get();
        }
        Object resolved = HiddenState.of(copy.getClass()).resolve(copy);
        return resolved == copy || isSame(in, resolved, copy) ? resolved : copy;
    }

    private static boolean isSame(ValueReader in, Object shared, Object copy) {
        return Fields.of(copy.getClass()).stream()
                        .filter(field -> BeanTypes.isState(field) && !Fields.isCache(field))
                        .allMatch(field -> Objects.equals(Fields.get(field, shared), Fields.get(field, copy)))
                || in.haveSameFields(shared, copy);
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
