package io.akkord.api.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What lies outside of the code that runs on the current thread. In production there is nothing in between. An inline session
 * binds its own surroundings to the threads of its tasks, so that it can run other work while they wait, and can disturb their
 * accesses to stores, files and sinks.
 */
public abstract class Surroundings {
    /** An access that may fail. */
    @FunctionalInterface
    public interface Access<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    private static final ScopedValue<Surroundings> BOUND = ScopedValue.newInstance();

    protected Surroundings() {}

    /** Returns null in production. */
    public static @Nullable Surroundings ofThisThread() {
        return TaskLocals.valueOf(BOUND);
    }

    /** Returns a carrier that binds these surroundings for the calls that it runs. */
    protected final ScopedValue.Carrier bind() {
        return ScopedValue.where(BOUND, this);
    }

    /** Lets other work run until the stage is done or the limit has passed, and returns whether it is done. */
    public abstract boolean await(CompletionStage<?> stage, Duration limit) throws InterruptedException;

    /** Called before an access. An exception means that the access does not happen. */
    protected abstract void before(String resource, String action, boolean isWrite) throws IOException;

    /** Called after a write has happened. An exception means that its answer is lost. */
    protected abstract void afterWrite(String resource, String action) throws IOException;

    /** Called before a method makes a call through its session. An error looks as if the method's own code had thrown it. */
    protected void beforeCall() {}

    protected UUID nextUUID() {
        return UUID.randomUUID();
    }

    protected long millisForNames() {
        return System.currentTimeMillis();
    }

    /** Returns a value for a unique name. Names affect the order and placement of work, so a sweep draws the same ones in each run. */
    public static UUID uniqueId() {
        Surroundings bound = TaskLocals.valueOf(BOUND);
        return bound == null ? UUID.randomUUID() : bound.nextUUID();
    }

    /** Returns the time for a name that sorts by it, which is virtual in a sweep. */
    public static long timestamp() {
        Surroundings bound = TaskLocals.valueOf(BOUND);
        return bound == null ? System.currentTimeMillis() : bound.millisForNames();
    }

    /** Announces a call that the current method is about to make through its session. */
    public static void call() {
        Surroundings bound = TaskLocals.valueOf(BOUND);
        if (bound != null) {
            bound.beforeCall();
        }
    }

    /** Sleeps by the clock of the current thread's session. */
    public static void sleep(Duration time) throws InterruptedException {
        Surroundings bound = TaskLocals.valueOf(BOUND);
        if (bound == null) {
            TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(time));
        } else {
            bound.await(new CompletableFuture<>(), time);
        }
    }

    /**
     * Reads from a store, a file or a service.
     *
     * @param resource what becomes unavailable as a whole, as in "the checkpoint store"
     * @param action what happens, as in "listing sales"; it is only asked for in an inline session
     */
    public static <T extends @Nullable Object, E extends Exception> T read(
            String resource, Supplier<String> action, Access<T, E> access) throws IOException, E {
        Surroundings bound = TaskLocals.valueOf(BOUND);
        if (bound != null) {
            bound.before(resource, action.get(), false);
        }
        return access.run();
    }

    /** Like {@link #read}, for one atomic change that others can see. */
    public static <T extends @Nullable Object, E extends Exception> T write(
            String resource, Supplier<String> action, Access<T, E> access) throws IOException, E {
        Surroundings bound = TaskLocals.valueOf(BOUND);
        if (bound == null) {
            return access.run();
        }
        String text = action.get();
        bound.before(resource, text, true);
        T result = access.run();
        bound.afterWrite(resource, text);
        return result;
    }
}
