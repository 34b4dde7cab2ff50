package io.akkord.core.supervisor.host;

import io.akkord.core.protocol.GraphCommand;

/** What a supervisor tells itself. */
public sealed interface SupervisorMessage extends GraphCommand.Local {
    /** Everything before this in the mailbox is decided together. */
    record Decide() implements SupervisorMessage {}

    /** The host is to stop the supervisor. The next command for the graph starts another one. */
    record Expire() implements SupervisorMessage {}

    /** An action of the supervisor's {@link SupervisorHost#timers() timers}. */
    record Action(Runnable body) implements SupervisorMessage {}

    /** The store or another graph has answered. What follows from that may share the next commit. */
    record ExternalReply(Runnable body) implements SupervisorMessage {}

    /** Events have been held for long enough, or a request waits for their commit. */
    record CommitDue() implements SupervisorMessage {}
}
