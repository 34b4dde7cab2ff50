package io.akkord.actors.supervisor;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.membership.ActorTimers;
import io.akkord.actors.node.NodeSettings;
import io.akkord.api.GraphId;
import io.akkord.core.message.Completions;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.JournalTimeline;
import io.akkord.core.supervisor.Stragglers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.core.supervisor.host.UnjournaledHistory;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.checkpoint.TransientNotes;
import io.akkord.persistence.chain.HighWaterMark;
import java.util.List;

/** The actor of one graph of durability none: the same decisions, recorded nowhere. */
public final class TransientSupervisor extends AbstractBehavior<GraphCommand> {

    private final ActorSupervisorHost host;
    private final ActorTimers<GraphCommand> timers;
    private final GraphId id;
    private final GraphState state = new GraphState();
    private final CheckpointOperations chores;
    private final TransientNotes notes;

    private boolean noted;

    private TransientSupervisor(ActorContext<GraphCommand> context, Environment environment, String graphId) {

        super(context);
        timers = ActorTimers.untilStopped(context, SupervisorMessage.Action::new);
        id = new GraphId(graphId);
        NodeSettings.Storage storage = environment.settings().storage();
        chores = environment.chores();
        notes = new TransientNotes(HighWaterMark.directoryBeside(storage.journal()));
        host = new ActorSupervisorHost(
                context,
                timers,
                environment,
                id,
                state,
                new UnjournaledHistory(),
                HeldEvents.NONE,
                JournalTimeline.FIRST);
        host.supervisor().start();
    }

    public static Behavior<GraphCommand> create(String graphId, Environment environment) {
        return Behaviors.setup(context -> new TransientSupervisor(context, environment, graphId));
    }

    @Override
    public Receive<GraphCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(SupervisorMessage.Expire.class, expire -> Behaviors.stopped())
                .onMessage(GraphCommand.class, this::onCommand)
                .onSignal(PostStop.class, stop -> onPostStop())
                .build();
    }

    /** Nobody else knows of its large outputs, which are files. They are gone before the id can begin again. */
    private Behavior<GraphCommand> onPostStop() {
        host.stop();
        timers.stop();
        boolean wasNoted = noted;
        long retiring = Stragglers.mayExist(state.view()) ? state.view().life() : 0;
        chores.tidy(id, () -> {
            chores.store().retire(id, retiring);
            chores.store().delete(id);
            if (wasNoted) {
                notes.remove(id);
            }
        });
        return this;
    }

    /** The next life of this coordinator deletes what is left of the graph if this one dies. */
    private void note(List<GraphEvent> events) {
        if (!noted && events.stream().anyMatch(TransientSupervisor::storesResults)) {
            noted = true;
            notes.add(id);
        }
    }

    private static boolean storesResults(GraphEvent event) {
        return switch (event) {
            case GraphEvent.TasksCompleted completed -> hasCheckpoint(completed.completions());
            case GraphEvent.ResultTaken _, GraphEvent.SignalReceived _, GraphEvent.TypedSignalReceived _ -> true;
            case GraphEvent.RetryScheduled _,
                    GraphEvent.TasksDispatched _,
                    GraphEvent.TasksRetracted _,
                    GraphEvent.TaskFailed _,
                    GraphEvent.TimersSet _,
                    GraphEvent.SignalReturned _,
                    GraphEvent.SignalTaken _,
                    GraphEvent.OfEpoch _,
                    GraphEvent.OfSubmission _,
                    GraphEvent.OfIntervention _,
                    GraphEvent.OfResult _,
                    GraphEvent.OfWorker _,
                    GraphEvent.OfCall _,
                    GraphEvent.OfChoice _,
                    GraphEvent.OfCode _,
                    GraphEvent.OfControl _,
                    GraphEvent.OfEnd _,
                    GraphEvent.OfSchedule _,
                    GraphEvent.OfHistory _ -> false;
        };
    }

    private static boolean hasCheckpoint(Completions completions) {
        for (byte place : completions.places()) {
            if (place == Completions.CHECKPOINT) {
                return true;
            }
        }
        return false;
    }

    private Behavior<GraphCommand> onCommand(GraphCommand command) {
        Supervisor supervisor = host.supervisor();
        Supervisor.Outcome outcome = supervisor.receive(command);
        if (outcome == Supervisor.Outcome.UNHANDLED) {
            return Behaviors.unhandled();
        }
        if (outcome == Supervisor.Outcome.DECIDE) {
            supervisor.decide().ifPresent(decision -> {
                supervisor.committed(decision.events());
                note(decision.events());
                supervisor.carryOut(decision);
            });
        }
        return this;
    }
}
