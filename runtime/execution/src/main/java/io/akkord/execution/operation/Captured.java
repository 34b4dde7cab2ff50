package io.akkord.execution.operation;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.graph.OperationSpec;
import io.akkord.execution.value.Immutability;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.CollectionCoercion;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Captured arguments as bytes: each with its length, one after the other; no bytes if there are none. */
final class Captured {

    private static final MethodHandle COPY = copy();

    private Captured() {}

    static byte[] encode(ValueCodec codec, SerializedLambda lambda, String shown) {
        PackedWriter out = new PackedWriter();
        for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
            String instance = CapturedInstances.nameOf(codec.instances(), lambda, i, shown);
            if (instance == null) {
                Object argument = i == 0 && CompactClasses.needsNoReceiver(lambda) ? null : lambda.getCapturedArg(i);
                String type = argument == null ? "null" : argument.getClass().getSimpleName();
                out.bytes(codec.encode(argument, shown + ": captured argument " + i + " (" + type + ")"));
            } else {
                out.bytes(InstanceReferences.encode(instance));
            }
        }
        return out.toBytes();
    }

    /**
     * The function with its captured arguments as its first ones.
     *
     * @param needsTarget whether the function is an instance method that a proxy cannot intercept
     */
    static MethodHandle bind(
            MethodHandle function, ValueCodec codec, OperationSpec spec, boolean shares, BooleanSupplier needsTarget) {
        PackedReader in = new PackedReader(spec.captured());
        MethodHandle bound = function;
        for (int i = 0; !in.atEnd(); i++) {
            byte[] argument = in.bytes();
            String instance = InstanceReferences.decode(argument).orElse(null);
            if (instance != null) {
                bound = bound.bindTo(CapturedInstances.find(
                        codec.instances(),
                        instance,
                        bound.type().parameterType(0),
                        i == 0 && needsTarget.getAsBoolean(),
                        spec));
                continue;
            }
            Object value = codec.decode(argument);
            bound = value == null && i == 0 && ReceiverCheck.isInstanceMethod(spec.methodKind())
                    ? bound.bindTo(CompactClasses.newReceiver(bound.type().parameterType(0)))
                    : bindOne(bound, codec, value, shares);
        }
        return bound;
    }

    /**
     * The function with its first argument. If that could be changed each call gets a copy, so that what one call does to it no
     * other one sees.
     *
     * @param shares whether the function changes nothing
     */
    static MethodHandle bindOne(MethodHandle function, ValueCodec codec, @Nullable Object value, boolean shares) {
        Class<?> declared = function.type().parameterType(0);
        if (shares || Immutability.of(value)) {
            return MethodHandles.insertArguments(function, 0, CollectionCoercion.fit(declared, value));
        }
        MethodHandle argument = MethodHandles.insertArguments(COPY, 0, codec, declared, value);
        return MethodHandles.collectArguments(function, 0, argument.asType(MethodType.methodType(declared)));
    }

    static @Nullable Object copy(ValueCodec codec, Class<?> declared, Object value) {
        return CollectionCoercion.fit(declared, codec.copy(value));
    }

    private static MethodHandle copy() {
        try {
            return MethodHandles.lookup()
                    .findStatic(
                            Captured.class,
                            "copy",
                            MethodType.methodType(Object.class, ValueCodec.class, Class.class, Object.class));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a method of Akkord is missing", e);
        }
    }
}
