package io.akkord.execution.value.bean;

import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which types may stand as fields in a class that Jackson writes. */
public final class BeanTypes {

    private static final Set<String> JDK = Set.of(
            "java.lang.Boolean",
            "java.lang.Byte",
            "java.lang.Short",
            "java.lang.Character",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Float",
            "java.lang.Double",
            "java.lang.String",
            "java.math.BigInteger",
            "java.math.BigDecimal",
            "java.net.URI",
            "java.util.Date",
            "java.util.Locale",
            "java.util.Optional",
            "java.util.OptionalDouble",
            "java.util.OptionalInt",
            "java.util.OptionalLong",
            "java.util.UUID",
            "java.util.concurrent.atomic.AtomicBoolean",
            "java.util.concurrent.atomic.AtomicInteger",
            "java.util.concurrent.atomic.AtomicLong");

    /** Of which Jackson brings back each value. */
    private static final Set<String> PLAIN = Set.of(
            "java.lang.Boolean",
            "java.lang.Byte",
            "java.lang.Short",
            "java.lang.Character",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Float",
            "java.lang.Double",
            "java.lang.String",
            "java.time.Duration",
            "java.time.Instant",
            "java.time.LocalDate",
            "java.time.LocalDateTime",
            "java.util.UUID");

    private BeanTypes() {}

    /** Why fields of the type cannot travel; empty if they can. */
    static Optional<String> refusal(Class<?> type) {
        if (type.isPrimitive()
                || Enum.class.isAssignableFrom(type)
                || JDK.contains(type.getName())
                || type.getName().startsWith("java.time.")) {
            return Optional.empty();
        }
        return RefusedClasses.reason(type);
    }

    /** Whether a field belongs to what an object is: not if it is transient, or Jackson is told to ignore it. */
    public static boolean isState(Field field) {
        JsonIgnore ignored = field.getAnnotation(JsonIgnore.class);
        JsonIgnoreProperties names = field.getDeclaringClass().getAnnotation(JsonIgnoreProperties.class);
        return !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && !field.isSynthetic()
                && (ignored == null || !ignored.value())
                && (names == null || !Arrays.asList(names.value()).contains(field.getName()));
    }

    /** Whether the field or its getter or setter has Jackson's annotation for a reference to the object that contains its own. */
    public static boolean isBackReference(Field field) {
        return field.isAnnotationPresent(JsonBackReference.class)
                || Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                        .anyMatch(method -> method.isAnnotationPresent(JsonBackReference.class)
                                && method.getName().replaceFirst("^[gs]et", "").equalsIgnoreCase(field.getName()));
    }

    /**
     * Whether each object of the class comes back from Jackson if one does, and its lists hold what they are declared with: it
     * has fields of scalar types and lists of such only, with a name of their own each, and tells Jackson nothing.
     */
    public static boolean isPlain(Class<?> type) {
        Set<String> names = new HashSet<>();
        if (Arrays.stream(type.getDeclaredConstructors()).noneMatch(each -> each.getParameterCount() == 0)) {
            return false;
        }
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            if (tellsSomething(each)) {
                return false;
            }
            for (Field field : each.getDeclaredFields()) {
                if (isState(field)
                        && !(names.add(field.getName())
                                && field.getAnnotations().length == 0
                                && (isPlainField(field.getType()) || plainElement(field) != null))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Whether Jackson loses something of nearly each object of the class: the place that a time belongs to. */
    public static boolean isLost(Class<?> type) {
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (isState(field)
                        && (field.getType() == ZonedDateTime.class || field.getType() == OffsetDateTime.class)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The class of the elements of a list that is declared with a plain one; null for any other field. */
    public static @Nullable Class<?> plainElement(Field field) {
        return field.getType() == List.class
                        && field.getGenericType() instanceof ParameterizedType list
                        && list.getActualTypeArguments()[0] instanceof Class<?> element
                        && isPlainField(element)
                ? element
                : null;
    }

    /** Whether the class, or a constructor or method of it, has an annotation, which may be one for Jackson. */
    private static boolean tellsSomething(Class<?> type) {
        return Stream.of(new AnnotatedElement[] {type}, type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream)
                .anyMatch(each -> each.getAnnotations().length > 0);
    }

    private static boolean isPlainField(Class<?> type) {
        return type.isPrimitive()
                || PLAIN.contains(type.getName())
                || (type.isEnum()
                        && !tellsSomething(type)
                        && Arrays.stream(type.getDeclaredFields()).noneMatch(each -> each.getAnnotations().length > 0));
    }
}
