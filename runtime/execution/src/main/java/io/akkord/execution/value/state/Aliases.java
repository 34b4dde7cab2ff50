package io.akkord.execution.value.state;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.akkord.api.Blob;
import io.akkord.api.OperationRefusedException;
import io.akkord.execution.value.bean.RefusedClasses;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a changeable object that stands in two places of one value: whoever reads the value would get two. */
public final class Aliases {

    /**
     * @param isChangeable whether objects of the class can be changed themselves, whatever they hold
     * @param fields those that travel and hold objects
     */
    private record Shape(boolean isChangeable, List<Field> fields) {}

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            if (type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
                return new Shape(!type.getName().matches(".*(Immutable|Empty|Singleton|FixedList).*"), List.of());
            }
            if (RefusedClasses.isJdk(type) || type == Blob.class || Enum.class.isAssignableFrom(type)) {
                return new Shape(type.getSimpleName().matches("Atomic.*|StringBuilder|BitSet"), List.of());
            }
            List<Field> fields = Stream.<Class<?>>iterate(
                            type, each -> !RefusedClasses.isJdk(each), Class::getSuperclass)
                    .flatMap(each -> Stream.of(each.getDeclaredFields()))
                    .filter(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
                            && !field.isAnnotationPresent(JsonIgnore.class))
                    .toList();
            return new Shape(
                    fields.stream().anyMatch(field -> !Modifier.isFinal(field.getModifiers())),
                    fields.stream()
                            .filter(field -> !field.getType().isPrimitive() && field.trySetAccessible())
                            .toList());
        }
    };

    private final IdentityHashMap<Object, String> places = new IdentityHashMap<>();

    private Aliases() {}

    /**
     * Looks through a value that can travel.
     *
     * @throws OperationRefusedException with both places, if there is such an object
     */
    public static void refuse(@Nullable Object value) {
        new Aliases().visit(value, "the value itself");
    }

    private void visit(@Nullable Object value, String place) {
        if (value == null) {
            return;
        }
        Shape shape = SHAPES.get(value.getClass());
        String other = shape.isChangeable() ? places.put(value, place) : null;
        if (other != null) {
            throw new OperationRefusedException("the same " + value.getClass().getSimpleName() + " is in " + other
                    + " and in " + place + ", and would become two objects when decoded; keep it in one place, and its"
                    + " key or index in the other");
        }
        for (Field field : shape.fields()) {
            visit(Fields.get(field, value), field.getName());
        }
        for (Object element : elements(value)) {
            visit(element, place);
        }
    }

    private static Collection<?> elements(Object value) {
        if (value instanceof Map<?, ?> map) {
            return Stream.concat(map.keySet().stream(), map.values().stream()).toList();
        }
        if (value instanceof Object[] array) {
            return Arrays.asList(array);
        }
        if (value instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return value instanceof Collection<?> collection ? collection : List.of();
    }
}
