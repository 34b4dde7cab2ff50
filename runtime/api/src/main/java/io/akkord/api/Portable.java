package io.akkord.api;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A user's function as a value, for collections that call it inside their own operations. It may stand anywhere in a literal, or in
 * an operation that is a record, and tasks may pass it on. It travels by name as any {@link Operation} does, with the same
 * allow-list; a worker whose class differs from the submitted one refuses it. Safe for use by several threads.
 *
 * @param <F> one of the interfaces {@link Operation0} to {@link Operation8}
 */
public final class Portable<F extends Operation> {
    private final @Nullable F function;
    private final byte[] name;

    private Portable(@Nullable F function, byte[] name) {
        this.function = function;
        this.name = name;
    }

    /** What the function has captured is read when a graph is submitted. */
    public static <F extends Operation> Portable<F> of(F function) {
        return new Portable<>(Objects.requireNonNull(function, "the function is null"), new byte[0]);
    }

    /** For runtimes: one that has travelled. */
    public static Portable<?> named(byte[] name) {
        return new Portable<>(null, name.clone());
    }

    /** For runtimes: the bytes by which it travels. */
    public byte[] name(Function<Operation, byte[]> naming) {
        return function == null ? name.clone() : naming.apply(function);
    }

    /**
     * The function, with a copy of its own of what it has captured. Ask once in a task, in the thread of the operation.
     *
     * @throws IllegalStateException as {@link TaskCodec#current()}, if it has travelled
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
