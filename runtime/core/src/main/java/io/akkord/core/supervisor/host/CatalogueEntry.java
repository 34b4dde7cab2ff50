package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.FreeSpace;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The graph's entry in the catalogue. A submission is acknowledged once the catalogue will wake the graph after every
 * restart; a graph that has ended is taken out. A graph without a journal has no entry.
 */
final class CatalogueEntry {

    private static final int SECONDS_BETWEEN_ENTRIES = 30;
    private static final long MILLIS_BETWEEN_USES = Duration.ofHours(1).toMillis();

    private final GraphId id;
    private final GraphScheduler scheduler;
    private final FreeSpace space;
    private final Recipient<CatalogueCommand> catalogue;
    private final Recipient<CatalogueReply> self;
    private final Recipient<CatalogueReply> nobody;
    private final GraphContext graph;
    private final UsageMeter usage;
    private final SlotClaims claims;
    private final List<Recipient<ClientReply>> waiting = new ArrayList<>();
    private boolean entered;
    private boolean woken;
    private int seconds;
    private boolean left;
    private long usedMillis;

    CatalogueEntry(GraphContext graph) {
        SupervisorHost host = graph.host();
        this.graph = graph;
        this.id = graph.id();
        this.scheduler = graph.scheduler();
        this.space = host.space();
        this.nobody = host.nobody();
        this.catalogue = host.catalogue();
        this.self = host.catalogueReplies(reply -> new SupervisorMessage.Action(() -> answered(reply)));
        this.claims = new SlotClaims(graph, self);
        this.usage = new UsageMeter(
                id,
                graph.state(),
                host.settings().users(),
                taken -> catalogue.tell(new CatalogueCommand.ReportUsage(taken)));
    }

    /** The entry stays if the previous run has not ended the graph. */
    void takeOver(CatalogueEntry previous) {
        previous.claims.end();
        if (!previous.scheduler.isEnded()) {
            entered = previous.entered;
            woken = previous.woken;
            seconds = previous.seconds;
            previous.waiting.forEach(this::accept);
        }
    }

    /** What the catalogue holds against the quota of the graph's owner. */
    UsageMeter usage() {
        return usage;
    }

    SlotClaims claims() {
        return claims;
    }

    /** Tells the scheduler which slots the graph may use. */
    void beforeDecision() {

        usage.beforeDecision();
        claims.beforeDecision();
    }

    /** Accepts the client's submission once the graph is entered. */
    void accept(Recipient<ClientReply> client) {
        if (entered || id.isTransient() || scheduler.isEnded()) {
            tellAccepted(client);
            return;
        }
        waiting.add(client);
        enter();
    }

    /** The catalogue needs disk space too. Without any, the request is made a second later. */
    private void enter() {
        if (space.isAtLeast(SpaceLevel.NO_WRITES)) {
            return;
        }
        catalogue.tell(new CatalogueCommand.EnterGraph(id.value(), self));
    }

    private void tellAccepted(Recipient<ClientReply> client) {
        graph.host().reply(client, new ClientReply.Accepted(scheduler.status(id)));
    }

    private void answered(CatalogueReply reply) {
        switch (reply) {
            case CatalogueReply.Unusable(var message) -> {
                waiting.forEach(client -> client.tell(new ClientReply.Damaged(message)));
                waiting.clear();
            }
            case CatalogueReply.Allocated(var allocation) -> claims.answered(allocation);
            case CatalogueReply.Entered _, CatalogueReply.Admission _, CatalogueReply.Listing _ -> {
                entered = true;
                acceptWaiting();
            }
        }
    }

    private void acceptWaiting() {
        waiting.forEach(this::tellAccepted);
        waiting.clear();
    }

    /** The catalogue believes the graph to be open. */
    void woken(Recipient<CatalogueCommand> by) {
        by.tell(later().orElse(new CatalogueCommand.GraphAwake(id.value())));
        woken = true;
        left = false;
    }

    /** Asks the catalogue to wake the graph, and a passivated one when it is due. A partial submission is left to its client. */
    void requestWakeUp() {
        if (scheduler.isSubmitted() && !scheduler.isEnded() && !id.isTransient()) {
            if ((entered && later().isPresent()) || scheduler.interventions().handsOver()) {
                // The catalogue may have lost the entry, and a passivated graph cannot repeat it. A resumed
                // graph has left the catalogue, and its client may not live to have it entered again.
                catalogue.tell(new CatalogueCommand.EnterGraph(id.value(), nobody));
            }
            catalogue.tell(claims.place().or(this::later).orElse(new CatalogueCommand.GraphAsleep(id.value())));
        }
    }

    /** Asks the catalogue to wake the graph even if this supervisor has decided to passivate it. */
    void requestWakeUpNow() {
        catalogue.tell(new CatalogueCommand.GraphAsleep(id.value()));
    }

    private Optional<CatalogueCommand> later() {
        return scheduler.passivation().wakeMillis().map(millis -> new CatalogueCommand.WakeLater(id.value(), millis));
    }

    /** Whether the catalogue is known to have the graph. */
    boolean isEntered() {
        return entered || woken;
    }

    /**
     * Repeats an unanswered entry, and now and then an answered one, as the catalogue's journal may have lost its end. A graph that
     * has ended is not entered again, because that would reopen it.
     */
    void eachSecond() {
        usage.eachSecond();
        claims.eachSecond();
        if (scheduler.isEnded()) {
            leave();
        } else if (!waiting.isEmpty()
                || (++seconds % SECONDS_BETWEEN_ENTRIES == 0 && scheduler.isSubmitted() && !id.isTransient())) {
            enter();
        }
    }

    /** A scattered value is kept for some time after its last use: in the catalogue it ends anew. */
    void used() {
        if (StandingGraphs.isScattered(id.value())
                && scheduler.isEnded()
                && graph.wallMillis() - endedMillis() > MILLIS_BETWEEN_USES) {
            usedMillis = graph.wallMillis();
            left = false;
            enter();
            leave();
        }
    }

    private long endedMillis() {
        return Math.max(usedMillis, scheduler.endedMillis());
    }

    /** These events have ended the graph. If that happens before it was entered, the catalogue must still hear of it to prune it. */
    void ended(List<GraphEvent> events) {
        if (!isEntered()
                && !id.isTransient()
                && scheduler.isSubmitted()
                && events.stream().anyMatch(GraphEvent.GraphCompleted.class::isInstance)) {
            catalogue.tell(new CatalogueCommand.EnterGraph(id.value(), nobody));
        }
        leave();
    }

    /** A graph that has ended needs no wake-up, so its submission can be acknowledged without an entry. */
    private void leave() {
        acceptWaiting();
        if (!left && !space.isAtLeast(SpaceLevel.NO_WRITES)) {
            left = true;
            usage.ended();
            if (!id.isTransient()) {
                String outcome = scheduler.status(id).state().name();
                catalogue.tell(new CatalogueCommand.LeaveGraph(id.value(), outcome, endedMillis(), self));
            }
        }
    }
}
