package io.akkord.actors.gateway;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorInterceptor;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.supervisor.RefusingReplies;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.core.coordination.Ask;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Delays the requests of a local session until the results that pure tasks may already have seen are committed. Such a task can hand a
 * result to any thread, so every request that may store something waits. These keep their order, and so do all requests to one graph.
 */
public final class RequestBarrier extends BehaviorInterceptor<GatewayCommand, GatewayCommand> {

    /** By then the sender has repeated the request or given up, so requests do not pile up while the journal is unavailable. */
    private static final long DROP_AFTER_SECONDS = 10;

    private static final Duration WAKE_INTERVAL = Duration.ofSeconds(1);

    private enum Verdict {
        PASS,
        REFUSE,
        DROP
    }

    private record Delayed(GatewayCommand request, CompletableFuture<Verdict> verdict) {}

    private record Settled() implements GatewayCommand.Local {}

    private final UncommittedEvents uncommitted;
    private final Queue<Delayed> delayed = new ArrayDeque<>();
    private final Map<String, Integer> delayedByGraph = new HashMap<>();
    private long nextWakeNanos = System.nanoTime();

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
            TypedActorContext<GatewayCommand> context, GatewayCommand command, ReceiveTarget<GatewayCommand> target) {
        if (mayOvertake(command)) {
            return target.apply(context, command);
        }
        if (!(command instanceof Settled)) {
            delay(command, context.asJava().getSelf());
        }
        Consumer<GatewayCommand> gateway = request -> target.apply(context, request);
        while (!delayed.isEmpty() && delayed.element().verdict().isDone()) {
            release(delayed.remove(), gateway);
        }
        if (!delayed.isEmpty() && System.nanoTime() - nextWakeNanos >= 0) {
            nextWakeNanos = System.nanoTime() + WAKE_INTERVAL.toNanos();
            // The only request that would start the next supervisor of a graph may be among the delayed ones.
            GraphCommand wake = new GraphCommand.WakeGraph(
                    ActorRecipient.of(context.asJava().getSystem().ignoreRef()));
            uncommitted.unattended().forEach(graph -> gateway.accept(new GatewayCommand.ToGraph(graph.value(), wake)));
        }
        return Behaviors.same();
    }

    /** The frequent reads, the renewal of leases and the permits of limits carry no value. */
    private boolean mayOvertake(GatewayCommand request) {
        return switch (request) {
            case GatewayCommand.ToGraph(var graph, var command) ->
                isRead(command) && !delayedByGraph.containsKey(graph);
            case GatewayCommand.Coordinate coordinate ->
                coordinate.request().entries().stream()
                        .flatMap(entry -> entry.ask().stream())
                        .allMatch(ask -> ask.kind() == Ask.Kind.PERMIT);
            case GatewayCommand.ListAll _, GatewayCommand.ListIds _, GatewayCommand.FindStart _ -> true;
            case GatewayCommand.DeleteGraph _,
                    GatewayCommand.PruneHistory _,
                    GatewayCommand.AskToLeave _,
                    GatewayCommand.ConnectBack _,
                    GatewayCommand.OfferCode _,
                    GatewayCommand.StoreCode _,
                    GatewayCommand.Signed _,
                    GatewayCommand.UseOutbox _,
                    GatewayCommand.ReadOutbox _,
                    GatewayCommand.Local _ -> false;
        };
    }

    private static boolean isRead(GraphCommand command) {
        return switch (command) {
            case GraphCommand.Subscription _, GraphCommand.GetStatus _ -> true;
            case GraphCommand.PreviewReset _,
                    GraphCommand.GetExposed _,
                    GraphCommand.GetOutputs _,
                    GraphCommand.ExplainTask _,
                    GraphCommand.GetTasks _,
                    GraphCommand.SignalWithStart _,
                    GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.Submission _,
                    GraphCommand.Report _,
                    GraphCommand.Intervention _,
                    GraphCommand.OfTask _,
                    GraphCommand.OfWait _,
                    GraphCommand.OfSchedule _,
                    GraphCommand.Local _ -> false;
        };
    }

    private void delay(GatewayCommand request, ActorRef<GatewayCommand> self) {
        CompletableFuture<Verdict> verdict = uncommitted
                .commitResults()
                .thenApply(isCommitted -> isCommitted ? Verdict.PASS : Verdict.REFUSE)
                .toCompletableFuture();
        if (!verdict.isDone()) {
            CompletableFuture<Void> _ = Delays.completeOnTimeout(
                            verdict, Verdict.DROP, DROP_AFTER_SECONDS, TimeUnit.SECONDS)
                    .thenRun(() -> self.tell(new Settled()));
        }
        delayed.add(new Delayed(request, verdict));
        if (request instanceof GatewayCommand.ToGraph to) {
            delayedByGraph.merge(to.graph(), 1, Integer::sum);
        }
    }

    private void release(Delayed next, Consumer<GatewayCommand> gateway) {
        if (next.request() instanceof GatewayCommand.ToGraph to) {
            delayedByGraph.computeIfPresent(to.graph(), (graph, count) -> count == 1 ? null : count - 1);
        }
        Verdict verdict = next.verdict().join();
        if (verdict == Verdict.PASS) {
            gateway.accept(next.request());
        } else if (verdict == Verdict.REFUSE) {
            refuse(next.request());
        }
    }

    /** The other kinds of request carry no value, and their senders repeat them. */
    private static void refuse(GatewayCommand request) {
        ClientReply reply = new ClientReply.Damaged(
                "this request may depend on a result that could not be committed, because"
                        + " the history of its graph is damaged or was continued by another program; see the log, and try again");
        switch (request) {
            case GatewayCommand.ToGraph(var graph, var command) -> RefusingReplies.answer(graph, command, reply);
            case GatewayCommand.Coordinate(var _, var replyTo) -> replyTo.tell(reply);
            case GatewayCommand.DeleteGraph _,
                    GatewayCommand.PruneHistory _,
                    GatewayCommand.ListAll _,
                    GatewayCommand.AskToLeave _,
                    GatewayCommand.ConnectBack _,
                    GatewayCommand.ListIds _,
                    GatewayCommand.OfferCode _,
                    GatewayCommand.StoreCode _,
                    GatewayCommand.Signed _,
                    GatewayCommand.UseOutbox _,
                    GatewayCommand.FindStart _,
                    GatewayCommand.ReadOutbox _,
                    GatewayCommand.Local _ -> {}
        }
    }
}
