package io.akkord.execution.value.convert;

import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.state.Fields;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds what a serializer has changed in an object, apart from the changes that the user's annotations ask for. */
final class Difference {

    private static final Optional<String> HERE = Optional.of("");

    /** Annotations with which a user chooses to store less than a member or a class has. */
    private static final String DELIBERATE = "com\\.fasterxml\\.jackson\\..*\\.Json"
            + "(Ignore|IgnoreType|Serialize|Deserialize|Format|Value|View|Filter|Include|BackReference)";

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

    private Difference() {}

    /** Returns the path of the first member that differs. */
    static Optional<String> between(Object given, Object copy) {
        return new Difference().of(given, copy);
    }

    @SuppressWarnings("ReferenceEquality")
    private Optional<String> of(@Nullable Object given, @Nullable Object copy) {
        if (given == copy) {
            return Optional.empty();
        }
        if (given == null || copy == null) {
            return HERE;
        }
        if (given instanceof Map<?, ?> map) {
            return copy instanceof Map<?, ?> other ? ofMaps(map, other) : HERE;
        }
        if (given instanceof Collection<?> elements) {
            return copy instanceof Collection<?> other ? ofCollections(elements, other) : HERE;
        }
        if (given instanceof Object[] array && copy instanceof Object[] other) {
            return ofCollections(Arrays.asList(array), Arrays.asList(other));
        }
        if (given instanceof Optional<?> optional && copy instanceof Optional<?> other) {
            return of(optional.orElse(null), other.orElse(null));
        }
        Class<?> type = given.getClass();
        if (RefusedClasses.isJdk(type) || type.isArray() || type.isEnum()) {
            return Objects.deepEquals(given, copy) ? Optional.empty() : HERE;
        }
        // The representation of an actor reference or of a Scala collection is not its value.
        if (type != copy.getClass() || type.getName().matches("(akka|scala)\\..*")) {
            return given.equals(copy) ? Optional.empty() : HERE;
        }
        return seen.add(copy) && !isDeliberate(type) ? ofFields(given, copy) : Optional.empty();
    }

    private Optional<String> ofFields(Object given, Object copy) {
        for (Field field : Fields.of(given.getClass())) {
            Optional<String> path = BeanTypes.isState(field) && !Fields.isCache(field)
                    ? of(Fields.get(field, given), Fields.get(field, copy))
                    : Optional.empty();
            if (path.isPresent() && !isDeliberate(field)) {
                return Optional.of("." + field.getName() + path.get());
            }
        }
        return Optional.empty();
    }

    private Optional<String> ofMaps(Map<?, ?> given, Map<?, ?> copy) {
        boolean isOrdered = given instanceof LinkedHashMap<?, ?> || given instanceof SortedMap<?, ?>;
        if (!given.keySet().equals(copy.keySet())
                || (given instanceof SortedMap<?, ?> sorted && sorted.comparator() != null)
                || (isOrdered && !new ArrayList<>(given.keySet()).equals(new ArrayList<>(copy.keySet())))) {
            return HERE;
        }
        return given.entrySet().stream()
                .flatMap(entry -> of(entry.getValue(), copy.get(entry.getKey())).stream())
                .findFirst()
                .map(path -> "[a key]" + path);
    }

    private Optional<String> ofCollections(Collection<?> given, Collection<?> copy) {
        if (given.size() != copy.size()
                || given instanceof Set<?> != copy instanceof Set<?>
                || (given instanceof SortedSet<?> sorted && sorted.comparator() != null)) {
            return HERE;
        }
        if (given instanceof Set<?> && !(given instanceof LinkedHashSet<?> || given instanceof SortedSet<?>)) {
            return given.containsAll(copy) ? Optional.empty() : HERE;
        }
        List<?> others = new ArrayList<>(copy);
        int place = 0;
        for (Object element : given) {
            Optional<String> path = of(element, others.get(place));
            if (path.isPresent()) {
                return Optional.of("[" + place + "]" + path.get());
            }
            place++;
        }
        return Optional.empty();
    }

    private static boolean isDeliberate(Class<?> type) {
        return has(type, ".*\\.Json(Serialize|Deserialize)")
                || Stream.of(type.getDeclaredMethods()).anyMatch(method -> has(method, ".*\\.JsonValue"));
    }

    private static boolean isDeliberate(Field field) {
        return has(field, DELIBERATE)
                || has(field.getType(), ".*\\.JsonIgnoreType")
                || Stream.of(field.getDeclaringClass().getDeclaredMethods())
                        .filter(method -> method.getName()
                                .replaceFirst("^([gs]et|is)", "")
                                .equalsIgnoreCase(field.getName()))
                        .anyMatch(method -> has(method, DELIBERATE));
    }

    private static boolean has(AnnotatedElement element, String annotation) {
        return Stream.of(element.getAnnotations())
                .anyMatch(each -> each.annotationType().getName().matches(annotation));
    }
}
