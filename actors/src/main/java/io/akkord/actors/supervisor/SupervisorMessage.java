package io.akkord.actors.supervisor;

import io.akkord.actors.inline.InlineResults;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;

/** What a supervisor tells itself, or hears from its own node. */
public sealed interface SupervisorMessage extends GraphCommand.Local {

    /** Everything before this in the mailbox is in; decide. */
    record Decide() implements SupervisorMessage {}

    /** A tenth of a second has passed. */
    record Tick() implements SupervisorMessage {}

    /** A timer, a time limit or a retry is due. */
    record Due() implements SupervisorMessage {}

    /** Nothing is to be done, and nobody has asked for a while. */
    record Expire() implements SupervisorMessage {}

    /** Everything of the graph was deleted, or not everything could be. */
    record Erased(boolean success) implements SupervisorMessage {}

    /** The directory has published another list of workers: {@link Environment#workers}. */
    record WorkersChanged() implements SupervisorMessage {}

    record CatalogueAnswered(CatalogueReply reply) implements SupervisorMessage {}

    /** Something that was done for the graph elsewhere has ended; what follows from it runs in the supervisor's thread. */
    record ErrandDone(Runnable then) implements SupervisorMessage {}

    /** An inline result was read for a client; empty values if it is not where it was recorded. */
    record ResultRead(InlineResults.Values values, Recipient<ClientReply> client) implements SupervisorMessage {}

    /**
     * An inline result could not be read for a client.
     *
     * @param damaged whether it will never be readable; else the journal is away
     */
    record ResultUnreadable(String message, boolean damaged, Recipient<ClientReply> client)
            implements SupervisorMessage {}

    /** Inline results that a worker wants were read; possibly not all of them. */
    record InputsRead(int worker, int[] wanted, InlineResults.Values values) implements SupervisorMessage {}

    /** Inline results that a worker wants could not be read. */
    record InputsUnreadable(int worker, int[] wanted, String message) implements SupervisorMessage {}

    /** Inline results that a compaction needs were read. */
    record CompactionRead(InlineResults.Values values) implements SupervisorMessage {}

    /** Inline results that a compaction needs could not be read. */
    record CompactionUnreadable(String message) implements SupervisorMessage {}

    /** The pause before inline results are read again for a worker is over. */
    record SupplyAgain(int worker, int[] tasks) implements SupervisorMessage {}
}
