package io.akkord.execution.client;

import io.akkord.api.GraphId;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Sharing;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.await.RunIds;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Cancels and retries one graph, replaces its code, and requests runs of a schedule. Safe for use by several threads. */
record GraphControl(GatewayClient gateway, GraphId id, Supplier<CompletionStage<GraphStatus>> status) {

    private static final Duration CLEAN_UP_PATIENCE = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

    CompletionStage<GraphStatus> terminate(String reason) {
        return gateway.ask(id.value(), client -> new GraphCommand.CancelGraph(reason, client))
                .thenApply(this::accepted);
    }

    /** A task does not wait for the clean-up, which may need its slot. */
    CompletionStage<GraphStatus> cancel(String reason) {
        boolean waits = !CurrentSession.isBound();
        return gateway.ask(id.value(), client -> new GraphCommand.RequestCancel(reason, client))
                .thenApply(this::accepted)
                .thenCompose(now ->
                        waits ? cleanedUp(now, gateway.runtime().nanos()) : CompletableFuture.completedStage(now));
    }

    private CompletionStage<GraphStatus> cleanedUp(GraphStatus now, long since) {
        return now.state().isFinal() || gateway.runtime().isOver(CLEAN_UP_PATIENCE, since)
                ? CompletableFuture.completedStage(now)
                : soon(status).thenCompose(next -> cleanedUp(next, since));
    }

    CompletionStage<GraphStatus> retry(String by) {
        if (id.isTransient() || StandingGraphs.streamOf(id.value()).isPresent()) {
            return refused(
                    id.isTransient()
                            ? "graph " + id + " has no journal to resume from; submit it again"
                            : "graph " + id + " is a round of a stream; start the stream again");
        }
        return status.get()
                .thenCompose(now -> now.state() == GraphStatus.State.FAILED
                        ? retry(by, now.epoch())
                        : refused("graph " + id + " is " + now.state()
                                + " and has not failed, so there is nothing to retry"));
    }

    private CompletionStage<GraphStatus> retry(String by, long epoch) {
        return askTwoLives(client -> new GraphCommand.RetryGraph(epoch, by, client));
    }

    CompletionStage<GraphStatus> reset(String step, String by) {
        long request = gateway.runtime().unique();
        return resettable()
                .thenCompose(known -> askTwoLives(client -> new GraphCommand.ResetWorkflow(request, step, by, client)));
    }

    CompletionStage<List<String>> previewReset(String step) {
        return resettable()
                .thenCompose(known -> gateway.ask(id.value(), client -> new GraphCommand.PreviewReset(step, client)))
                .thenApply(reply -> {
                    if (!(reply instanceof ClientReply.Outputs effects)) {
                        throw ResultFetcher.exception(reply);
                    }
                    return effects.names();
                });
    }

    private CompletionStage<GraphStatus> resettable() {
        if (id.isTransient()) {
            return refused("graph " + id + " has no journal to reset; submit it again");
        }
        return status.get();
    }

    CompletionStage<GraphStatus> acceptChanged(Map<String, String> successors, String by) {
        long request = gateway.runtime().unique();
        return gateway.ask(id.value(), client -> new GraphCommand.AcceptCode(request, successors, by, client))
                .thenApply(this::accepted);
    }

    CompletionStage<GraphStatus> replaceCode(ProgramCode code, String by) {
        if (code.hash().isEmpty() || id.isTransient()) {
            return refused(
                    id.isTransient()
                            ? "graph " + id + " has no journal; submit it again with the new code"
                            : "this session sends no code, so it cannot replace the code of graph " + id
                                    + (code.whyNotSent().isEmpty() ? "" : ": " + code.whyNotSent()));
        }
        return status.get()
                .thenCompose(known -> askTwoLives(client -> new GraphCommand.ReplaceCode(code.hash(), by, client)));
    }

