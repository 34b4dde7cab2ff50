package io.akkord.api;

import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Provides a named, cluster-wide variable that is either empty or holds a small value. A read sees every write that has
 * already returned.
 *
 * @see Coordination
 */
public interface SharedVariable<T> {

    /** Returns the current value, or empty if the variable has no value. */
    Optional<T> get();

    /**
     * Blocks until the variable has a value and returns the value.
     *
     * @throws WaitTimeoutException if the variable is still empty when the timeout expires
     */
    T await(Duration wait);

    /** Stores a non-null value, which is limited to 16 KiB when serialized. */
    void set(T value);

    /** Removes the value and frees its storage. */
    void clear();

    /**
     * Atomically sets the value if the current value matches the expected value, either by {@code equals} or by
     * content.
     *
     * @param expected the expected value, or null if the variable is expected to be empty
     * @return whether the value was set
     */
    boolean compareAndSet(@Nullable T expected, T value);

    /**
     * Atomically applies a function to the value and returns the new value.
     *
     * @param initial the input of the function if the variable is empty
     * @param change the function, which is called again if another writer changes the variable concurrently
     */
    T update(T initial, UnaryOperator<T> change);

    /**
     * Returns a view of this variable that is guarded by a lock. If the fence no longer holds its lock, the methods of
     * the view throw {@link LockLostException} and change nothing.
     */
    SharedVariable<T> under(Fence fence);
}
