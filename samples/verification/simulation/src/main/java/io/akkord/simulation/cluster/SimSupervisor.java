package io.akkord.simulation.cluster;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.api.GraphId;
import io.akkord.core.admin.Condition;
import io.akkord.core.name.NameRecord;
import io.akkord.core.name.PrunedGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.host.GraphFiles;
import io.akkord.core.supervisor.host.GraphHistory;
import io.akkord.core.supervisor.host.HeldEvents;
import io.akkord.core.supervisor.host.Supervisor;
import io.akkord.core.supervisor.host.SupervisorHost;
import io.akkord.core.supervisor.host.SupervisorMailbox;
import io.akkord.core.supervisor.host.SupervisorSettings;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.time.Timers;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.SimTimers;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Hosts one production {@link Supervisor}, and commits its events to the simulated journal. */
public final class SimSupervisor implements SupervisorHost, SupervisorMailbox.Owner {
    /** The address of one life of a graph's supervisor. */
    final class Address implements Recipient<GraphCommand> {
        World world() {
            return world;
        }

        @Override
        public void tell(GraphCommand command) {
            tellLater(command);
        }
    }

    private final World world;
    private final SimCoordinator home;
    private final GraphState state;
    private final SimTimers process;
    private final SupervisorMailbox mailbox;
    private final SimWorkerAccess workers;
    private final SimStorage storage;
    private final Recipient<GraphCommand> self = new Address();
    private final Supervisor supervisor;
    private List<GraphEvent> lastCommit = List.of();
    private long committedEvent;
    private boolean hasCrashed;

    SimSupervisor(World world, SimCoordinator home) {
        this.world = world;
        this.home = home;
        this.state = world.journal().replay();
        this.committedEvent = state.view().eventNumber();
        this.process =
                new SimTimers(world.time(), home, home::awakeTime, !world.plan().isExact()) {
                    // The mailbox is drained at once. It is the supervisor's messages to itself that take time.
                    @Override
                    public void execute(Runnable drain) {
                        drain.run();
                    }

                    @Override
                    public long wallMillis() {
                        return world.seams().decidesAt(super.wallMillis());
                    }
                };
        this.mailbox = new SupervisorMailbox(process, this);
        this.workers = new SimWorkerAccess(world, home, mailbox);
        this.storage = new SimStorage(world, process);
        this.supervisor = new Supervisor(world.id(), state, this);
        world.lifeBegins();
        mailbox.start(supervisor);
    }

    /** Whether the whole state is committed, so that the next command is handled at once. */
    public boolean isIdle() {
        return !mailbox.isCommitting() && state.view().eventNumber() == committedEvent;
    }

    /** For looking only, since all changes arrive as commands. */
    GraphScheduler scheduler() {
        return supervisor.scheduler();
    }

    public GraphState state() {
        return state;
    }

    void deliver(GraphCommand command) {
        if (mailbox.isCommitting() || !world.seams().handles(supervisor, command)) {
            mailbox.tell(command);
        }
    }

    private void tellLater(GraphCommand command) {
        process.later(world.delay(50 * SimRandom.MICRO, 0), () -> mailbox.tell(command));
    }

    /** Loses the mailbox and any commit that is under way. */
    void crash() {
        hasCrashed = true;
        mailbox.stop();
    }

    @Override
    public void commit(List<GraphEvent> events, Runnable confirmed) {
        events.forEach(event -> SimTrace.log(world, () -> "decided " + SimTrace.show(event)));
        lastCommit = events;
        if (!world.seams().waitsForCommit(events, storage)) {
            process.later(0, confirmed);
            return;
        }
        long latency = world.plan().cluster().commitNanos();
        process.later(world.delay(latency, latency), () -> append(events, confirmed));
    }

    private void append(List<GraphEvent> events, Runnable confirmed) {
        world.journal().commit(events);
        world.held().committed(events);
        committedEvent = state.view().eventNumber();
        if (!world.plan().isExact()) {
            events.forEach(world.blame()::accept);
        }
        events.forEach(world.code()::accept);
        if (!world.isCalm() && world.dice().chance(world.plan().troubles().crashAtCommit())) {
            home.killSupervisor(world);
            return;
        }
        process.later(world.delay(100 * SimRandom.MICRO, 0), () -> {
            StateChecks.afterCommit(world, state, scheduler());
            confirmed.run();
        });
    }

    @Override
    public boolean intercepts(GraphCommand command) {
        if (command instanceof GraphCommand.PruneGraph request) {
            return prune(request);
        }
        Optional<NameRecord> name = world.journal().name();
        if (name.isPresent() && command instanceof GraphCommand.OfClient request) {
            request.replyTo().tell(new PrunedGraph().answer(name.get(), command));
            return true;
        }
        return false;
    }

    private boolean prune(GraphCommand.PruneGraph request) {
        if (state.view().isBegun()) {
            if (world.hasEnded()) {
                FinalChecks.checkEnd(world, state);
            }
            Optional<NameRecord> name = storage.nameOf(state.view());
            Optional<Decision> pruning = world.seams().prunes(supervisor);
            if (pruning.isEmpty()) {
                return false;
            }
            world.journal().prune(pruning.get().events(), name);
        }
        request.replyTo().tell(new CatalogueCommand.GraphGone(world.name()));
        mailbox.stop();
        return true;
    }

    @Override
    public void stopped(List<GraphCommand> unhandled) {
        SimTrace.log(world, () -> hasCrashed ? "the supervisor crashes" : "the supervisor stops");
        process.stop();
        if (!lastCommit.isEmpty()
                && state.view().eventNumber() == committedEvent
                && world.plan().checksAll()) {
            StateChecks.checkReplay(world, state);
        }
        home.supervisorStopped(world, hasCrashed ? List.of() : unhandled);
    }

    @Override
    public void log(System.Logger.Level level, String message) {
        SimTrace.log(world, () -> level + " " + message);
        require(
                Invariant.RESULT_IS_RIGHT,
                level == System.Logger.Level.INFO || isExpected(message),
                () -> "a warning without reason: " + message);
    }

    private boolean isExpected(String warning) {
        return Stream.of(
                                "has diverged",
                                "not been read",
                                " is excluded from ",
                                "the cancellation replaced",
                                " has failed: ",
                                SimStorage.UNAVAILABLE)
                        .anyMatch(warning::contains)
                || SimSchedule.WARNINGS.stream().anyMatch(warning::contains)
                || Stream.of(Condition.values()).anyMatch(condition -> warning.contains(": " + condition.word() + ": "))
                || (warning.contains("the next attempt")
                        && lastCommit.stream().anyMatch(GraphEvent.RetryScheduled.class::isInstance));
    }

    @Override
    public void tell(GraphId other, GraphCommand command) {
        world.outside().otherGraphReceives(other, command);
    }

    @Override
    public SupervisorSettings settings() {
        return home.settings();
    }

    @Override
    public GraphHistory history() {
        return storage;
    }

    @Override
    public GraphFiles files() {
        return storage;
    }

    @Override
    public HeldEvents heldEvents() {
        return storage;
    }

    @Override
    public Recipient<GraphCommand> self() {
        return self;
    }

    @Override
    public SimWorkerAccess workers() {
        return workers;
    }

    @Override
    public Timers timers() {
        return mailbox;
    }

    @Override
    public Recipient<CatalogueCommand> catalogue() {
        return command -> world.cluster()
                .catalogue()
                .ifPresent(catalogue -> catalogue.address().tell(command));
    }
}
