package io.akkord.execution.operation;

import io.akkord.api.Operation;
import io.akkord.api.internal.StateCodec;
import io.akkord.api.internal.TaskCodec;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.CapturedValues;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.TableCodec;
import io.akkord.execution.value.ValueCodec;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the operations of Akkord's libraries get of a graph's code. */
final class LibraryCodec extends TaskCodec implements StateCodec {
    private final OperationResolver resolver;
    private final ValueCodec codec;

    /** By their names. The JVM compiles each handle anew that is called often, so tasks share those that have captured nothing. */
    private final Map<ByteBuffer, Operation> stateless = new ConcurrentHashMap<>();

    LibraryCodec(OperationResolver resolver, ValueCodec codec) {
        this.resolver = resolver;
        this.codec = codec;
    }

    /** The name is part of a value, whose bytes must be the same in every version of the cluster. */
    static byte[] nameOf(OperationSpec function) {
        PackedWriter out = new PackedWriter();
        TableCodec.write(out, CapturedValues.withoutLayouts(function));
        return out.toBytes();
    }

    /** Calls an operation with this as the current codec. */
    @Nullable
    Object invoke(MethodHandle operation, @Nullable Object[] arguments) throws Throwable {
        return bind(this).call(() -> (Object) operation.invokeExact(arguments));
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return codec.encode(value);
    }

    @Override
    public @Nullable Object decode(byte[] bytes) {
        return codec.decodeExactly(bytes);
    }

    @Override
    public @Nullable Object copy(@Nullable Object value) {
        return codec.copy(value);
    }

    @Override
    public byte[] encodeKey(@Nullable Object key) {
        return codec.encodeKey(key);
    }

    @Override
    public byte[] encodeState(@Nullable Object value, Set<Class<?>> classes) {
        return codec.encodeState(value, classes);
    }

    @Override
    public @Nullable Object decodeState(byte[] bytes) {
        return codec.decodeState(bytes);
    }

    @Override
    public Optional<Class<?>> findClass(String name) {
        try {
            return Optional.of(Class.forName(name, false, codec.loader()));
        } catch (ClassNotFoundException | LinkageError missing) {
            return Optional.empty();
        }
    }

    @Override
    public Operation function(byte[] name) {
        OperationSpec spec = TableCodec.readOperation(new PackedReader(name));
        return spec.captured().length == 0
                ? stateless.computeIfAbsent(ByteBuffer.wrap(name), unknown -> resolve(spec))
                : resolve(spec);
    }

    private Operation resolve(OperationSpec spec) {
        return HandleFunctions.of(resolver.resolvePortable(spec));
    }
}
