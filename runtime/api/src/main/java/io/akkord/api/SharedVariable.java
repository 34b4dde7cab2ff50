package io.akkord.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A small value under a name, or none; see {@link Coordination}. Each read sees all changes that have returned. */
public interface SharedVariable<T> {

    Optional<T> get();

    /**
     * The value, as soon as there is one.
     *
     * @throws WaitTimeoutException if there is none by then
     */
    T await(Duration wait);

    void set(T value);

    /** Leaves it without a value, which frees its room. */
    void clear();

    /**
     * Sets it if it has the expected value, by {@code equals} or by content; whether it had.
     *
     * @param expected null for no value
     */
    boolean compareAndSet(@Nullable T expected, T value);

    /**
     * Changes it atomically, and gives the new value.
     *
     * @param initial stands for the value if there is none
     * @param change is called again if somebody else was faster
     */
    T update(T initial, UnaryOperator<T> change);

    /** The same variable, whose methods do nothing but throw {@link LockLostException} unless the fence holds its lock at that moment. */
    SharedVariable<T> under(Fence fence);
}
