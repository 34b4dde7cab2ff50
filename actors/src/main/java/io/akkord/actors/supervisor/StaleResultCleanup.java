package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import io.akkord.actors.errand.CheckpointOperations;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.execution.checkpoint.StoreAwayException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves away the stored results of an earlier graph with this id, whose journal is gone or belongs to another cluster,
 * so that they are not taken for results of this graph. While a bucket is asked, the submission and all commands behind
 * it are held back. While the store is away, the submission gets no answer, so that its sender repeats it.
 * Any other failure refuses it. For the supervisor's thread.
 */
final class StaleResultCleanup {

    private static final Logger LOG = LoggerFactory.getLogger(StaleResultCleanup.class);

    private final ActorRef<GraphCommand> self;
    private final GraphId id;
    private final CheckpointOperations chores;
    private final Consumer<GraphCommand> supervisor;
    private final List<GraphCommand> held = new ArrayList<>();
    private boolean isClear;

    /** @param supervisor takes the commands that were held back */
    StaleResultCleanup(
            ActorRef<GraphCommand> self, GraphId id, CheckpointOperations chores, Consumer<GraphCommand> supervisor) {
        this.self = self;
        this.id = id;
        this.chores = chores;
        this.supervisor = supervisor;
    }

    boolean isUnderWay() {
        return !held.isEmpty();
    }

    /**
     * Whether a command is held back or refused.
     *
     * @param begins whether the graph would begin with it
     */
    boolean intercepts(GraphCommand command, boolean begins) {
        if (isUnderWay()) {
            return held.add(command);
        }
        if (isClear || !begins) {
            return false;
        }
        CompletableFuture<Optional<Throwable>> refusal = chores.run(
                        id, () -> chores.store().setAside(id))
                .handle((nothing, error) -> Optional.ofNullable(error).map(Results::causeOf));
        if (refusal.isDone()) {
            return refuses(command, refusal.join());
        }
        CompletionStage<Optional<Throwable>> later = refusal;
        later.thenAccept(why -> self.tell(new SupervisorMessage.ErrandDone(() -> release(why))));
        return held.add(command);
    }

    private void release(Optional<Throwable> refusal) {
        List<GraphCommand> commands = List.copyOf(held);
        held.clear();
        isClear = refusal.isEmpty();
        for (GraphCommand command : commands) {
            if (!refuses(command, refusal.filter(why -> ClientRequests.isOfSubmission(command)))) {
                supervisor.accept(command);
            }
        }
        isClear = false;
    }

    private boolean refuses(GraphCommand command, Optional<Throwable> refusal) {
        refusal.ifPresent(why -> {
            if (why instanceof StoreAwayException) {
                LOG.warn("the submission of graph {} waits: {}", id, why.getMessage());
            } else {
                RefusingReplies.answer(id.value(), command, new ClientReply.Refused(String.valueOf(why.getMessage())));
            }
        });
        return refusal.isPresent();
    }
}
