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
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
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

    private record Reading(@Nullable Object value, OptionalInt checksum) {}

    private final Field field;
    private final String name;
    private final boolean isSetting;
    private final boolean isOfShell;
    private final Set<Integer> submitted;
    private volatile @Nullable Reading last;

    private StaticField(Field field, boolean isAssigned) {
        this.field = field;
        this.name = field.getDeclaringClass().getName() + "." + field.getName();
        this.isSetting = !isAssigned;
        this.isOfShell = ClassFile.isOfShell(name);
        this.submitted = SUBMITTED
                .get(field.getDeclaringClass())
                .computeIfAbsent(field.getName(), _ -> ConcurrentHashMap.newKeySet());
    }

    /**
     * Returns nothing for a field that is not compared.
     *
     * @param isAssigned whether the operation can assign it too
     */
    static Optional<StaticField> of(Class<?> owner, String name, boolean isAssigned) {
        try {
            Field field = owner.getDeclaredField(name);
            if (Modifier.isFinal(field.getModifiers())
                    || field.isSynthetic()
                    || field.isAnnotationPresent(ProcessLocal.class)) {
                return Optional.empty();
            }
            field.setAccessible(true);
            return Optional.of(new StaticField(field, isAssigned));
        } catch (NoSuchFieldException | InaccessibleObjectException | NoClassDefFoundError _) {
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
        if (reading.checksum().isEmpty() || (!isSetting && isUnset(reading.value()))) {
            return Optional.empty();
        }
        if (submitted.size() >= MAX_SUBMITTED) {
            submitted.clear();
        }
        submitted.add(reading.checksum().getAsInt());
        return Optional.of(new StaticValue(name, reading.checksum().getAsInt(), isSetting));
    }

    private static boolean isUnset(@Nullable Object value) {
        return value == null || value.equals(false) || (value instanceof Number number && number.doubleValue() == 0);
    }

    /** Whether this process has another value than the client. A client's own process reads whatever it has set since. */
    boolean differsFrom(StaticValue client) {
        if (submitted.contains(client.checksum())) {
            return false;
        }
        OptionalInt own = read().checksum();
        // A pool or a client may exist only on the workers.
        return own.isPresent()
                ? own.getAsInt() != client.checksum()
                : !checksum(null).equals(OptionalInt.of(client.checksum()));
    }

    private Reading read() {
        Object value;
        try {
            value = field.get(null);
        } catch (IllegalAccessException | LinkageError onlyOnWorkers) {
            return new Reading(null, OptionalInt.empty());
        }
        Reading known = last;
        if (known != null && known.checksum().isPresent() && Objects.equals(known.value(), value)) {
            return known;
        }
        Reading reading = new Reading(value, isPlain(value) ? checksum(value) : OptionalInt.empty());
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
            byte[] encoded = CODEC.encodeKey(value instanceof Path || value instanceof File ? value.toString() : value);
            return OptionalInt.of((int)
                    Sha256.prefix(new PackedWriter().text(name).bytes(encoded).toBytes()));
        } catch (OperationRefusedException _) {
            return OptionalInt.empty();
        }
    }
}
