package io.akkord.actors.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.admin.JournalExplanations;
import io.akkord.actors.admin.PoolReports;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.entity.CheckpointOperations;
import io.akkord.actors.index.RequestHandover;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.actors.statistics.GraphMeter;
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
import io.akkord.core.supervisor.host.GraphFiles;
import io.akkord.core.supervisor.host.GraphHistory;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.Resumption;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.core.supervisor.host.SupervisorHost;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.core.supervisor.host.WorkerAccess;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.time.Timers;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.checkpoint.StoredGraphFiles;
import io.akkord.execution.log.CoreLog;
import io.akkord.execution.trace.GraphSpans;
import io.akkord.persistence.store.LeaseFence;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hosts the core's {@link Supervisor} in an actor, for graphs with and without a journal. */
final class ActorSupervisorHost implements SupervisorHost {
    private static final Logger LOG = LoggerFactory.getLogger(ActorSupervisorHost.class);

    private final ActorContext<GraphCommand> context;
    private final Environment environment;
    private final GraphId id;
    private final GraphHistory history;
    private final HeldEvents heldEvents;
    private final JournalTimeline timeline;
    private final SupervisorSettings settings;
    private final Recipient<GraphCommand> self;
    private final Timers timers;
    private final ActorWorkerAccess workers;
    private final DirectConnections connections;
    private final Supervisor supervisor;
    private final GraphState state;
    private GraphMeter meter;
    private @Nullable JournalExplanations explanations;

    ActorSupervisorHost(
            ActorContext<GraphCommand> context,
            Timers timers,
            Environment environment,
            GraphId id,
            GraphState state,
            GraphHistory history,
            HeldEvents heldEvents,
            JournalTimeline timeline) {
        this.timeline = timeline;
        this.context = context;
        this.environment = environment;
        this.id = id;
        this.history = history;
        this.heldEvents = heldEvents;
        this.settings = environment.supervising(Addresses.of(context.getSystem()));
        this.self = ActorRecipient.of(context.getSelf());
        this.timers = timers;
        this.workers = new ActorWorkerAccess(context, environment, id);
        this.connections = DirectConnections.get(context.getSystem());
        this.supervisor = new Supervisor(id, state, this);
        this.state = state;
        this.meter = newMeter();
    }

    private GraphMeter newMeter() {
        return new GraphMeter(
                context.getSystem(),
                id,
                state.view(),
                supervisor.scheduler(),
                settings.scheduling(),
                workers.loads().runTimes());
    }

    @Override
    public void runBegan() {
        meter.stop();
        meter = newMeter();
        explanations = null;
    }

    Supervisor supervisor() {
        return supervisor;
    }

    void stop() {
        supervisor
                .requestsToHold()
                .ifPresent(requests -> RequestHandover.get(context.getSystem()).leave(id, requests));
        supervisor.stop();
        workers.stop();
        meter.stop();
    }

    @Override
    public SupervisorSettings settings() {
        return settings;
    }

    @Override
    public Recipient<GraphCommand> self() {
        return self;
    }

    @Override
    public Timers timers() {
        return timers;
    }

    @Override
    public WorkerAccess workers() {
        return workers;
    }

    @Override
    public GraphHistory history() {
        return history;
    }

    @Override
    public AdmissionPolicy admission() {
        return environment.settings().coordinator().admission();
    }

    @Override
    public Map<String, Integer> queuedGraphs() {
        return PoolReports.get(context.getSystem()).queuedGraphs();
    }

    @Override
    public boolean holdsRequests() {
        return !id.isTransient();
    }

    @Override
    public HeldEvents heldEvents() {
        return heldEvents;
    }

    @Override
    public JournalTimeline timeline() {
        return timeline;
    }

    @Override
    public FreeSpace space() {
        return id.isTransient() ? FreeSpace.UNLIMITED : environment.space();
    }

    @Override
    public Resumption resumption() {
        return environment.leftovers();
    }

    @Override
    public Recipient<CatalogueCommand> catalogue() {
        return ActorRecipient.of(environment.catalogue());
    }

    @Override
    public Recipient<CatalogueReply> catalogueReplies(Function<CatalogueReply, GraphCommand> adapter) {
        return ActorRecipient.of(context.messageAdapter(CatalogueReply.class, adapter::apply));
    }

    @Override
    public <T> Recipient<T> nobody() {
        return ActorRecipient.of(context.getSystem().ignoreRef());
    }

    @Override
    public byte[] traceRun(GraphId run, byte[] segment) {
        return GraphSpans.beginRun(run, segment);
    }

    @Override
    public GraphFiles files() {
        CheckpointOperations operations = environment.chores();
        return new StoredGraphFiles(
                new GivenValues(operations.store(), id),
                work -> context.getSystem()
                        .dispatchers()
                        .lookup(DispatcherSelector.fromConfig(operations.dispatcher()))
                        .execute(work),
                work -> operations.run(id, work),
                LeaseFence.of(context.getSystem())::isOpen);
    }

    @Override
    public void tell(GraphId other, GraphCommand command) {
        Supervisors.get(context.getSystem()).tell(other.value(), command);
    }

    @Override
    public void reply(Recipient<ClientReply> client, ClientReply reply) {
        if (LeaseFence.of(context.getSystem()).isOpen()) {
            connections.send(client, reply);
        }
    }

    @Override
    public ReplyInbox openInbox(Consumer<ClientReply> receiver) {
        ActorRef<ClientReply> child = context.spawn(
                Behaviors.receiveMessage(reply -> {
                    receiver.accept(reply);
                    return Behaviors.same();
                }),
                "inbox-" + UUID.randomUUID());
        return new ReplyInbox(ActorRecipient.of(child), () -> context.stop(child));
    }

    @Override
    public void explain(GraphCommand.ExplainTask question, GraphScheduler scheduler) {
        if (explanations == null) {
            explanations = new JournalExplanations(
                    context.getSystem(),
                    id,
                    settings.scheduling(),
                    environment.settings().storage().backend().readJournal());
        }
        explanations.explain(
                question.task(),
                Math.max(1, scheduler.firstEvent()),
                scheduler.lastEvent(),
                scheduler.brokenLinks(),
                question.replyTo());
    }

    @Override
    public void log(System.Logger.Level level, String message) {
        CoreLog.write(LOG, level, message);
    }

    @Override
    public void carriedOut(List<GraphEvent> events) {
        meter.recorded(events);
    }

    @Override
    public void eachSecond() {
        meter.eachSecond();
    }
}
