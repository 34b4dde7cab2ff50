package io.akkord.stream.internal.job;

import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.api.StableHash;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.reference.KotlinAdapters;
import io.akkord.bag.internal.exchange.Keys;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the functions and settings in a part of a program, alike in every JVM and build. A method reference counts by its name, a
 * record by its class and components, and both with the values that they have captured. A lambda counts only by these values, because a
 * recompilation may give its generated name to another lambda. Streams store these hashes, so they must never change.
 */
public final class FunctionHash {

    /** Leaves out the instructions of functions, so it recognizes a method reference whose method has been edited. */
    static final FunctionHash BY_NAME = new FunctionHash(_ -> 0);

    private final ToLongFunction<Operation> code;

    /** @param code is added to the hash of each function */
    public FunctionHash(ToLongFunction<Operation> code) {
        this.code = code;
    }

    long of(@Nullable Object part) {
        try {
            return hash(part) + (part instanceof Operation function ? code.applyAsLong(function) : 0);
        } catch (ReflectiveOperationException | InaccessibleObjectException | IllegalArgumentException unknown) {
            // Such a value does not help to tell operators apart.
            return 0;
        }
    }

    private long hash(@Nullable Object part) throws ReflectiveOperationException {
        return switch (part) {
            case Portable<?> function ->
                Arrays.hashCode(ApiAccess.INSTANCE.nameOf(
                        function,
                        own -> ByteBuffer.allocate(Long.BYTES).putLong(of(own)).array()));
            case Optional<?> optional -> of(optional.orElse(null));
            case List<?> parts ->
                parts.stream().mapToLong(this::of).reduce(1, (hash, next) -> StableHash.mix(hash + next));
            case Record record -> of(components(record));
            case null, default ->
                part instanceof Operation && part.getClass().isSynthetic() ? ofLambda(part) : Keys.hash(part);
        };
    }

    private static List<@Nullable Object> components(Record record) throws ReflectiveOperationException {
        List<@Nullable Object> parts = new ArrayList<>();
        parts.add(record.getClass().getSimpleName());
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            Object value = accessor.invoke(record);
            // A component that a later release adds is empty in the programs of this one.
            if (!Optional.empty().equals(value)) {
                parts.add(value);
            }
        }
        return parts;
    }

    private long ofLambda(Object function) throws ReflectiveOperationException {
        Method describe = function.getClass().getDeclaredMethod("writeReplace");
        describe.setAccessible(true);
        if (!(describe.invoke(function) instanceof SerializedLambda compiled)) {
            return 0;
        }
        SerializedLambda lambda = KotlinAdapters.bypass(function.getClass(), compiled);
        String method = lambda.getImplMethodName();
        return of(List.of(
                method.contains("$") ? "" : lambda.getImplClass() + "." + method,
                IntStream.range(0, lambda.getCapturedArgCount())
                        .mapToObj(index -> of(lambda.getCapturedArg(index)))
                        .toList()));
    }
}
