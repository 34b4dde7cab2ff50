package io.akkord.api.internal;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Portable;
import org.jspecify.annotations.Nullable;

/**
 * Serializes values with the classes and the allow-list of the running graph. Collections use this codec to spill and
 * shuffle user records. Codecs are thread-safe.
 */
public abstract class TaskCodec {
    private static final ScopedValue<TaskCodec> BOUND = TaskLocals.newScopedValue();

    /** Creates a codec for a runtime implementation. */
    protected TaskCodec() {}

    /**
     * Returns the codec of the operation that the calling thread is running.
     *
     * @throws IllegalStateException if the thread is not running an operation of one of Akkord's collections
     */
    public static TaskCodec current() {
        TaskCodec codec = TaskLocals.valueOf(BOUND);
        if (codec == null) {
            throw new IllegalStateException(
                    "this thread is not running an operation of a collection; use the codec in the thread"
                            + " in which the operation was called");
        }
        return codec;
    }

    /** Returns a carrier that makes a codec, or none, current for the calls that it runs. */
    public static ScopedValue.Carrier bind(@Nullable TaskCodec codec) {
        return ScopedValue.where(BOUND, codec);
    }

    /** Returns null unless the calling thread is running an operation of a collection. */
    public static @Nullable TaskCodec ofThisThread() {
        return TaskLocals.valueOf(BOUND);
    }

    /**
     * Serializes a value into bytes that are identical in every process.
     *
     * @throws OperationRefusedException if the value cannot be serialized
     */
    public abstract byte[] encode(@Nullable Object value);

    /** Deserializes bytes that {@link #encode} produced. The caller owns the returned value. */
    public abstract @Nullable Object decode(byte[] bytes);

    /**
     * Returns a deep copy of a mutable value, or the value itself if it is immutable.
     *
     * @throws OperationRefusedException if the value cannot be serialized
     */
    public abstract @Nullable Object copy(@Nullable Object value);

    /** Resolves the serialized name of a {@link Portable} function. */
    public abstract Operation function(byte[] name);
}
