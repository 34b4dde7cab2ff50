package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Task;
import io.akkord.api.internal.Snapshot;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.FrozenValue;
import io.akkord.execution.value.Immutability;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.CollectionCoercion;
import java.lang.invoke.SerializedLambda;
import java.lang.ref.WeakReference;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the mutable values of a task as they are when it is built. A value that is unchanged at the submission is
 * encoded as if there were no snapshot. Akkord's libraries change nothing that they have given to a task, so their
 * values get none. Safe for use by several threads.
 */
public final class Snapshots implements Snapshot.Taker {

    private static final Set<Class<?>> SCALARS = Set.of(String.class, Integer.class, Long.class, Double.class);

    /** After so many equal comparisons, and so many bytes, the values of one function object are compared only at the submission. */
    private static final int MIN_COMPARISONS = 32;

    private static final long MIN_COMPARED_BYTES = 64 << 20;

    private static final ClassValue<Boolean> IS_OF_LIBRARY = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return StableNames.isOfLibrary(type);
        }
    };

    /** A generic record, such as a pair, holds the user's objects. */
    private static final ClassValue<Boolean> IS_OWNED_BY_LIBRARY = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return IS_OF_LIBRARY.get(type) && !(type.isRecord() && type.getTypeParameters().length > 0);
        }
    };

    private static final ClassValue<Boolean> MAY_CAPTURE_MUTABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return !IS_OF_LIBRARY.get(type)
                    && (type.isRecord() || type.isHidden())
                    && Stream.of(type.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()))
                            .map(Field::getType)
                            .anyMatch(held -> !held.isPrimitive() && !SCALARS.contains(held));
        }
    };

    /** Stands for an operation that was found to need no snapshot. */
    private static final OfCaptured IMMUTABLE = new OfCaptured(new FrozenValue[0]);

    private static final StackWalker CALLERS = StackWalker.getInstance(
            Set.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.DROP_METHOD_INFO), 8);

    private static final LargeValues LARGE_VALUES = new LargeValues();
    private static final ThreadLocal<Recent<OfCaptured>> OPERATIONS = ThreadLocal.withInitial(Recent::new);

    private static volatile WeakReference<ValueCodec> latest = new WeakReference<>(null);

    /** A task is built without a session, so it uses the serializers and instances of the one that was started last. */
    public static void use(ValueCodec codec) {
        latest = new WeakReference<>(codec);
    }

    private static ValueCodec codec() {
        ValueCodec codec = latest.get();
        if (codec == null) {
            codec = new ValueCodec(AllowList.everything(), ProgramClasses.ofThisThread());
            use(codec);
        }
        return codec;
    }

    private record OfValue(FrozenValue state) implements Snapshot {}

    private static final class OfCaptured implements Snapshot {
        /** By the position of the captured value, or only that of a record that is the function. */
        final @Nullable FrozenValue[] states;

        /** How many further tasks have found the values unchanged. */
        int comparisons;

        /** Whether tasks have taken it without a comparison, which would read a large value for each of them. */
        volatile boolean isShared;

        volatile boolean isSubmitted;

        OfCaptured(@Nullable FrozenValue[] states) {
            this.states = states;
        }

        boolean isTrusted() {
            return !isSubmitted
                    && comparisons >= MIN_COMPARISONS
                    && comparisons
                                    * Stream.of(states)
                                            .filter(Objects::nonNull)
                                            .mapToLong(FrozenValue::size)
                                            .sum()
                            >= MIN_COMPARED_BYTES;
        }
    }

    @Override
    public @Nullable Snapshot ofValue(Object value, @Nullable Operation reader) {
        if ((reader != null && IS_OF_LIBRARY.get(reader.getClass()))
                || !isMutable(value)
                || (reader == null && isCalledByLibrary())) {
            return null;
        }
        FrozenValue state = freeze(value);
        return state == null ? null : new OfValue(state);
    }

    private static boolean isCalledByLibrary() {
        return CALLERS.walk(frames -> frames.map(StackWalker.StackFrame::getDeclaringClass)
                .dropWhile(type -> type == Snapshots.class || type == Snapshot.class || type == Task.class)
                .findFirst()
                .filter(IS_OF_LIBRARY::get)
                .isPresent());
    }

    private static boolean isMutable(Object value) {
        return !IS_OWNED_BY_LIBRARY.get(value.getClass()) && !Immutability.of(value);
    }

    private static @Nullable FrozenValue freeze(Object value) {
        try {
            FrozenValue state = LARGE_VALUES.find(value);
            if (state != null && state.matches(value)) {
                return state;
            }
            ValueCodec codec = codec();
            if (codec.instances().nameOf(value) != null) {
                return null;
            }
            state = new FrozenValue(value, codec);
            if (state.isLarge()) {
                LARGE_VALUES.add(value, state);
            }
            return state;
        } catch (RuntimeException _) {
            // The submission refuses the value with its path, unless only its session knows how to encode it.
            return freezeHashCode(value);
        }
    }

    private static @Nullable FrozenValue freezeHashCode(Object value) {
        try {
            return FrozenValue.ofHashCode(value);
        } catch (RuntimeException | StackOverflowError cyclic) {
            return null;
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Snapshot ofCaptured(Operation operation) {
        if (!MAY_CAPTURE_MUTABLE.get(operation.getClass())) {
            return null;
        }
        OfCaptured known = OPERATIONS.get().find(operation);
        if (known == IMMUTABLE) {
            return null;
        }
        if (known != null && known.isTrusted()) {
            known.isShared = true;
            return known;
        }
        @Nullable Object[] values = capturedBy(operation);
        @Nullable FrozenValue[] states = new FrozenValue[values.length];
        boolean isAny = false;
        boolean isLarge = false;
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            FrozenValue state = value != null && isMutable(value) ? freeze(value) : null;
            states[i] = state;
            isAny |= state != null;
            isLarge |= state != null && state.isLarge();
        }
        if (known != null && !known.isSubmitted && Arrays.equals(known.states, states)) {
            known.comparisons++;
            return known;
        }
        OfCaptured snapshot = isAny ? new OfCaptured(states) : IMMUTABLE;
        if (isLarge || !isAny) {
            OPERATIONS.get().add(operation, snapshot);
        }
        return isAny ? snapshot : null;
    }

    private static @Nullable Object[] capturedBy(Operation operation) {
        if (operation.getClass().isRecord()) {
            return new Object[] {operation};
        }
        SerializedLambda lambda = LambdaSource.of(operation).describe(operation);
        @Nullable Object[] values = new Object[lambda == null ? 0 : lambda.getCapturedArgCount()];
        for (int i = 0; lambda != null && i < values.length; i++) {
            values[i] = lambda.getCapturedArg(i);
        }
        return values;
    }

    /** Returns the value or the operation itself if it is as in the snapshot, and otherwise a copy that is. */
    static Object restore(Snapshot snapshot, Object present, ValueCodec codec) {
        if (snapshot instanceof OfValue(FrozenValue state)) {
            return isAsFrozen(state, present, codec) ? present : state.thaw(codec);
        }
        OfCaptured captured = (OfCaptured) snapshot;
        captured.isSubmitted = true;
        @Nullable Object[] values = capturedBy((Operation) present);
        boolean isChanged = false;
        for (int i = 0; i < values.length; i++) {
            FrozenValue state = captured.states[i];
            if (state != null && !isAsFrozen(state, Objects.requireNonNull(values[i]), codec)) {
                if (captured.isShared) {
                    throw new OperationRefusedException(
                            "several tasks have one function, whose large captured "
                                    + Objects.requireNonNull(values[i])
                                            .getClass()
                                            .getSimpleName()
                                    + " has changed since the first of them was built; pass it as an argument, or capture a copy");
                }
                values[i] = state.thaw(codec);
                isChanged = true;
            }
        }
        return !isChanged
                ? present
                : present.getClass().isRecord()
                        ? Objects.requireNonNull(values[0])
                        : lambda(present.getClass(), values);
    }

    /** An instance never travels, so its changes are no concern. */
    private static boolean isAsFrozen(FrozenValue state, Object value, ValueCodec codec) {
        return state.matches(value) || codec.instances().nameOf(value) != null;
    }

    private static Object lambda(Class<?> type, @Nullable Object[] captured) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            Class<?>[] declared = constructor.getParameterTypes();
            for (int i = 0; i < declared.length; i++) {
                captured[i] = CollectionCoercion.fit(declared[i], captured[i]);
            }
            return constructor.newInstance(captured);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new OperationRefusedException(
                    "a value that a lambda has captured has changed since its task was built, and cannot be"
                            + " restored (" + e + "); pass it as an argument, or capture a copy");
        }
    }

    /** What one thread has noted for the last few objects. It keeps neither them nor the notes alive. */
    private static final class Recent<T> {
        private record Entry<T>(WeakReference<Object> key, WeakReference<T> note) {}

        @SuppressWarnings({"unchecked", "rawtypes"})
        private final @Nullable Entry<T>[] entries = new Entry[8];

        private int next;

        @Nullable
        T find(Object key) {
            for (int age = 1; age <= entries.length; age++) {
                Entry<T> entry = entries[Math.floorMod(next - age, entries.length)];
                if (entry != null && entry.key().refersTo(key)) {
                    return entry.note().get();
                }
            }
            return null;
        }

        void add(Object key, T note) {
            entries[next] = new Entry<>(new WeakReference<>(key), new WeakReference<>(note));
            next = (next + 1) % entries.length;
        }
    }
}
