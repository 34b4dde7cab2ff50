package io.akkord.table.internal.value;

import io.akkord.table.schema.TableException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks into declared types and records. */
public final class JavaTypes {
    private static final ClassValue<List<RecordComponent>> COMPONENTS = new ClassValue<>() {
        @Override
        protected List<RecordComponent> computeValue(Class<?> type) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            components.forEach(component -> component.getAccessor().setAccessible(true));
            return components;
        }
    };

    private static final Map<Class<?>, Class<?>> BOXES = Stream.<Class<?>>of(
                    boolean.class,
                    char.class,
                    byte.class,
                    short.class,
                    int.class,
                    long.class,
                    float.class,
                    double.class)
            .collect(Collectors.toMap(
                    type -> type, type -> MethodType.methodType(type).wrap().returnType()));

    private JavaTypes() {}

    /** Object for variables and wildcards. */
    static Class<?> raw(Type type) {
        if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }

    public static Class<?> boxed(Class<?> type) {
        return BOXES.getOrDefault(type, type);
    }

    /** A type argument, or the elements of an array. */
    static Type argument(Type type, int index) {
        if (type instanceof ParameterizedType generic) {
            return generic.getActualTypeArguments()[index];
        }
        return raw(type).isArray() ? raw(type).getComponentType() : Object.class;
    }

    public static List<RecordComponent> components(Class<?> type) {
        if (!type.isRecord() || COMPONENTS.get(type).isEmpty()) {
            throw new TableException(type.getTypeName()
                    + " is not a record with components; rows are created from records, with a column for"
                    + " each component");
        }
        return COMPONENTS.get(type);
    }

    public static @Nullable Object valueOf(RecordComponent component, Object record) {
        try {
            return component.getAccessor().invoke(record);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new TableException(nameOf(component) + " cannot be read from " + record + ": " + e, e);
        }
    }

    static String nameOf(RecordComponent component) {
        return component.getDeclaringRecord().getSimpleName() + "." + component.getName();
    }

    /** Of a collection or an array. */
    static Collection<?> elements(Object many) {
        return many instanceof Collection<?> collection
                ? collection
                : IntStream.range(0, Array.getLength(many))
                        .mapToObj(i -> Array.get(many, i))
                        .toList();
    }
}
