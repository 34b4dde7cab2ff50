package io.akkord.api;

import io.akkord.api.internal.Snapshot;
import io.akkord.api.internal.TaskCodec;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a user function as a value, so that a collection can call the function inside its own operations. The wrapper
 * can appear anywhere in a literal or in a record operation, and tasks can pass it on.
 *
 * <p>Like any {@link Operation}, the function is sent by name and checked against the worker's allow-list. A worker
 * rejects the function if its class differs from the submitted class. Since a collection may run it again, a function
 * that is or calls a {@link Step} is refused unless it is marked as {@linkplain #impure() impure}. This class is
 * thread-safe.
 *
 * @param <F> one of the interfaces {@link Operation0} to {@link Operation8}
 */
public final class Portable<F extends Operation> {
    private final @Nullable F function;
    private final byte[] name;
    private final boolean impure;
    private final @Nullable Snapshot snapshot;

    private Portable(@Nullable F function, byte[] name, boolean impure, @Nullable Snapshot snapshot) {
        this.snapshot = snapshot;
        this.function = function;
        this.name = name;
        this.impure = impure;
    }

    /** Wraps a non-null function. Later changes to the values that it has captured do not affect the wrapper. */
    public static <F extends Operation> Portable<F> of(F function) {
        return new Portable<>(
                Objects.requireNonNull(function, "the function is null"),
                new byte[0],
                false,
                Snapshot.ofCaptured(Optional.of(function)));
    }

    /** Allows the function to call steps as ordinary methods. Use this only if impure tasks or sinks call it. */
    public Portable<F> impure() {
        return new Portable<>(function, name, true, snapshot);
    }

    /** Returns whether {@link #impure} made this wrapper. The mark is not serialized, and equality ignores it. */
    boolean isImpure() {
        return impure;
    }

    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    /** Restores a wrapper from its serialized name. */
    static Portable<?> named(byte[] name) {
        return new Portable<>(null, name.clone(), false, null);
    }

    /** Returns the serialized name of the function. */
    byte[] name(Function<Operation, byte[]> naming) {
        return function == null ? name.clone() : naming.apply(function);
    }

    /**
     * Returns the function. A deserialized function gets its own copy of the captured values, so call this method once
     * per task, in the thread that runs the operation.
     *
     * @throws IllegalStateException if the wrapper was deserialized and {@link TaskCodec#current()} is not available
     */
    @SuppressWarnings("unchecked") // the number of its parameters says which interface it has
    public F get() {
        return function != null ? function : (F) TaskCodec.current().function(name);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Portable<?> that
                && Objects.equals(function, that.function)
                && Arrays.equals(name, that.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(function, Arrays.hashCode(name));
    }
}
