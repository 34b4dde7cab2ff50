package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.ReplyInbox;
import io.akkord.core.space.FreeSpace;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.JournalTimeline;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.time.Timers;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** The surroundings of one supervisor. */
public interface SupervisorHost {

    SupervisorSettings settings();

    /** The supervisor's own mailbox, which any thread may use. */
    Recipient<GraphCommand> self();

    /** Their actions must pass through the mailbox as {@link SupervisorMessage.Action}. */
    Timers timers();

    WorkerAccess workers();

    GraphHistory history();

    GraphFiles files();

    Recipient<CatalogueCommand> catalogue();

    void tell(GraphId other, GraphCommand command);

    void log(System.Logger.Level level, String message);

    default JournalTimeline timeline() {
        return JournalTimeline.FIRST;
    }

    default FreeSpace space() {
        return FreeSpace.UNLIMITED;
    }

    default AdmissionPolicy admission() {
        return AdmissionPolicy.OPEN;
    }

    /** Whether the host passes the requests that a queued graph leaves behind to its next supervisor. */
    default boolean holdsRequests() {
        return false;
    }

    /** Returns how many graphs of the whole cluster were waiting for a slot a moment ago, by pool. */
    default Map<String, Integer> queuedGraphs() {
        return Map.of();
    }

    default Resumption resumption() {
        return Resumption.AUTOMATIC;
    }

    default HeldEvents heldEvents() {
        return HeldEvents.NONE;
    }

    /** Any thread may call this. */
    default void reply(Recipient<ClientReply> client, ClientReply reply) {
        client.tell(reply);
    }

    /** Returns an address whose replies reach the supervisor's mailbox in the given form. */
    default Recipient<CatalogueReply> catalogueReplies(Function<CatalogueReply, GraphCommand> adapter) {
        return reply -> self().tell(adapter.apply(reply));
    }

    /** Returns an address for replies that nobody needs. */
    default <T> Recipient<T> nobody() {
        return reply -> {};
    }

    /** @param receiver may be called on any thread */
    default ReplyInbox openInbox(Consumer<ClientReply> receiver) {
        return new ReplyInbox(receiver::accept, () -> {});
    }

    /** Tells a client why a task ran where and when. */
    default void explain(GraphCommand.ExplainTask question, GraphScheduler scheduler) {
        reply(question.replyTo(), new ClientReply.ResultMissing("only a node can explain a task"));
    }

    /** Lets the host attach a trace to the encoded segment of a scheduled run. */
    default byte[] traceRun(GraphId run, byte[] segment) {
        return segment;
    }

    /** A further run has begun, which has another state and another scheduler. */
    default void runBegan() {}

    /** For metrics. The list may be empty. */
    default void carriedOut(List<GraphEvent> events) {}

    /** For metrics. */
    default void eachSecond() {}
}
