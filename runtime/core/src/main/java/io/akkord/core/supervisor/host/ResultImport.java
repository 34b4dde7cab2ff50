package io.akkord.core.supervisor.host;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskCancelledException;
import io.akkord.api.internal.Awaited;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitRules;
import io.akkord.core.message.Failure;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Imports a result of another graph once it exists: a small one by value, and a large one by a hold on its file. */
final class ResultImport extends CrossGraphRequest {
    private final int task;
    private final Awaited.Result wanted;
    private final int fileNumber;
    private @Nullable GraphStatus ended;
    private boolean isHolding;

    ResultImport(GraphContext graph, int task, Awaited.Result wanted) {
        super(graph, wanted.graph());
        this.task = task;
        this.wanted = wanted;
        this.fileNumber = graph.scheduler().waits().numberToStore();
    }

    @Override
    GraphCommand question(Recipient<ClientReply> self) {
        return new GraphCommand.GetResult(wanted.key(), self);
    }

    /** A damaged graph may be repaired, and a running one may still add the key, so a result is missing only after the graph's end. */
    @Override
    void take(ClientReply reply) {
        if (isHolding || reply instanceof ClientReply.Damaged) {
            return;
        }
        switch (reply) {
            case ClientReply.ResultAt _ -> ask(self -> new GraphCommand.GetStored(wanted.key(), self));
            case ClientReply.ResultMissing(var message) -> {
                if (ended == null) {
                    ask(GraphCommand.GetStatus::new);
                } else {
                    explain(message, ended);
                }
            }
            case ClientReply.Status(var status) -> {
                if (status.epoch() == 0 || status.state().isFinal()) {
                    ended = status;
                    ask(this::question);
                }
            }
            case ClientReply.ResultStored stored -> {
                isHolding = true;
                graph.host().files().hold(fileNumber, wanted.graph(), stored, graph.onExternalReply(this::onHeld));
            }
            case ClientReply.ResultInline _,
                    ClientReply.ResultFailed _,
                    ClientReply.ResultCancelled _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ -> end(reply);
        }
    }

    private void end(ClientReply reply) {
        switch (reply) {
            case ClientReply.ResultInline(var value) -> succeed(Given.of(value));
            case ClientReply.ResultFailed failed -> fail(failed.failure());
            case ClientReply.ResultCancelled(var message) ->
                fail(TaskCancelledException.class, "in graph " + wanted.graph() + ", " + message);
            case ClientReply.ResultAt _,
                    ClientReply.ResultStored _,
                    ClientReply.ResultMissing _,
                    ClientReply.PartTaken _,
                    ClientReply.Accepted _,
                    ClientReply.Refused _,
                    ClientReply.Status _,
                    ClientReply.Deleted _,
                    ClientReply.Damaged _,
                    ClientReply.Report _,
                    ClientReply.OfCluster _,
                    ClientReply.OfOutbox _ ->
                fail(
                        GraphNotFoundException.class,
                        reply instanceof ClientReply.Refused refused ? refused.message() : reply.toString());
        }
    }

    /** While the file cannot be read, the request is repeated, which reveals whether its graph was deleted. */
    private void onHeld(StoreAnswer<Optional<Given>> answer) {
        isHolding = false;
        if (answer instanceof StoreAnswer.Done<Optional<Given>> held) {
            held.value()
                    .ifPresentOrElse(
                            this::succeed,
                            () -> graph.warn("graph " + graph.id() + " waits: the file of " + WaitRules.named(wanted)
                                    + " cannot be read; restore it, or delete that graph"));
        } else if (answer instanceof StoreAnswer.Unknown) {
            graph.warn("graph " + graph.id() + " waits: " + answer.reason());
        } else {
            fail(AkkordException.class, answer.reason());
        }
    }

    private void explain(String missing, GraphStatus status) {
        if (status.state() == GraphStatus.State.CANCELLED) {
            fail(
                    GraphCancelledException.class,
                    "graph " + wanted.graph() + " was cancelled: "
                            + status.message().orElse("no reason given"));
        } else {
            fail(GraphNotFoundException.class, status.epoch() == 0 ? WaitRules.unknown(wanted.graph()) : missing);
        }
    }

    private void succeed(Given value) {
        stop();
        graph.scheduler().waits().taken(task, value);
    }

    private void fail(Class<? extends AkkordException> type, String message) {
        fail(Failure.of(type.getName(), message));
    }

    private void fail(Failure failure) {
        stop();
        graph.scheduler().waits().failed(task, failure);
    }
}
