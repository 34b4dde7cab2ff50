package io.akkord.api.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The scoped values and thread-locals that belong to one task or caller. An inline session hides them from other tasks that
 * borrow the thread.
 */
public final class TaskLocals {
    private static final List<ScopedValue<?>> SCOPED = new CopyOnWriteArrayList<>();
    private static final List<ThreadLocal<?>> MUTABLE = new CopyOnWriteArrayList<>();

    /** A carrier cannot be empty, so each begins with this value, which nothing reads. */
    private static final ScopedValue.Carrier NO_VALUES = ScopedValue.where(ScopedValue.newInstance(), true);

    private TaskLocals() {}

    /** Returns a registered scoped value for a static field. Read it with {@link #valueOf}, because hiding binds it to null. */
    public static <T> ScopedValue<T> newScopedValue() {
        ScopedValue<T> value = ScopedValue.newInstance();
        SCOPED.add(value);
        return value;
    }

    /** Returns null if the value is unbound or hidden. */
    public static <T> @Nullable T valueOf(ScopedValue<T> value) {
        return value.isBound() ? value.get() : null;
    }

    /** Registers a static thread-local for state that a task changes while it runs, and returns it. */
    public static <L extends ThreadLocal<?>> L register(L local) {
        MUTABLE.add(local);
        return local;
    }

    /** Runs an action without the present values, and restores them afterward. */
    public static void hiddenFrom(Runnable action) {
        ScopedValue.Carrier hidden = NO_VALUES;
        for (ScopedValue<?> value : SCOPED) {
            hidden = value.isBound() ? hidden.where(value, null) : hidden;
        }
        List<Runnable> restorers = new ArrayList<>();
        MUTABLE.forEach(local -> hide(local, restorers));
        try {
            hidden.run(action);
        } finally {
            restorers.forEach(Runnable::run);
        }
    }

    /** Wraps the work of a new thread, so that it runs with the present values of this thread. */
    public static <T> Callable<T> inheritedBy(Callable<T> work) {
        ScopedValue.Carrier values = presentValues();
        List<Runnable> setters = MUTABLE.stream().map(TaskLocals::setterOf).toList();
        return () -> {
            setters.forEach(Runnable::run);
            return values.call(work::call);
        };
    }

    private static ScopedValue.Carrier presentValues() {
        ScopedValue.Carrier values = NO_VALUES;
        for (ScopedValue<?> value : SCOPED) {
            values = withPresent(values, value);
        }
        return values;
    }

    private static <T> ScopedValue.Carrier withPresent(ScopedValue.Carrier values, ScopedValue<T> value) {
        return value.isBound() ? values.where(value, value.get()) : values;
    }

    private static <T> Runnable setterOf(ThreadLocal<T> local) {
        T value = local.get();
        return () -> local.set(value);
    }

    private static <T> void hide(ThreadLocal<T> local, List<Runnable> restorers) {
        T value = local.get();
        if (value != null) {
            local.remove();
            restorers.add(() -> local.set(value));
        }
    }
}
