package io.akkord.api.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The thread-locals that belong to one task or caller. An inline session hides them from other tasks that borrow the thread. */
public final class TaskLocals {
    private static final List<ThreadLocal<?>> ALL = new CopyOnWriteArrayList<>();

    private TaskLocals() {}

    /** Registers a static thread-local, and returns it. */
    public static <L extends ThreadLocal<?>> L register(L local) {
        ALL.add(local);
        return local;
    }

    /** Runs an action with the initial values, and restores the present ones afterward. */
    public static void hiddenFrom(Runnable action) {
        List<Runnable> restorers = new ArrayList<>();
        ALL.forEach(local -> hide(local, restorers));
        try {
            action.run();
        } finally {
            restorers.forEach(Runnable::run);
        }
    }

    /** Returns an action that gives the thread which runs it the present values of this thread, for the rest of its life. */
    public static Runnable inheritance() {
        List<Runnable> setters = ALL.stream().map(TaskLocals::setterOf).toList();
        return () -> setters.forEach(Runnable::run);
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
