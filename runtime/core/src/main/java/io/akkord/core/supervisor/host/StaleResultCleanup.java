package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.space.SpaceLevel;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Moves away the stored results of an earlier graph with this id, so that they are not taken for results of this one. Meanwhile
 * the submission and all later requests are held back. While the store is unavailable, the submission gets no answer, so its sender
 * repeats it. Any other failure refuses it.
 */
final class StaleResultCleanup {
    private final GraphContext graph;
    private final Consumer<GraphCommand> supervisor;
    private final List<GraphCommand> held = new ArrayList<>();
    private boolean isClear;
    private boolean hasWarned;

    /** @param supervisor takes the commands that were held back */
    StaleResultCleanup(GraphContext graph, Consumer<GraphCommand> supervisor) {
        this.graph = graph;
        this.supervisor = supervisor;
    }

    boolean isUnderWay() {
        return !held.isEmpty();
    }

    /** Whether a command is held back or refused. */
    boolean intercepts(GraphCommand command) {
        if (isUnderWay()) {
            return held.add(command);
        }
        // No earlier graph can have had an id that was just generated.
        isClear |= command instanceof GraphCommand.NewGraph;
        if (isClear
                || !ClientChanges.isOfSubmission(command)
                || graph.scheduler().isBegun()
                || graph.host().space().isAtLeast(SpaceLevel.NO_ADMISSION)) {
            return false;
        }
        return graph.host()
                .files()
                .setAside(graph.onExternalReply(this::release))
                .map(answer -> refuses(command, answer))
                .orElseGet(() -> held.add(command));
    }

    private void release(StoreAnswer<GraphId> answer) {
        List<GraphCommand> commands = List.copyOf(held);
        held.clear();
        isClear = answer instanceof StoreAnswer.Done;
        for (GraphCommand command : commands) {
            if (!ClientChanges.isOfSubmission(command) || !refuses(command, answer)) {
                supervisor.accept(command);
            }
        }
        isClear = false;
    }

    private boolean refuses(GraphCommand submission, StoreAnswer<GraphId> answer) {
        if (answer instanceof StoreAnswer.Unknown && !hasWarned) {
            hasWarned = true;
            graph.warn("the submission of graph " + graph.id() + " waits: " + answer.reason());
        } else if (answer instanceof StoreAnswer.Failed) {
            graph.host()
                    .reply(((GraphCommand.OfClient) submission).replyTo(), new ClientReply.Refused(answer.reason()));
        }
        return !(answer instanceof StoreAnswer.Done);
    }
}
