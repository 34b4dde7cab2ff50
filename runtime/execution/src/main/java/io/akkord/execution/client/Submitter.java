package io.akkord.execution.client;

import io.akkord.api.GraphStatus;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/** Sends a graph, an extension or a signal in parts of at most 128 KiB, and closes it. Everything may be repeated. */
final class Submitter {

    private static final int PART_BYTES = 128 * 1024;

    /** Parts under way at a time. */
    private static final int WINDOW = 8;

    /** After so many tries, parts that do not fit together are an error, and the pauses between tries stop growing. */
    private static final int MOST_TRIES = 10;

    private static final long PAUSE_MILLIS = 20;

    /** How long a submission waits for room in a full queue. */
    private static final Duration QUEUE_PATIENCE = Duration.ofMinutes(1);

    private static final long QUEUE_PAUSE_MILLIS = 2000;

    /** An encoded segment or value with its digest. */
    record Encoded(List<byte[]> parts, long digest) {
        static Encoded of(GraphSegment segment) {
            return of(SegmentCodec.encode(segment));
        }

        static Encoded of(byte[] bytes) {
            return new Encoded(SegmentCodec.parts(bytes, PART_BYTES), SegmentCodec.digest(bytes));
        }
    }

    private final GatewayClient gateway;
    private final Map<String, CompletionStage<GraphStatus>> beginning = new ConcurrentHashMap<>();

    Submitter(GatewayClient gateway) {
        this.gateway = gateway;
    }

    /** Makes the command that carries the last part. */
    interface Closing {
        GraphCommand command(byte[] lastPart, Recipient<ClientReply> client);
    }

    /** Makes the command that carries another part. */
    interface Carrier {
        GraphCommand command(int index, byte[] part, Recipient<ClientReply> client);
    }

    /** Sends what has a sequence number: all parts but the last, then that one; the status once the journal has it. */
    CompletionStage<GraphStatus> send(String graph, long sequence, Encoded encoded, Closing closing) {
        return send(graph, sequence, encoded, closing, () -> true);
    }

    /** @param isWanted whether the caller still waits, without which the graph is not sent to a full queue again */
    CompletionStage<GraphStatus> send(
            String graph, long sequence, Encoded encoded, Closing closing, BooleanSupplier isWanted) {
        long began = gateway.runtime().nanos();
        CompletionStage<GraphStatus> sent = sendFrom(
                0,
                0,
                new Upload(
                        question -> gateway.submit(graph, question),
                        (index, part, client) -> new GraphCommand.SubmitPart(sequence, index, part, client),
                        encoded,
                        closing,
                        () -> isWanted.getAsBoolean() && !gateway.runtime().isOver(QUEUE_PATIENCE, began)));
        if (sequence == 0) {
            beginning.put(graph, sent);
            sent.whenComplete((status, error) -> beginning.remove(graph, sent));
        }
        return sent;
    }

    /** The first submission to a graph, while that is on its way. */
    Optional<CompletionStage<GraphStatus>> beginning(String graph) {
        return Optional.ofNullable(beginning.get(graph));
    }

    CompletionStage<GraphStatus> send(String graph, Carrier carrier, Encoded encoded, Closing closing) {
        return sendFrom(
                0, 0, new Upload(question -> gateway.ask(graph, question), carrier, encoded, closing, () -> false));
    }

    private interface Channel {
        CompletionStage<ClientReply> ask(Function<Recipient<ClientReply>, GraphCommand> question);
    }

    private record Upload(
            Channel graph, Carrier carrier, Encoded encoded, Closing closing, BooleanSupplier waitsForRoom) {}

    /** The supervisor may want parts again of a graph that it has, to compare them. */
    private CompletionStage<GraphStatus> sendFrom(int part, int tries, Upload upload) {
        List<byte[]> parts = upload.encoded().parts();
        int before = parts.size() - 1;
        return parts(upload.graph(), upload.carrier(), parts.subList(0, before), part)
                .thenCompose(done ->
                        upload.graph().ask(client -> upload.closing().command(parts.get(before), client)))
                .thenCompose(reply -> {
                    return switch (reply) {
                        case ClientReply.PartTaken(var next) -> sendAgain(next, tries, upload);
                        case ClientReply.Refused(var _, var attributes)
                        when attributes.get(AttributeKeys.MIXED_PARTS).orElse(false) && tries < MOST_TRIES ->
                            sendAgain(0, tries, upload);
                        case ClientReply.Refused(var _, var attributes)
                        when attributes.get(AttributeKeys.QUEUE_FULL).orElse(false) ->
                            afterRandomPause(
                                    QUEUE_PAUSE_MILLIS,
                                    () -> upload.waitsForRoom().getAsBoolean()
                                            ? sendFrom(0, tries, upload)
                                            : CompletableFuture.failedFuture(ResultFetcher.exception(reply)));
                        case ClientReply.Accepted _,
                                ClientReply.Refused _,
                                ClientReply.Status _,
                                ClientReply.Deleted _,
                                ClientReply.Damaged _,
                                ClientReply.OfResult _,
                                ClientReply.Report _,
                                ClientReply.OfCluster _,
                                ClientReply.OfOutbox _ ->
                            reply instanceof ClientReply.Accepted accepted
                                    ? CompletableFuture.completedFuture(accepted.status())
                                    : CompletableFuture.failedFuture(ResultFetcher.exception(reply));
                    };
                });
    }

    /**
     * The same graph has other bytes if it comes from another trace or owner. Clients that send it at the same time spoil each other's
     * parts, so they back off for a random time.
     */
    private CompletionStage<GraphStatus> sendAgain(int part, int tries, Upload upload) {
        if (tries == 0) {
            return sendFrom(part, 1, upload);
        }
        return afterRandomPause(PAUSE_MILLIS << Math.min(tries, MOST_TRIES), () -> sendFrom(part, tries + 1, upload));
    }

    private CompletionStage<GraphStatus> afterRandomPause(
            long longestMillis, Supplier<CompletionStage<GraphStatus>> next) {
        long pause = Math.floorMod(gateway.runtime().unique(), longestMillis);
        return CompletableFuture.supplyAsync(next, gateway.runtime().after(Duration.ofMillis(pause)))
                .thenCompose(sent -> sent);
    }

    private CompletionStage<Void> parts(Channel graph, Carrier carrier, List<byte[]> parts, int from) {
        if (from >= parts.size()) {
            return CompletableFuture.completedFuture(null);
        }
        int to = Math.min(parts.size(), from + WINDOW);
        List<CompletableFuture<ClientReply>> answers = new ArrayList<>();
        for (int i = from; i < to; i++) {
            int index = i;
            answers.add(graph.ask(client -> carrier.command(index, parts.get(index), client))
                    .toCompletableFuture());
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
                .thenCompose(all -> parts(graph, carrier, parts, next(answers, to)));
    }

    /** Where to go on: the supervisor says what it wants next; an earlier part than we thought after its restart. */
    private static int next(List<CompletableFuture<ClientReply>> answers, int otherwise) {
        int next = otherwise;
        for (CompletableFuture<ClientReply> answer : answers) {
            ClientReply reply = answer.join();
            if (reply instanceof ClientReply.PartTaken taken) {
                next = taken.next();
            } else {
                throw ResultFetcher.exception(reply);
            }
        }
        return next;
    }
}
