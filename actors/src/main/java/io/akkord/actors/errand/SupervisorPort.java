package io.akkord.actors.errand;

import io.akkord.api.GraphId;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import java.util.Optional;

/** What the supervisor does for its errands. */
public interface SupervisorPort {

    /** Has something run in the supervisor's thread, and decided on; from any thread. */
    void later(Runnable work);

    /** Passes a command to the supervisor of another graph; from any thread. */
    void tell(GraphId graph, GraphCommand command);

    /** Tells a client the refusal; if there is none, that the journal holds what it asked for, once that is so. */
    void answer(Optional<String> refusal, Recipient<ClientReply> client);
}