    CompletionStage<GraphStatus> reassign(Sharing change, String by) {
        return status.get()
                .thenCompose(
                        known -> gateway.ask(id.value(), client -> new GraphCommand.ReassignGraph(change, by, client)))
                .thenApply(this::accepted);
    }

    CompletionStage<GraphId> trigger(String by) {
        long request = gateway.runtime().unique();
        return requestRuns(client -> new GraphCommand.TriggerRun(request, by, client))
                .thenApply(runs -> runs.getFirst());
    }

    CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by) {
        long request = gateway.runtime().unique();
        return requestRuns(client -> new GraphCommand.BackfillRuns(request, millis(from), millis(to), by, client))
                .thenCompose(runs -> status.get()
                        .thenCompose(schedule -> requireWork(schedule.attribute(AttributeKeys.WORK), runs)));
    }

    /** A run that exists is not started again, so it must not pass for one with the schedule's present work. */
    private CompletionStage<List<GraphId>> requireWork(Optional<String> work, List<GraphId> runs) {
        CompletionStage<List<GraphId>> stale = CompletableFuture.completedStage(new ArrayList<>());
        for (GraphId run : runs) {
            stale = stale.thenCompose(found -> gateway.ask(run.value(), GraphCommand.GetStatus::new)
                    .thenApply(reply -> {
                        if (!(reply instanceof ClientReply.Status known)) {
                            throw ResultFetcher.exception(reply);
                        }
                        if (known.status()
                                .attribute(AttributeKeys.WORK)
                                .filter(own -> !work.equals(Optional.of(own)))
                                .isPresent()) {
                            found.add(run);
                        }
                        return found;
                    }));
        }
        return stale.thenApply(found -> {
            if (!found.isEmpty()) {
                throw new GraphRejectedException(
                        found.size() + " of the " + runs.size()
                                + " runs of the backfill exist already with the schedule's former tasks or code, from "
                                + found.getFirst() + " to " + found.getLast()
                                + ". They were skipped, and any others start. To repeat them, delete them and request the backfill again");
            }
            return runs;
        });
    }

    /** An extreme instant has no number of milliseconds. The coordinator refuses the nearest one that has. */
    private static long millis(Instant time) {
        return time.isBefore(Instant.EPOCH) ? 0 : (time.isAfter(LATEST) ? LATEST : time).toEpochMilli();
    }

    private CompletionStage<List<GraphId>> requestRuns(Function<Recipient<ClientReply>, GraphCommand> request) {
        return status.get()
                .thenCompose(known -> gateway.ask(id.value(), request))
                .thenApply(reply -> {
                    if (!(reply instanceof ClientReply.ResultInline dueMillis)) {
                        throw ResultFetcher.exception(reply);
                    }
                    return Arrays.stream(new PackedReader(dueMillis.value()).longs())
                            .mapToObj(due -> RunIds.of(id, due))
                            .toList();
                });
    }

    /** A supervisor that ends its life with a request answers with its status, and the next one acknowledges the request. */
    private CompletionStage<GraphStatus> askTwoLives(Function<Recipient<ClientReply>, GraphCommand> request) {
        return gateway.ask(id.value(), request)
                .thenCompose(reply -> reply instanceof ClientReply.Status
                        ? soon(() -> askTwoLives(request))
                        : CompletableFuture.completedStage(accepted(reply)));
    }

    private CompletionStage<GraphStatus> soon(Supplier<CompletionStage<GraphStatus>> request) {
        return CompletableFuture.supplyAsync(request, gateway.runtime().after(PAUSE))
                .thenCompose(answer -> answer);
    }

    private static CompletionStage<GraphStatus> refused(String why) {
        return CompletableFuture.failedStage(new GraphRejectedException(why));
    }

    GraphStatus accepted(ClientReply reply) {
        if (!(reply instanceof ClientReply.Accepted accepted)) {
            throw ResultFetcher.exception(reply);
        }
        if (accepted.status().epoch() == 0) {
            throw ResultFetcher.unknown(id);
        }
        return accepted.status();
    }
}
