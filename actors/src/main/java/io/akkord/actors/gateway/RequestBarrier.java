package io.akkord.actors.gateway;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.protocol.GatewayCommand;
import io.akkord.actors.protocol.GraphCommand;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Delays the requests of a local session until the results that pure tasks may already have seen are committed. Such a task can hand a
 * result to any thread, so every request that may store something waits. Requests keep their order.
 */
public final class RequestBarrier extends BehaviorInterceptor<GatewayCommand, GatewayCommand> {

    /** By then the sender has repeated the request or given up, so requests do not pile up while the journal is unavailable. */
    private static final long DROP_AFTER_SECONDS = 10;

    /** @param mayPass completes with false if the request is to be dropped */
    private record Delayed(GatewayCommand request, CompletableFuture<Boolean> mayPass) {}

    private record Settled() implements GatewayCommand.Local {}

    private final UncommittedEvents uncommitted;
    private final Queue<Delayed> delayed = new ArrayDeque<>();

    private RequestBarrier(UncommittedEvents uncommitted) {
        super(GatewayCommand.class);
        this.uncommitted = uncommitted;
    }

    /** @param gateway a behavior that never changes */
    public static Behavior<GatewayCommand> before(Behavior<GatewayCommand> gateway, UncommittedEvents uncommitted) {
        return Behaviors.intercept(() -> new RequestBarrier(uncommitted), gateway);
    }

    @Override
    public Behavior<GatewayCommand> aroundReceive(
            TypedActorContext<GatewayCommand> context, GatewayCommand command, ReceiveTarget<GatewayCommand> gateway) {
        if (!(command instanceof Settled)) {
            delayed.add(
                    new Delayed(command, permission(command, context.asJava().getSelf())));
        }
        while (!delayed.isEmpty() && delayed.element().mayPass().isDone()) {
            Delayed next = delayed.remove();
            if (next.mayPass().join()) {
                gateway.apply(context, next.request());
            }
        }
        return Behaviors.same();
    }

    private CompletableFuture<Boolean> permission(GatewayCommand request, ActorRef<GatewayCommand> self) {
        if (isFrequentRead(request)) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> mayPass =
                uncommitted.commitResults().thenApply(committed -> true).toCompletableFuture();
        if (!mayPass.isDone()) {
            CompletableFuture<Void> unused = mayPass.completeOnTimeout(false, DROP_AFTER_SECONDS, TimeUnit.SECONDS)
                    .thenRun(() -> self.tell(new Settled()));
        }
        return mayPass;
    }

    /** Watching one graph must not cost other graphs additional commits. */
    private static boolean isFrequentRead(GatewayCommand request) {
        return request instanceof GatewayCommand.ToGraph to
                && (to.command() instanceof GraphCommand.GetResult
                        || to.command() instanceof GraphCommand.GetStatus
                        || to.command() instanceof GraphCommand.WatchGraph);
    }
}
