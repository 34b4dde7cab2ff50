package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.actors.errand.SupervisorPort;
import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;

/** Adapts a supervisor to the port through which its requests to other graphs reach it. */
record SupervisorPortAdapter(ActorRef<GraphCommand> self, ActorSystem<?> system, ClientRequests requests)
        implements SupervisorPort {

    @Override
    public void later(Runnable work) {
        self.tell(new SupervisorMessage.ErrandDone(work));
    }

    @Override
    public void tell(GraphId graph, GraphCommand command) {
        Supervisors.get(system).tell(graph.value(), command);
    }

    @Override
    public void answer(Optional<String> refusal, Recipient<ClientReply> client) {
        requests.answer(refusal, client);
    }
}
