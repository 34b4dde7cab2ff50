package io.akkord.stream.internal.state;

import io.akkord.api.internal.StateCodec;
import io.akkord.stream.value.StreamException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The classes that an operator's state has held. As long as they are unchanged, a start need not read the state to know that it fits.
 *
 * @param classes the fingerprint of each class, which covers the declared types of its fields
 * @param keyRecords a hash of the components of each record in a key, on which the key's bytes depend
 * @param sample is empty, or holds one encoded state and one record. A function whose type of state is erased can be tried on them
 * @param keyParts the {@link KeyTypes} that were seen, in ascending order
 */
public record StateSchema(
        Map<String, Integer> classes,
        Map<String, Integer> keyRecords,
        List<byte[]> sample,
        Optional<List<String>> keyParts) {

    public static final StateSchema EMPTY = new StateSchema(Map.of(), Map.of(), List.of(), Optional.empty());

    private static final ClassValue<Integer> FINGERPRINTS = new ClassValue<>() {
        @Override
        protected Integer computeValue(Class<?> type) {
            Set<String> fields = new TreeSet<>();
            describe(type, new HashSet<>(), fields);
            return List.copyOf(fields).hashCode();
        }
    };

    static StateSchema of(Set<Class<?>> keyClasses, Set<Class<?>> valueClasses) {
        Map<String, Integer> classes = new TreeMap<>();
        Map<String, Integer> keyRecords = new TreeMap<>();
        Stream.concat(keyClasses.stream(), valueClasses.stream())
                .forEach(type -> classes.put(type.getName(), FINGERPRINTS.get(type)));
        keyClasses.stream().filter(Class::isRecord).forEach(type -> keyRecords.put(type.getName(), components(type)));
        return new StateSchema(classes, keyRecords, List.of(), Optional.empty());
    }

    private static int components(Class<?> type) {
        return Arrays.toString(type.getRecordComponents()).hashCode();
    }

    private static void describe(@Nullable Type type, Set<Class<?>> seen, Set<String> fields) {
        if (type instanceof ParameterizedType generic) {
            describe(generic.getRawType(), seen, fields);
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> describe(argument, seen, fields));
        } else if (type instanceof Class<?> plain && !plain.getName().startsWith("java.") && seen.add(plain)) {
            describe(plain.isArray() ? plain.getComponentType() : plain.getSuperclass(), seen, fields);
            for (Field field : plain.getDeclaredFields()) {
                if (field.isEnumConstant() || (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0) {
                    fields.add(field.toGenericString() + Arrays.toString(field.getAnnotations()));
                    describe(field.getGenericType(), seen, fields);
                }
            }
        }
    }

    public boolean isEmpty() {
        return classes.isEmpty() && keyRecords.isEmpty() && sample.isEmpty() && keyParts.isEmpty();
    }

    public StateSchema withSample(List<byte[]> other) {
        return new StateSchema(classes, keyRecords, other, keyParts);
    }

    public Set<String> keyTypes() {
        return new TreeSet<>(keyParts.orElse(List.of()));
    }

    public StateSchema withKeyTypes(Set<String> types) {
        return new StateSchema(
                classes, keyRecords, sample, types.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(types)));
    }

    /** Adds what only the other one has. */
    public StateSchema plus(StateSchema other) {
        StateSchema both = new StateSchema(
                new TreeMap<>(other.classes),
                new TreeMap<>(other.keyRecords),
                sample.isEmpty() ? other.sample : sample,
                Optional.empty());
        both.classes.putAll(classes);
        both.keyRecords.putAll(keyRecords);
        Set<String> types = keyTypes();
        types.addAll(other.keyTypes());
        return both.withKeyTypes(types);
    }

    /** Leaves out the classes and the types of keys that the other one names. */
    public StateSchema minus(StateSchema other) {
        StateSchema rest = EMPTY.plus(this);
        rest.classes.keySet().removeAll(other.classes.keySet());
        rest.keyRecords.keySet().removeAll(other.keyRecords.keySet());
        Set<String> types = keyTypes();
        types.removeAll(other.keyTypes());
        return rest.withKeyTypes(types);
    }

    /** The same classes as the running code defines them, without those that it lacks and without the sample. */
    public StateSchema current() {
        return of(find(keyRecords), find(classes)).withKeyTypes(keyTypes());
    }

    private static Set<Class<?>> find(Map<String, Integer> named) {
        return named.keySet().stream()
                .flatMap(name -> StateCodec.current().findClass(name).stream())
                .collect(Collectors.toSet());
    }

    /** Guards against a jar that was replaced on a worker. Stored keys would not be found, and nothing else would notice. */
    public void requireSameKeys() {
        keyRecords.forEach((name, stored) -> {
            if (!StateCodec.current()
                    .findClass(name)
                    .map(StateSchema::components)
                    .equals(Optional.of(stored))) {
                throw new StreamException(
                        "the record " + name + " is part of a key and has changed on this worker, so its"
                                + " state would not be found; restore the record, and resume the stream");
            }
        });
    }
}
