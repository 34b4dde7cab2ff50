package io.akkord.actors.guard;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Scheduler;
import akka.actor.typed.javadsl.AskPattern;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.core.access.Action;
import io.akkord.core.access.Caller;
import io.akkord.core.access.Quota;
import io.akkord.core.access.StreamOwnership;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Checks those parts of a request that only other actors know: the supervisor says who owns the graph, and the
 * catalogue says whether the quota has room.
 */
record RemoteAccessCheck(ActorRef<GatewayCommand> gateway, ActorRef<CatalogueCommand> catalogue, Scheduler scheduler) {

    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** A client may have the result of its last graph before the catalogue has heard of the end. */
    private static final Executor AFTER_A_MOMENT = Delays.executor(1, TimeUnit.SECONDS);

    /** @param lasts whether the same request may pass again without an inquiry */
    record Verdict(Optional<String> refusal, boolean lasts) {

        static Verdict refused(String why) {
            return new Verdict(Optional.of(why), false);
        }
    }

    static boolean isNeeded(Caller caller, Request request) {
        return caller.mustOwn(request.action(), request.target()) || needsAdmission(caller, request);
    }

    private static boolean needsAdmission(Caller caller, Request request) {
        return request.action() == Action.SUBMIT && quota(caller).limitsAdmission();
    }

    private static Quota quota(Caller caller) {
        return caller.users().quotaOf(caller.name());
    }

    /** Fails if somebody does not answer. */
    CompletionStage<Verdict> into(Caller caller, Request request) {
        return ownership(caller, request)
                .thenCompose(verdict -> verdict.refusal().isEmpty() && needsAdmission(caller, request)
                        ? admission(caller, request.target()).thenCompose(first -> again(first, caller, request))
                        : CompletableFuture.completedStage(verdict));
    }

    private CompletionStage<Verdict> ownership(Caller caller, Request request) {
        if (!caller.mustOwn(request.action(), request.target())) {
            return CompletableFuture.completedStage(new Verdict(Optional.empty(), true));
        }
        String graph = request.action() == Action.SUBMIT
                ? StreamOwnership.roundOfRequest(request.target()).orElse(request.target())
                : request.target();
        return describeOwned(graph, true).thenApply(reply -> judge(caller, request.action(), reply));
    }

    /**
     * A new round of a stream belongs to the owner of the round before it. So does the round of a single task with which a pause
     * takes the next number, whoever has paused the stream.
     */
    private CompletionStage<ClientReply> describeOwned(String graph, boolean mayBeNew) {
        return Stages.detach(AskPattern.<GatewayCommand, ClientReply>ask(
                        gateway,
                        self -> new GatewayCommand.ToGraph(
                                graph, new GraphCommand.DescribeGraph(ActorRecipient.of(self))),
                        PATIENCE,
                        scheduler))
                .thenCompose(reply -> StreamOwnership.roundBefore(graph)
                        .filter(before -> hasTasks(reply, 1) || (mayBeNew && hasTasks(reply, 0)))
                        .map(before -> describeOwned(before, false))
                        .orElseGet(() -> CompletableFuture.completedStage(reply)));
    }

    private static boolean hasTasks(ClientReply reply, int count) {
        return reply instanceof ClientReply.Described described
                && described.summary().status().tasks() == count;
    }

    private static Verdict judge(Caller caller, Action action, ClientReply reply) {
        if (reply instanceof ClientReply.Described described) {
            return new Verdict(
                    caller.refusal(action, described.summary()),
                    action == Action.SUBMIT || caller.owns(described.summary()));
        }
        return Verdict.refused(
                reply instanceof ClientReply.Damaged damaged
                        ? damaged.message()
                        : ((ClientReply.Refused) reply).message());
    }

    private CompletionStage<Verdict> again(Verdict first, Caller caller, Request request) {
        return first.refusal().isEmpty()
                ? CompletableFuture.completedStage(first)
                : CompletableFuture.supplyAsync(request::target, AFTER_A_MOMENT)
                        .thenCompose(graph -> admission(caller, graph));
    }

    private CompletionStage<Verdict> admission(Caller caller, String graph) {
        return Stages.detach(AskPattern.<CatalogueCommand, CatalogueReply>ask(
                        catalogue,
                        self -> new CatalogueCommand.AdmitGraph(
                                graph, caller.name(), quota(caller), ActorRecipient.of(self)),
                        PATIENCE,
                        scheduler))
                .thenApply(reply -> reply instanceof CatalogueReply.Unusable unusable
                        ? Verdict.refused(unusable.message())
                        : new Verdict(((CatalogueReply.Admission) reply).refusal(), true));
    }
}
