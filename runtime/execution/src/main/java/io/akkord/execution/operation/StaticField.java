package io.akkord.execution.operation;

import io.akkord.api.OperationRefusedException;
import io.akkord.api.ProcessLocal;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.StaticValue;
import io.akkord.core.packed.Sha256;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.bytecode.ClassFile;
import io.akkord.execution.value.Immutability;
import io.akkord.execution.value.ValueCodec;
import java.io.File;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A static field that an operation can read, and whose value a worker compares with the client's. Safe for use by several threads. */
final class StaticField {

    private static final int MAX_SUBMITTED = 65_536;

    /** By the name of a field, the checksums that this process has put into graphs. */
    private static final ClassValue<Map<String, Set<Integer>>> SUBMITTED = new ClassValue<>() {
        @Override
        protected Map<String, Set<Integer>> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private static final ValueCodec CODEC = new ValueCodec(AllowList.everything(), StaticField.class.getClassLoader());

    /** @param isShared whether the object is made for several threads, so that other operations are likely to change it */
    private record Reading(@Nullable Object value, OptionalInt checksum, boolean isShared) {}

    private static final Reading NOT_COMPARED = new Reading(null, OptionalInt.empty(), false);

    private final Field field;
    private final String name;
    private final boolean isSetting;
    private final boolean isOnlyRead;
    private final boolean isOfShell;
    private final Set<Integer> submitted;
    private volatile @Nullable Reading last;

    /**
     * @param isAssigned whether the operation can assign the field too
     * @param isOnlyRead whether its type is one of mutable objects, which the operation leaves as they are, unlike a cache
     */
    StaticField(Field field, boolean isAssigned, boolean isOnlyRead) {
        this.field = field;
        this.isOnlyRead = isOnlyRead && !isAssigned;
        this.name = field.getDeclaringClass().getName() + "." + field.getName();
        this.isSetting = !isAssigned;
        this.isOfShell = ClassFile.isOfShell(name);
        this.submitted = SUBMITTED
                .get(field.getDeclaringClass())
                .computeIfAbsent(field.getName(), _ -> ConcurrentHashMap.newKeySet());
    }

    /** Returns nothing for a field that is never compared. */
    static Optional<Field> find(Class<?> owner, String name) {
        try {
            return Optional.of(owner.getDeclaredField(name))
                    .filter(field -> !field.isSynthetic()
                            && !field.isAnnotationPresent(ProcessLocal.class)
                            && field.trySetAccessible());
        } catch (NoSuchFieldException | NoClassDefFoundError _) {
            return Optional.empty();
        }
    }

    String name() {
        return name;
    }

    /**
     * Returns what a graph stores of the field, or nothing if its value is not compared.
     *
     * @param withState whether a field that is no setting counts, which it does only once it has been set
     */
    Optional<StaticValue> submit(boolean withState) {
        if (!isSetting && !withState) {
            return Optional.empty();
        }
        Reading reading = read();
        boolean isState = !isSetting || reading.isShared();
        if (reading.checksum().isEmpty() || (isState && (!withState || isUnset(reading.value())))) {
            return Optional.empty();
        }
        if (submitted.size() >= MAX_SUBMITTED) {
            submitted.clear();
        }
        submitted.add(reading.checksum().getAsInt());
        return Optional.of(new StaticValue(name, reading.checksum().getAsInt(), !isState));
    }

    private static boolean isUnset(@Nullable Object value) {
        return value == null
                || value.equals(false)
                || (value instanceof Contents contents && contents.size() == 0)
                || (value instanceof Number number && number.doubleValue() == 0);
    }

    /** Whether this process has another value than the client. A client's own process reads whatever it has set since. */
    boolean differsFrom(StaticValue client) {
        if (submitted.contains(client.checksum())) {
            return false;
        }
        Reading own = read();
        OptionalInt expected = OptionalInt.of(client.checksum());
        // A pool, a client or a table may exist only on the workers.
        boolean isPlain = own.checksum().isPresent() && !(own.value() instanceof Contents);
        return !own.checksum().equals(expected) && (isPlain || !checksum(null).equals(expected));
    }

    private Reading read() {
        Object value;
        try {
            value = field.get(null);
        } catch (IllegalAccessException | LinkageError onlyOnWorkers) {
            return NOT_COMPARED;
        }
        boolean isShared = false;
        if (isOnlyRead && value != null && (value instanceof Enum || !isPlain(value))) {
            isShared = value.getClass().getName().startsWith("java.util.concurrent.");
            value = Contents.of(value).orElse(null);
            if (value == null) {
                return NOT_COMPARED;
            }
        } else if (Modifier.isFinal(field.getModifiers())) {
            return NOT_COMPARED;
        }
        Reading known = last;
        if (known != null && known.checksum().isPresent() && Objects.equals(known.value(), value)) {
            return known;
        }
        Reading reading = new Reading(
                value, value instanceof Contents || isPlain(value) ? checksum(value) : OptionalInt.empty(), isShared);
        last = reading.checksum().isPresent() ? reading : null;
        return reading;
    }

    /** All variables of a shell travel to workers, so they belong to the work. */
    private boolean isPlain(@Nullable Object value) {
        return isOfShell || value instanceof Path || value instanceof File || Immutability.of(value);
    }

    /** It has only 32 bits, so it says little about a secret. */
    private OptionalInt checksum(@Nullable Object value) {
        try {
            return OptionalInt.of((int) hash(value));
        } catch (OperationRefusedException _) {
            return OptionalInt.empty();
        }
    }

    private long hash(@Nullable Object value) {
        Object plain = switch (value) {
            case Path _, File _ -> String.valueOf(value);
            case Contents contents when contents.size() == 0 -> null;
            case Contents contents ->
                Arrays.asList(
                        contents.size(),
                        contents.isOrdered()
                                ? contents.values()
                                : contents.values().stream()
                                        .mapToLong(this::hash)
                                        .sum());
            case null, default -> value;
        };
        return Sha256.prefix(
                new PackedWriter().text(name).bytes(CODEC.encodeKey(plain)).toBytes());
    }
}
