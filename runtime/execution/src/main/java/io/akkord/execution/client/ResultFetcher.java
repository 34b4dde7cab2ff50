package io.akkord.execution.client;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphDamagedException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.EntityGraph;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.attribute.RefusalException;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.task.Failures;
import io.akkord.execution.transfer.Intake;
import io.akkord.execution.transfer.TransferException;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Brings results to the client and turns refusals into the exceptions of the api. Safe for use by several threads. */
public final class ResultFetcher {

    /** How long a result is asked for again whose place could not be reached: it may be moving just now. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final GatewayClient gateway;
    private final ResultTransfer transfer;
    private final ValueCodec codec;

    ResultFetcher(GatewayClient gateway, ResultTransfer transfer, ValueCodec codec) {
        this.gateway = gateway;
        this.transfer = transfer;
        this.codec = codec;
    }

    /** The value of an output or a task with a key, once it has ended. */
    CompletionStage<@Nullable Object> result(GraphId id, String key) {
        return result(id, key, OptionalLong.empty());
    }

    /**
     * Asks for a result with the submission of its graph, so that a short one is answered a round trip sooner.
     *
     * @return what {@link #result(GraphId, String, CompletionStage)} begins with
     */
    CompletionStage<ClientReply> askEarly(GraphId id, String key) {
        // A handle keeps this for as long as it lives, and the exception would take more memory than a queued graph.
        return gateway.awaitOnce(id.value(), client -> new GraphCommand.GetResult(key, client))
                .exceptionally(unanswered -> new ClientReply.ResultMissing(""));
    }

    /** Completes when the task has ended, with where its result is, or why there is none. */
    CompletionStage<ClientReply> end(GraphId id, String key) {
        return withKey(key, () -> gateway.await(id.value(), client -> new GraphCommand.GetResult(key, client)));
    }

    /** The value of an output that was asked for before; asks again if that gave none, because the graph may have been retried since. */
    CompletionStage<@Nullable Object> result(GraphId id, String key, CompletionStage<ClientReply> early) {
        return early.thenCompose(
                reply -> reply instanceof ClientReply.ResultMissing || reply instanceof ClientReply.ResultFailed
                        ? result(id, key)
                        : take(id, key, reply, OptionalLong.empty()));
    }

    private CompletionStage<@Nullable Object> result(GraphId id, String key, OptionalLong since) {
        return end(id, key).thenCompose(reply -> take(id, key, reply, since));
    }

    private CompletionStage<@Nullable Object> take(GraphId id, String key, ClientReply reply, OptionalLong since) {
        return reply instanceof ClientReply.ResultAt at ? fetch(id, key, at, since) : value(id, reply);
    }

    /** Fetches; if that fails, asks again where the result is, for a while after the first failure at {@code since}. */
    private CompletionStage<@Nullable Object> fetch(
            GraphId id, String key, ClientReply.ResultAt at, OptionalLong since) {
        return transfer.fetch(at, codec)
                .thenCompose(taken -> confirmed(id, key, at, taken))
                .exceptionallyCompose(error ->
                        onFailedFetch(id, key, Results.causeOf(error), since.orElseGet(gateway.runtime()::nanos)));
    }

    private CompletionStage<@Nullable Object> onFailedFetch(GraphId id, String key, Throwable error, long since) {
        if (gateway.runtime().isOver(PATIENCE, since) || gateway.isClosed() || !(error instanceof TransferException)) {
            return CompletableFuture.failedFuture(error);
        }
        return CompletableFuture.supplyAsync(() -> key, gateway.runtime().after(PAUSE))
                .thenCompose(again -> result(id, again, OptionalLong.of(since)));
    }

    private CompletionStage<@Nullable Object> value(GraphId id, ClientReply reply) {
        return switch (reply) {
            case ClientReply.ResultInline inline -> CompletableFuture.completedFuture(decode(inline));
            case ClientReply.ResultMissing(var message) -> explainMissing(id, message);
            case ClientReply.ResultFailed failed ->
                CompletableFuture.failedFuture(new TaskFailedException(
                        failed.key(),
                        failed.node(),
                        failed.attempt(),
                        failed.inputs(),
                        transfer.original(id, failed)
                                .map(thrown -> Failures.asFromWorker(thrown, codec))
                                .orElseGet(() -> Failures.toThrowable(failed.failure(), codec))));
            case ClientReply.ResultAt _,
                    ClientReply.ResultStored _,
                    ClientReply.ResultCancelled _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> CompletableFuture.failedFuture(exception(reply));
        };
    }

    @Nullable
    Object decode(ClientReply.ResultInline inline) {
        return codec.decode(inline.value());
    }

    /** A result that is missing because the graph was cancelled, or is not known, is told as that. */
    private CompletionStage<@Nullable Object> explainMissing(GraphId id, String message) {
        return gateway.ask(id.value(), GraphCommand.GetStatus::new).thenCompose(reply -> {
            if (reply instanceof ClientReply.Status status && status.status().state() == GraphStatus.State.CANCELLED) {
                return CompletableFuture.failedFuture(new GraphCancelledException("graph " + id + " was cancelled: "
                        + status.status().message().orElse("no reason given")));
            }
            if (reply instanceof ClientReply.Status status && status.status().epoch() == 0) {
                return CompletableFuture.failedFuture(unknown(id));
            }
            return CompletableFuture.failedFuture(new GraphNotFoundException(message));
        });
    }

    /** Asks about a key that a user gave. One with a lone surrogate is not sent, because it would arrive as another key. */
    public static CompletionStage<ClientReply> withKey(String key, Supplier<CompletionStage<ClientReply>> question) {
        return UnicodeText.isWellFormed(key)
                ? question.get()
                : CompletableFuture.failedFuture(
                        new GraphNotFoundException(UnicodeText.describeLoneSurrogate("the key", key)));
    }

    public static GraphNotFoundException unknown(GraphId id) {
        return new GraphNotFoundException("no graph has the id " + id
                + ": it was never submitted, was deleted, or was lost in a failover of the journal's"
                + " database and can be submitted again; list the existing graphs with:" + " akkord list");
    }

    /** The exception that stands for a refusal. */
    public static AkkordException exception(ClientReply reply) {
        return switch (reply) {
            case ClientReply.Damaged(var message) -> new GraphDamagedException(message);
            case ClientReply.ResultCancelled(var message) -> new TaskCancelledException(message);
            case ClientReply.Refused(var message, var attributes) -> RefusalException.rejection(message, attributes);
            case ClientReply.ResultInline _,
                    ClientReply.ResultAt _,
                    ClientReply.ResultStored _,
                    ClientReply.ResultFailed _,
                    ClientReply.ResultMissing _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> new AkkordException("unexpected answer: " + reply);
        };
    }

    /** An entity may have begun a further run during the fetch, in which the number belongs to another task. */
    private CompletionStage<@Nullable Object> confirmed(
            GraphId id, String key, ClientReply.ResultAt at, Intake.Taken taken) {
        CompletionStage<ClientReply> place =
                EntityGraph.isAnswer(key) ? end(id, key) : CompletableFuture.completedFuture(at);
        return place.thenCompose(now -> now instanceof ClientReply.ResultAt same && same.task() == at.task()
                ? CompletableFuture.<@Nullable Object>completedFuture(taken.value())
                : take(id, key, now, OptionalLong.empty()));
    }
}
