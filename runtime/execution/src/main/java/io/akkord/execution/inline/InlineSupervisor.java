package io.akkord.execution.inline;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.link.LinkCodecs;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.liveness.WorkerRotation;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.JournalTimeline;
import io.akkord.core.supervisor.Stragglers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.GraphFiles;
import io.akkord.core.supervisor.host.GraphHistory;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.core.supervisor.host.SupervisorHost;
import io.akkord.core.supervisor.host.SupervisorMailbox;
import io.akkord.core.supervisor.host.SupervisorMessage;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.core.supervisor.host.UnjournaledHistory;
import io.akkord.core.supervisor.host.WorkerAccess;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.time.Timers;
import io.akkord.execution.checkpoint.CheckpointException;
import io.akkord.execution.checkpoint.GivenValues;
import io.akkord.execution.checkpoint.StoredGraphFiles;
import io.akkord.execution.loop.LoopProcess;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Hosts the core's {@link Supervisor} in an inline coordinator, and commits its events to the journal in memory. */
final class InlineSupervisor implements SupervisorHost, WorkerAccess, SupervisorMailbox.Owner {
    private final InlineCoordinator coordinator;
    private final InlineCluster cluster;
    private final GraphId id;
    private GraphView state;
    private final GraphState truth;
    private final LoopProcess process;
    private final GraphHistory history;
    private final SupervisorMailbox mailbox;
    private final Supervisor supervisor;
    private boolean hasFailed;

    InlineSupervisor(InlineCoordinator coordinator, GraphId id, GraphState replayed) {
        this.coordinator = coordinator;
        this.cluster = coordinator.cluster;
        this.id = id;
        this.truth = replayed;
        this.state = replayed.view();
        this.process = coordinator.process.component();
        this.history = id.isTransient() ? new UnjournaledHistory() : new InlineHistory(cluster.journal, id);
        this.mailbox = new SupervisorMailbox(process, this);
        this.supervisor = new Supervisor(id, replayed, this);
        process.awaitAlarmsOnlyIf(() -> !state.schedule().isSet());
        mailbox.start(supervisor);
    }

    GraphView state() {
        return state;
    }

    GraphStatus status() {
        return supervisor.scheduler().status(id);
    }

    void loseAttempt(int task) {
        mailbox.tell(
                new SupervisorMessage.ExternalReply(() -> supervisor.scheduler().loseAttempt(task)));
    }

    @Override
    public void commit(List<GraphEvent> events, Runnable confirmed) {
        // These events may begin a further run.
        state = truth.view();
        ClusterListener.Commit commit = new ClusterListener.Commit(process, id, state, events);
        try {
            cluster.listener().beforeCommit(commit);
            process.requireAlive();
            if (!id.isTransient()) {
                cluster.journal.append(
                        id, events.stream().map(cluster.codecs.events()::encode).toList());
            }
            cluster.unfinished.update(id, state, supervisor.scheduler().waits().nextDueMillis());
            cluster.listener().afterCommit(commit);
            process.execute(confirmed);
        } catch (IOException unconfirmed) {
            hasFailed = true;
            mailbox.stop();
        }
    }

    @Override
    public boolean intercepts(GraphCommand command) {
        switch (command) {
            case SupervisorMessage.Expire _ -> {
                return id.isTransient() && state.isEnded() && cluster.handles.contains(id.value());
            }
            case GraphCommand.PruneGraph prune
            when (state.isEnded() || !state.isBegun()) -> {
                prune(prune);
                return true;
            }
            case GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.OfClient _,
                    GraphCommand.Local _ -> {}
        }
        Optional<ClientReply> reply =
                state.isBegun() ? Optional.empty() : cluster.journal.answerIfPruned(id, command, process.wallMillis());
        reply.ifPresent(ofName -> ((GraphCommand.OfClient) command).replyTo().tell(ofName));
        return reply.isPresent();
    }

    /** While the store is unavailable, the request gets no answer and is repeated. */
    private void prune(GraphCommand.PruneGraph request) {
        if (deleteFiles()) {
            if (state.isBegun() && UserNames.mayBe(id)) {
                cluster.deletedNames.add(id);
            }
            cluster.journal.prune(id, state, process.wallMillis());
            request.replyTo().tell(new CatalogueCommand.GraphGone(id.value()));
            mailbox.stop();
        }
    }

    private boolean deleteFiles() {
        try {
            cluster.network.store().retire(id, Stragglers.mayExist(state) ? state.life() : 0);
            cluster.network.store().delete(id);
            return true;
        } catch (CheckpointException unavailable) {
            return false;
        }
    }

    /** After a failed commit the commands are lost, as in the mailbox of an actor. */
    @Override
    public void stopped(List<GraphCommand> unhandled) {
        if (id.isTransient()) {
            deleteFiles();
        }
        if (supervisor.scheduler().interventions().handsOver()) {
            cluster.loop.expectRecovery();
        }
        coordinator.stopped(id, hasFailed ? List.of() : unhandled);
        process.kill();
    }

    /** An inline worker may register after the first decision, and the graph should not wait for a tick because of that. */
    void rosterChanged() {
        if (state.isSubmitted() && !state.isEnded() && state.passivation().isEmpty()) {
            mailbox.tell(new SupervisorMessage.ExternalReply(() -> {}));
        }
    }

    @Override
    public void onChange(GraphCommand command) {}

    @Override
    public SupervisorSettings settings() {
        return coordinator.settings();
    }

    @Override
    public Recipient<GraphCommand> self() {
        return mailbox;
    }

    @Override
    public Timers timers() {
        return mailbox;
    }

    @Override
    public JournalTimeline timeline() {
        return new JournalTimeline(cluster.journal.timeline(), false);
    }

    @Override
    public WorkerAccess workers() {
        return this;
    }

    @Override
    public GraphHistory history() {
        return history;
    }

    @Override
    public GraphFiles files() {
        return new StoredGraphFiles(
                new GivenValues(cluster.network.store(), id),
                process::execute,
                work -> CompletableFuture.runAsync(work, Runnable::run),
                () -> true);
    }

    @Override
    public Recipient<CatalogueCommand> catalogue() {
        return coordinator.catalogue.address();
    }

    @Override
    public Roster roster() {
        return coordinator.directory.roster();
    }

    @Override
    public ClusterLoad loads() {
        return coordinator.directory.loads();
    }

    @Override
    public WorkerRotation rotation() {
        return coordinator.rotation;
    }

    @Override
    public boolean isKnownDead(String workerId) {
        return !cluster.network.isAlive(workerId);
    }

    @Override
    public WorkerAccess.Connection connect(WorkerInfo worker) {
        return new WorkerAccess.Connection(cluster.network.worker(worker)::tell, !cluster.network.encodes());
    }

    @Override
    public LinkCodecs codecs() {
        return cluster.codecs.links();
    }

    @Override
    public void tell(GraphId other, GraphCommand command) {
        coordinator.tell(other.value(), command);
    }

    @Override
    public void log(System.Logger.Level level, String message) {
        cluster.listener().log(level, message);
    }
}
