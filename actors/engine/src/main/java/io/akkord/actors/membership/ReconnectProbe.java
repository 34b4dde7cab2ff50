package io.akkord.actors.membership;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Probes coordinators, so that the transport notices those that have restarted. When an actor system ends in good
 * order, Akka drops everything to its address from then on, until a message comes from there, or one goes there by
 * selection. A coordinator has no reason to write to a client that it does not know, and a client's questions go to
 * references: without this, a client whose coordinators all had to join anew would wait for ever. What it asks for is
 * whether their build fits its own. Safe for use by several threads.
 */
public final class ReconnectProbe {

    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ActorSystem<?> system;
    private final List<? extends ActorRef<?>> others;
    private final Consumer<String> misfit;
    private final Set<Address> silent = ConcurrentHashMap.newKeySet();
    private @Nullable CompletionStage<Void> met;
    private final AtomicLong last = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    /**
     * Knocks at those of the others that are on other nodes.
     *
     * @param misfit is told why a coordinator must not be asked anything
     */
    public ReconnectProbe(ActorSystem<?> system, List<? extends ActorRef<?>> others, Consumer<String> misfit) {
        this.system = system;
        this.others = others.stream()
                .filter(other -> other.path().address().hasGlobalScope())
                .toList();
        this.misfit = misfit;
    }

    /** Completes when it is known whether their build fits this one, or they have not answered for 3 s. */
    public synchronized CompletionStage<Void> met() {
        if (met == null) {
            met = atAll();
        }
        return met;
    }

    /** Knocks at all of them, at most once a second; completes as {@link #met}. */
    public CompletionStage<Void> atAll() {
        long now = System.nanoTime();
        long before = last.get();
        if (now - before >= PAUSE_NANOS && last.compareAndSet(before, now)) {
            return CompletableFuture.allOf(others.stream().map(this::at).toArray(CompletableFuture[]::new));
        }
        return CompletableFuture.completedStage(null);
    }

    /** Whether the last probe of this actor's node that has ended was not answered. */
    public boolean isSilent(ActorRef<?> other) {
        return !silent.isEmpty() && silent.contains(other.path().address());
    }

    private CompletableFuture<Void> at(ActorRef<?> other) {
        Address node = other.path().address();
        return VersionAnnouncement.askMisfit(system, node)
                .thenAccept(found -> {
                    silent.remove(node);
                    found.ifPresent(misfit);
                })
                .exceptionally(unanswered -> {
                    silent.add(node);
                    return null;
                })
                .toCompletableFuture();
    }
}
