package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.actors.membership.WorkerDirectory;
import io.akkord.actors.membership.WorkerIdentity;
import io.akkord.api.GraphId;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.WorkerCommand;
import io.akkord.core.supervisor.host.WorkerAccess;
import org.jspecify.annotations.Nullable;

/** Connects a supervisor actor to its node's worker directory and to the workers. */
final class ActorWorkerAccess implements WorkerAccess {
    private final ActorContext<GraphCommand> context;
    private final Environment environment;
    private final GraphId id;
    private @Nullable ActorRef<Roster> listener;

    ActorWorkerAccess(ActorContext<GraphCommand> context, Environment environment, GraphId id) {
        this.context = context;
        this.environment = environment;
        this.id = id;
    }

    @Override
    public Roster roster() {
        return environment.workers().get();
    }

    @Override
    public boolean hasAllocator() {
        return true;
    }

    @Override
    public ClusterLoad loads() {
        return environment.workers().loads();
    }

    @Override
    public WorkerRotation rotation() {
        return environment.workers().rotation();
    }

    @Override
    public void onChange(GraphCommand command) {
        listener = context.messageAdapter(Roster.class, roster -> command);
        environment.directory().tell(new WorkerDirectory.Subscribe(listener));
    }

    void stop() {
        if (listener != null) {
            environment.directory().tell(new WorkerDirectory.Unsubscribe(listener));
        }
    }

    @Override
    public boolean isKnownDead(String workerId) {
        return WorkerIdentity.isRetired(workerId) || WorkerIdentity.isKnownDead(workerId);
    }

    @Override
    public WorkerAccess.Connection connect(WorkerInfo worker) {
        ActorRef<WorkerCommand> actor = environment.workers().actorOf(worker, context.getSystem());
        return new WorkerAccess.Connection(
                DirectConnections.get(context.getSystem()).to(actor, worker.transferHost(), worker.transferPort()),
                actor.path().address().hasLocalScope());
    }

    @Override
    public LinkCodecs codecs() {
        return CborMessageCodec.ALL;
    }

    @Override
    public void obeysAnother(long epoch) {
        environment.lives().heardOf(id.value(), epoch);
    }
}
