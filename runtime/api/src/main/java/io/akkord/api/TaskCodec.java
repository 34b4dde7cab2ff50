package io.akkord.api;

import org.jspecify.annotations.Nullable;

/**
 * The runtime's encoding of values, with the classes and the allow-list of the running graph: for collections that spill and exchange
 * their users' records. Safe for use by several threads.
 */
public abstract class TaskCodec {
    private static final ThreadLocal<@Nullable TaskCodec> BOUND = new ThreadLocal<>();

    protected TaskCodec() {}

    /**
     * That of the operation which this thread runs.
     *
     * @throws IllegalStateException if it runs no operation of one of Akkord's collections
     */
    public static TaskCodec current() {
        TaskCodec codec = BOUND.get();
        if (codec == null) {
            throw new IllegalStateException(
                    "this thread runs no operation of a collection; ask in the thread in which the operation was called");
        }
        return codec;
    }

    /** For runtimes: makes a codec the current one, and returns the one before. */
    protected static @Nullable TaskCodec bind(@Nullable TaskCodec codec) {
        TaskCodec before = BOUND.get();
        BOUND.set(codec);
        return before;
    }

    /**
     * The bytes of a value, which are the same in every process.
     *
     * @throws OperationRefusedException if it cannot travel
     */
    public abstract byte[] encode(@Nullable Object value);

    /** The value of such bytes; it belongs to the caller. */
    public abstract @Nullable Object decode(byte[] bytes);

    /**
     * The value itself if nobody can change it, else a deep copy.
     *
     * @throws OperationRefusedException if it cannot travel
     */
    public abstract @Nullable Object copy(@Nullable Object value);

    /** The function of a {@link Portable}. */
    protected abstract Operation function(byte[] name);
}
