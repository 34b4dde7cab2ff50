package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.UsageMeter;
import io.akkord.api.GraphId;
import io.akkord.api.StandingGraphs;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.execution.checkpoint.SpaceGauge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The graph's entry in the catalogue. A submission is acknowledged once the catalogue will wake the graph after every
 * restart; a graph that has ended is taken out. A graph without a journal has no entry.
 */
final class CatalogueEntry {

    private static final int SECONDS_BETWEEN_ENTRIES = 30;
    private static final long MILLIS_BETWEEN_USES = TimeUnit.HOURS.toMillis(1);

    private final GraphId id;
    private final GraphScheduler scheduler;
    private final SpaceGauge space;
    private final ActorRef<CatalogueCommand> catalogue;
    private final Recipient<CatalogueReply> self;
    private final Recipient<CatalogueReply> nobody;
    private final DirectConnections lines;
    private final UsageMeter usage;
    private final List<Recipient<ClientReply>> waiting = new ArrayList<>();
    private boolean entered;
    private boolean woken;
    private int seconds;
    private boolean left;
    private long usedMillis;

    CatalogueEntry(
            ActorContext<GraphCommand> context,
            Environment environment,
            GraphId id,
            GraphView state,
            GraphScheduler scheduler,
            SpaceGauge space) {
        this.id = id;
        this.scheduler = scheduler;
        this.space = space;
        this.nobody = ActorRecipient.of(context.getSystem().ignoreRef());
        this.catalogue = environment.catalogue();
        this.lines = DirectConnections.get(context.getSystem());
        this.self = ActorRecipient.of(
                context.messageAdapter(CatalogueReply.class, SupervisorMessage.CatalogueAnswered::new));
        this.usage = new UsageMeter(
                id,
                state,
                scheduler.share(),
                environment.settings().access().users(),
                taken -> catalogue.tell(new CatalogueCommand.ReportUsage(taken, self)));
    }

    /** What the catalogue holds against the quota of the graph's owner. */
    UsageMeter usage() {
        return usage;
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

    /** The catalogue writes too; while there is no room for that, it is asked again and again. */
    private void enter() {
        if (space.isAtLeast(SpaceLevel.NO_WRITES)) {
            return;
        }
        catalogue.tell(new CatalogueCommand.EnterGraph(id.value(), self));
    }

    private void tellAccepted(Recipient<ClientReply> client) {
        lines.send(client, new ClientReply.Accepted(scheduler.status(id)));
    }

    void answered(CatalogueReply reply) {
        if (reply instanceof CatalogueReply.Unusable unusable) {
            waiting.forEach(client -> client.tell(new ClientReply.Damaged(unusable.message())));
            waiting.clear();
        } else if (reply instanceof CatalogueReply.Granted granted) {
            usage.given(granted.share());
        } else {
            entered = true;
            acceptWaiting();
        }
    }

    private void acceptWaiting() {
        waiting.forEach(this::tellAccepted);
        waiting.clear();
    }

    /** The catalogue believes the graph to be open. */
    void woken(ActorRef<CatalogueCommand> by) {
        by.tell(later().orElse(new CatalogueCommand.GraphAwake(id.value())));
        woken = true;
        left = false;
    }

    /** Has the catalogue wake the graph, a passivated one when it is due. One of which only parts are here is its client's care. */
    void haveWoken() {
        if (scheduler.isSubmitted() && !scheduler.isEnded() && !id.isTransient()) {
            if (entered && later().isPresent()) {
                // It will not be there to repeat that.
                catalogue.tell(new CatalogueCommand.EnterGraph(id.value(), nobody));
            }
            catalogue.tell(later().orElse(new CatalogueCommand.GraphAsleep(id.value())));
        }
    }

    private Optional<CatalogueCommand> later() {
        return scheduler.passivation().wakeMillis().map(millis -> new CatalogueCommand.WakeLater(id.value(), millis));
    }

    /** Whether the catalogue is known to have the graph. */
    boolean isEntered() {
        return entered || woken;
    }

    /**
     * Repeats what was not answered; now and then also what was, as the catalogue's journal may have lost its end. A graph that
     * has ended is not entered again: that would come behind its leave.
     */
    void eachSecond() {
        usage.eachSecond();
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
                && System.currentTimeMillis() - endedMillis() > MILLIS_BETWEEN_USES) {
            usedMillis = System.currentTimeMillis();
            left = false;
            enter();
            leave();
        }
    }

    private long endedMillis() {
        return Math.max(usedMillis, scheduler.endedMillis());
    }

    /** These events have ended the graph. If they have submitted it too, the catalogue must hear of it in order to prune it. */
    void ended(List<GraphEvent> events) {
        if (!entered && !id.isTransient() && events.stream().anyMatch(GraphEvent.GraphSubmitted.class::isInstance)) {
            catalogue.tell(new CatalogueCommand.EnterGraph(id.value(), nobody));
        }
        leave();
    }

    /** The end is recorded: nobody needs to wake the graph, so who still waits for its entry has what it waits for. */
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
