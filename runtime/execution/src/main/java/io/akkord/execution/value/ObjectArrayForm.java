package io.akkord.execution.value;

import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.type.CollectionCoercion;
import io.akkord.execution.value.type.DeclaredType;
import io.akkord.execution.value.type.Unencodable;
import java.lang.reflect.Array;
import org.jspecify.annotations.Nullable;

/** Arrays of objects, arrays of arrays among them: the declared class of the elements, then each with its own tag. */
final class ObjectArrayForm {

    private ObjectArrayForm() {}

    static Form of(Class<?> arrayClass) {
        Class<?> element = arrayClass.getComponentType();
        byte[] described = Forms.describe(element);
        DeclaredType declared = DeclaredType.of(element);
        return (out, value) -> {
            @Nullable Object[] elements = (@Nullable Object[]) value;
            out.enter();
            out.oneByte(Tags.OBJECTS);
            out.type(element, described);
            out.count(elements.length);
            for (int i = 0; i < elements.length; i++) {
                try {
                    Forms.write(out, elements[i]);
                    Forms.requireFit(out, elements[i], declared);
                } catch (Unencodable refused) {
                    throw refused.below("[" + i + "]");
                }
            }
            out.leave();
        };
    }

    static Object read(ValueReader in) {
        StoredType stored = in.type();
        Class<?> type = in.isClassless() ? Object.class : in.find(stored);
        int count = in.count();
        @Nullable Object[] elements = (@Nullable Object[]) Array.newInstance(type, count);
        for (int i = 0; i < count; i++) {
            Object element = CollectionCoercion.fit(type, in.value());
            if (element != null && !type.isInstance(element)) {
                throw in.damaged("an element of " + type.getName() + "[] is a "
                        + element.getClass().getName());
            }
            elements[i] = element;
        }
        return in.isClassless() ? new Classless("[L" + stored.name() + ";", elements) : elements;
    }
}
