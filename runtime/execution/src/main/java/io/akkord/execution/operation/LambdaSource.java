package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.internal.reference.KotlinAdapters;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.naming.StableNames;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the compiler says of the lambda or method reference that a class was made for. Its private method {@code
 * writeReplace} gives the name of the method behind it and what it captured; nothing is serialized. Found once per class.
 */
final class LambdaSource {

    private static final ClassValue<LambdaSource> SOURCES = new ClassValue<>() {
        @Override
        protected LambdaSource computeValue(Class<?> type) {
            ProgramClasses.know(type);
            return new LambdaSource(type);
        }
    };

    private final @Nullable MethodHandle replacement;
    private final StableNames names;
    /** Finished specifications, if the class captures nothing and so always has the same; by the way they are called. */
    private final Map<OperationSpec.Kind, OperationSpec> known = new ConcurrentHashMap<>();

    private volatile @Nullable Long codeFingerprint;
    private volatile Optional<Reach.Result> reach = Optional.empty();

    private LambdaSource(Class<?> type) {
        this.names = new StableNames(type.getClassLoader());
        this.replacement = type.isHidden() || type.isSynthetic() ? replacement(type) : null;
    }

    static LambdaSource of(Operation operation) {
        return SOURCES.get(operation.getClass());
    }

    private static @Nullable MethodHandle replacement(Class<?> type) {
        try {
            Method method = type.getDeclaredMethod("writeReplace");
            method.setAccessible(true);
            return MethodHandles.lookup().unreflect(method).asType(MethodType.methodType(Object.class, Object.class));
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null;
        }
    }

    /** Name and captured arguments; null if the object is no lambda or method reference. */
    @Nullable
    SerializedLambda describe(Operation operation) {
        if (replacement == null) {
            return null;
        }
        Object described;
        try {
            described = replacement.invokeExact((Object) operation);
        } catch (Throwable e) {
            return null;
        }
        return described instanceof SerializedLambda lambda
                ? KotlinAdapters.bypass(operation.getClass(), lambda)
                : null;
    }

    /** How the classes are named that it speaks of. */
    StableNames names() {
        return names;
    }

    /** The finished specification, if there is one. */
    @Nullable
    OperationSpec known(OperationSpec.Kind kind) {
        return known.get(kind);
    }

    /** The fingerprint of the code behind the class, which is computed once. */
    long codeFingerprint(LongSupplier compute) {
        Long found = codeFingerprint;
        if (found == null) {
            found = compute.getAsLong();
            codeFingerprint = found;
        }
        return found;
    }

    /** What the code behind the class can reach, which is found once. */
    Optional<Reach.Result> reach(Supplier<Optional<Reach.Result>> find) {
        Optional<Reach.Result> found = reach;
        if (found.isEmpty()) {
            found = find.get();
            reach = found;
        }
        return found;
    }

    void know(OperationSpec spec) {
        known.put(spec.kind(), spec);
    }
}
