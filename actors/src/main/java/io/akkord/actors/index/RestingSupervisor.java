package io.akkord.actors.index;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import io.akkord.actors.protocol.ClientReply;
import io.akkord.actors.protocol.GraphCommand;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.name.RestingGraph;
import io.akkord.persistence.index.IndexCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Stands before the supervisor of a graph. As long as nothing but the status is asked for, and the index has it, the
 * history is not read: so listings and searches wake no graph that rests. With any other command the supervisor begins.
 */
public final class RestingSupervisor {

    private static final Duration LINGER = Duration.ofMillis(500);

    private record LookedUp(Optional<RestingGraph> graph) implements GraphCommand.Local {}

    private final ActorContext<GraphCommand> context;
    private final StashBuffer<GraphCommand> held;
    private final GraphCommand stop;
    private final Behavior<GraphCommand> supervisor;

    private RestingSupervisor(
            ActorContext<GraphCommand> context,
            StashBuffer<GraphCommand> held,
            GraphCommand stop,
            Behavior<GraphCommand> supervisor) {
        this.context = context;
        this.held = held;
        this.stop = stop;
        this.supervisor = supervisor;
    }

    /**
     * The behavior.
     *
     * @param stop the command that ends the supervisor
     */
    public static Behavior<GraphCommand> before(Behavior<GraphCommand> supervisor, GraphCommand stop, GraphId id) {
        return Behaviors.setup(context -> Behaviors.withStash(
                Integer.MAX_VALUE, held -> new RestingSupervisor(context, held, stop, supervisor).unasked(id)));
    }

    private Behavior<GraphCommand> unasked(GraphId id) {
        return Behaviors.receiveMessage(first -> {
            held.stash(first);
            // A client that is about to submit asks without wanting the answer, so that the history is read meanwhile.
            if (!(first instanceof GraphCommand.GetStatus get)
                    || get.replyTo().equals(context.getSystem().ignoreRef())) {
                return held.unstashAll(supervisor);
            }
            context.pipeToSelf(
                    JournalIndex.of(context.getSystem()).resting(List.of(id)),
                    (entries, error) -> new LookedUp(Optional.ofNullable(entries)
                            .map(found -> found.get(id))
                            .flatMap(entry -> IndexCodec.resting(id, entry))));
            return lookingUp();
        });
    }

    private Behavior<GraphCommand> lookingUp() {
        return Behaviors.receiveMessage(command -> {
            if (!(command instanceof LookedUp answer)) {
                held.stash(command);
                return Behaviors.same();
            }
            if (answer.graph().isEmpty() || held.anyMatch(each -> !(each instanceof GraphCommand.GetStatus))) {
                return held.unstashAll(supervisor);
            }
            context.setReceiveTimeout(LINGER, stop);
            return held.unstashAll(resting(answer.graph().get().status()));
        });
    }

    private Behavior<GraphCommand> resting(GraphStatus status) {
        return Behaviors.receiveMessage(command -> {
            if (command instanceof GraphCommand.GetStatus get) {
                get.replyTo().tell(new ClientReply.Status(status));
                return Behaviors.same();
            }
            if (command.equals(stop)) {
                return Behaviors.stopped();
            }
            context.cancelReceiveTimeout();
            held.stash(command);
            return held.unstashAll(supervisor);
        });
    }
}
