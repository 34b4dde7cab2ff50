package io.akkord.actors.entity;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Holds back what arrives while an entity reads or writes its journal, and hands it over in the same order after that.
 *
 * <p>Akka would hold it back too, but then handle it one command inside the other: some hundred that record nothing overflow
 * the stack, which ends the process. For the entity's thread.
 *
 * @param <C> the entity's commands
 */
public final class Backlog<C> extends BehaviorInterceptor<C, C> {

    /** After so many commands in one turn, other actors get the thread. */
    private static final int MOST_AT_ONCE = 64;

    private final ActorRef<C> self;
    private final C next;
    private final Deque<C> waiting = new ArrayDeque<>();
    private boolean busy = true;
    private boolean asked;
    private @Nullable CompletableFuture<?> awaited;

    /**
     * That of an entity which is about to read its journal.
     *
     * @param next is told to {@code self} when the first of those that wait is due, and goes no further
     */
    public Backlog(Class<C> commands, ActorRef<C> self, C next) {
        super(commands);
        this.self = self;
        this.next = next;
    }

    /** Nothing is handed over until {@link #end}. */
    public void begin() {
        busy = true;
    }

    public void end() {
        busy = false;
        askNext();
    }

    /** As {@link #end()}, with a command that comes before those that wait. */
    public void end(C first) {
        waiting.addFirst(first);
        end();
    }

    /** Puts commands that were handed over too early before those that wait. */
    public void putBack(List<C> commands) {
        for (int i = commands.size() - 1; i >= 0; i--) {
            waiting.addFirst(commands.get(i));
        }
    }

    /** Hands the present command over once more when something has completed, in any way, and nothing before that. */
    public void repeatAfter(CompletableFuture<?> event, C present) {
        busy = true;
        waiting.addFirst(present);
        awaited = event;
        CompletionStage<?> stage = event;
        stage.whenComplete((value, error) -> self.tell(next));
    }

    private void askNext() {
        if (!busy && !asked && !waiting.isEmpty()) {
            asked = true;
            self.tell(next);
        }
    }

    @Override
    public Behavior<C> aroundReceive(TypedActorContext<C> context, C command, ReceiveTarget<C> target) {
        if (command.equals(next)) {
            asked = false;
            if (awaited != null && awaited.isDone()) {
                awaited = null;
                busy = false;
            }
            return busy || waiting.isEmpty() ? Behaviors.same() : handOver(context, waiting.remove(), target);
        }
        if (busy || !waiting.isEmpty()) {
            waiting.add(command);
            return Behaviors.same();
        }
        return handOver(context, command, target);
    }

    private Behavior<C> handOver(TypedActorContext<C> context, C command, ReceiveTarget<C> target) {
        Behavior<C> after = target.apply(context, command);
        // A command that has recorded nothing leaves the entity's behavior as it was, so the next one can follow at
        // once.
        for (int count = 1; count < MOST_AT_ONCE && !busy && !waiting.isEmpty() && Behavior.isAlive(after); count++) {
            after = target.apply(context, waiting.remove());
        }
        askNext();
        return after;
    }
}
