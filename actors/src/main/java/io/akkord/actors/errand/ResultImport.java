package io.akkord.actors.errand;

import io.akkord.api.AkkordException;
import io.akkord.api.Awaited;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskCancelledException;
import io.akkord.core.await.Given;
import io.akkord.core.await.WaitRules;
import io.akkord.core.message.Failure;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.checkpoint.CheckpointException;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.checkpoint.StoreAwayException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports a result of another graph once it exists: a small one by value, and a large one by a hold on its file. */
final class ResultImport extends CrossGraphRequest {

    /** Is told how it ended, once. */
    interface Outcome {
        void taken(Given value);

        void failed(Failure failure);
    }

    private static final Logger LOG = LoggerFactory.getLogger(ResultImport.class);

    private final Awaited.Result wanted;
    private final GivenValues values;
    private final int number;
    private final Outcome outcome;
    private @Nullable GraphStatus ended;

    /** @param number under which a large result is stored */
    ResultImport(Awaited.Result wanted, GivenValues values, int number, Outcome outcome) {
        this.wanted = wanted;
        this.values = values;
        this.number = number;
        this.outcome = outcome;
    }

    @Override
    GraphCommand question(Recipient<ClientReply> self) {
        return new GraphCommand.GetResult(wanted.key(), self);
    }

    /** A damaged graph may be repaired, and one that runs may grow the key: it is missing only behind the graph's end. */
    @Override
    boolean take(ClientReply reply, Consumer<Function<Recipient<ClientReply>, GraphCommand>> ask) {
        if (reply instanceof ClientReply.ResultAt) {
            ask.accept(self -> new GraphCommand.GetStored(wanted.key(), self));
        } else if (reply instanceof ClientReply.ResultMissing none) {
            if (ended != null) {
                explain(none.message(), ended);
                return true;
            }
            ask.accept(GraphCommand.GetStatus::new);
        } else if (reply instanceof ClientReply.Status known) {
            if (known.status().epoch() == 0 || known.status().state().isFinal()) {
                ended = known.status();
                ask.accept(this::question);
            }
        } else if (reply instanceof ClientReply.ResultStored stored) {
            return hold(stored);
        } else if (!(reply instanceof ClientReply.Damaged)) {
            end(reply);
            return true;
        }
        return false;
    }

    private void end(ClientReply reply) {
        if (reply instanceof ClientReply.ResultInline inline) {
            outcome.taken(Given.of(inline.value()));
        } else if (reply instanceof ClientReply.ResultFailed failed) {
            outcome.failed(failed.failure());
        } else if (reply instanceof ClientReply.ResultCancelled cancelled) {
            fail(TaskCancelledException.class, "in graph " + wanted.graph() + ", " + cancelled.message());

        } else {
            fail(
                    GraphNotFoundException.class,
                    reply instanceof ClientReply.Refused refused ? refused.message() : reply.toString());
        }
    }

    /** Returns false while the file cannot be read. The errand then asks again, and so learns if its graph was deleted. */
    private boolean hold(ClientReply.ResultStored stored) {
        try {
            Optional<Given> held = values.hold(number, wanted.graph(), stored.task(), stored.digest());
            held.ifPresentOrElse(
                    outcome::taken,
                    () -> LOG.warn(
                            "graph {} waits: the file of {} cannot be read; restore it, or delete that graph",
                            values.graph(),
                            WaitRules.named(wanted)));
            return held.isPresent();
        } catch (StoreAwayException e) {
            LOG.warn("graph {} waits: {}", values.graph(), e.getMessage());
            return false;
        } catch (CheckpointException e) {
            fail(AkkordException.class, String.valueOf(e.getMessage()));
        }
        return true;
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

    private void fail(Class<? extends AkkordException> type, String message) {
        outcome.failed(Failure.of(type.getName(), message));
    }
}
