package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.membership.WorkerDirectory;
import io.akkord.api.GraphId;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.GraphScheduler;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Tells the scheduler which workers have joined and left. It reads what the directory last published, so that a graph
 * need not wait for an answer before its first decision.
 */
final class WorkerChanges {

    private final ActorContext<GraphCommand> context;
    private final Environment environment;
    private final GraphId id;
    private final GraphScheduler scheduler;
    private @Nullable ActorRef<Roster> listener;
    private long told = -1;
    private OptionalLong turn = OptionalLong.empty();

    WorkerChanges(ActorContext<GraphCommand> context, Environment environment, GraphId id, GraphScheduler scheduler) {
        this.context = context;
        this.environment = environment;
        this.id = id;
        this.scheduler = scheduler;
    }

    /** From now on each change is followed by a {@link SupervisorMessage.WorkersChanged}. */
    void listen() {
        if (listener == null) {
            listener = context.messageAdapter(Roster.class, workers -> new SupervisorMessage.WorkersChanged());
            environment.directory().tell(new WorkerDirectory.Subscribe(listener));
        }
    }

    void graphEnded() {
        turn.ifPresent(environment.workers().rotation()::end);
    }

    void stop() {
        if (listener != null) {
            environment.directory().tell(new WorkerDirectory.Unsubscribe(listener));
        }
    }

    /** Whether there is something to decide: a change, or a worker that wants to leave. */
    boolean isThereNews() {
        Roster now = environment.workers().get();
        return now.version() != told || !now.leaving().isEmpty();
    }

    /** Before each decision. */
    void tell() {
        Roster now = environment.workers().get();
        if (now.version() == told) {
            return;
        }
        told = now.version();
        scheduler.died(now.deaths().stream().map(death -> death.of(id.value())).toList());
        if (turn.isEmpty() && !scheduler.isEnded()) {
            turn = OptionalLong.of(environment.workers().rotation().begin());
        }
        scheduler.workers(WorkerRotation.order(now.workers(), turn.orElse(0)));
        scheduler.leaving(now.leaving());
        scheduler.stuck(now.stuck().stream()
                .filter(body -> body.graph().equals(id.value()))
                .toList());
    }
}
