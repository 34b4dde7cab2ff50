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
    private static final ThreadLocal<@Nullable TaskCodec> BOUND = TaskLocals.register(new ThreadLocal<>());

    /** Creates a codec for a runtime implementation. */
    protected TaskCodec() {}

    /**
     * Returns the codec of the operation that the calling thread is running.
     *
     * @throws IllegalStateException if the thread is not running an operation of one of Akkord's collections
     */
    public static TaskCodec current() {
        TaskCodec codec = BOUND.get();
        if (codec == null) {
            throw new IllegalStateException(
                    "this thread is not running an operation of a collection; use the codec in the thread"
                            + " in which the operation was called");
        }
        return codec;
    }

    /** Binds a codec to the calling thread and returns the previous codec, which may be null. */
    protected static @Nullable TaskCodec bind(@Nullable TaskCodec codec) {
        TaskCodec before = BOUND.get();
        BOUND.set(codec);
        return before;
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
