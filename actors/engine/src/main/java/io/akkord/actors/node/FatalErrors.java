package io.akkord.actors.node;

import akka.actor.typed.ActorSystem;
import akka.event.EventStream;
import io.akkord.api.internal.memory.HeapReserve;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Takes the errors of one actor system after which its actors cannot be trusted. Akka's own handler needs memory at once, and loses
 * the error if it gets none. This class is thread-safe.
 */
public final class FatalErrors {

    /** The event stream stands for its actor system, which does not exist yet when its dispatchers are made. */
    private static final Map<EventStream, FatalErrors> OF_SYSTEMS = Collections.synchronizedMap(new WeakHashMap<>());

    private final CompletableFuture<Error> first = new CompletableFuture<>();
    private volatile boolean hasOccurred;

    private FatalErrors() {}

    static FatalErrors of(EventStream system) {
        return OF_SYSTEMS.computeIfAbsent(system, _ -> new FatalErrors());
    }

    /** Completes with the first such error, when there is memory to act on it. */
    public static CompletionStage<Error> firstOf(ActorSystem<?> system) {
        return of(system.classicSystem().eventStream()).first.minimalCompletionStage();
    }

    /** To be called when the system has ended, because the callbacks of {@link #firstOf} would keep it in memory. */
    public static void forget(ActorSystem<?> system) {
        OF_SYSTEMS.remove(system.classicSystem().eventStream());
    }

    boolean hasOccurred() {
        return hasOccurred;
    }

    void report(Error error) {
        hasOccurred = true;
        while (true) {
            try {
                HeapReserve.backOff();
                first.complete(error);
                return;
            } catch (OutOfMemoryError _) {
                // The heap is still full.
            }
        }
    }
}
