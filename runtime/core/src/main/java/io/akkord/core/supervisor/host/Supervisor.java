package io.akkord.core.supervisor.host;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.name.UserNames;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.Instruction;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The protocol of one graph. It tells the scheduler what arrives, and carries out each decision once that is committed. Commands
 * that arrive during a commit are decided together, which is the group commit.
 *
 * <p>For each command the host first commits what {@link #commitRequiredBy} returns, and then calls {@link #receive}. After each
 * commit it calls {@link #committed} and {@link #carryOut}, and it passes no command in between.
 */
public final class Supervisor {
    /** What the host has to do after a command. */
    public enum Outcome {
        NOTHING,
        /** Call {@link Supervisor#decide}. */
        DECIDE,
        /** Stop this supervisor, whose state is out of date or whose epoch is over. The command was not handled. */
        STOP,
        UNHANDLED
    }

    private final GraphState state;
    private final SupervisorHost host;

    // Each run of the graph has parts of its own.
    private CommitGate gate;
    private GraphContext graph;
    private GraphScheduler scheduler;
    private WorkerLinks links;
    private WorkerChanges workers;
    private CatalogueEntry entry;
    private HeldReplies replies;
    private ClientRequests requests;
    private StaleResultCleanup cleanup;
    private ExternalRequests external;
    private OperatorReports reports;
    private JournalCompaction compaction;
    private Expiry expiry;
    private Dormancy dormancy;
    private SupervisorTimers timers;
    private FurtherRuns runs;
    private LostWork lostWork;

    private boolean isOutdated;
    private boolean hasHandedOver;
    private boolean isDecisionPostponed;

    /** Whether the next decision has a cancellation, which is committed even on a full disk. */
    private boolean isCancelling;

    public Supervisor(GraphId id, GraphState replayed, SupervisorHost host) {
        this.state = replayed;
        this.host = host;
        assemble(id, true);
    }

    private void assemble(GraphId id, boolean isRecovered) {
        this.gate = new CommitGate(state, host);
        this.graph = new GraphContext(id, state, host);
        this.scheduler = graph.scheduler();
        this.links = new WorkerLinks(graph);
        this.workers = new WorkerChanges(graph);
        this.entry = new CatalogueEntry(graph);
        this.replies = new HeldReplies(graph);
        ResultReplies results = new ResultReplies(graph, () -> isOutdated = true);
        this.requests = new ClientRequests(graph, replies, results, entry);
        this.cleanup = new StaleResultCleanup(graph, this::receiveHeldBack);
        this.external = new ExternalRequests(graph, replies);
        this.reports = new OperatorReports(graph);
        this.compaction = new JournalCompaction(graph);
        this.expiry = new Expiry(graph, () -> id.isTransient() && !results.haveGivenOutputs());
        this.dormancy = new Dormancy(graph);
        this.timers = new SupervisorTimers(graph, expiry, dormancy, this::onTick);
        this.runs = new FurtherRuns(graph, replies, entry, isRecovered);
        this.lostWork = new LostWork(graph);
    }

    /** Goes on with the run that has just been committed, under a new epoch. */
    private void enterNextRun() {
        ClientRequests formerRequests = requests;
        CatalogueEntry formerEntry = entry;
        List<GraphCommand.SignalWithStart> starters = runs.requests();
        timers.stop();
        workers.graphEnded();
        assemble(graph.id(), false);
        host.runBegan();
        requests.takeOver(formerRequests);
        entry.takeOver(formerEntry);
        timers.restartTick();
        beginEpoch();
        starters.forEach(runs::take);
    }

    public GraphScheduler scheduler() {
        return scheduler;
    }

    /** Reports, before the start, that the journal has lost its last events. */
    public void endLost(long epoch, GraphEvent.EventsLost events) {
        graph.warn("graph " + graph.id() + ": " + events.text());
        scheduler.endLost(epoch, events);
    }

    public void start() {
        timers.restartTick();
        if (!dormancy.begins()) {
            beginEpoch();
        }
    }

    private void beginEpoch() {
        scheduler.start(host.settings().node(), graph.wallMillis(), graph.nanos());
        compaction.start();
        if (scheduler.isBegun() || scheduler.isEnded()) {
            graph.requestDecision();
        }
    }

    /** Called unless the process dies, so that the catalogue wakes an unfinished graph without delay. */
    public void stop() {
        scheduler.balancer().close();
        if (dormancy.hasPassivated() && !gate.isCommitted()) {
            // The commit may have failed, and the graph in the journal may then still have work to do.
            entry.requestWakeUpNow();
        } else {
            entry.requestWakeUp();
        }
        gate.stop();
    }

    /** Returns the requests that this supervisor leaves behind if it has passivated its graph in the queue. */
    public Optional<HeldRequests> requestsToHold() {
        return dormancy.hasPassivated() && scheduler.passivation().isQueued() ? requests.toHold() : Optional.empty();
    }

    /** Returns the decision that must be committed before this command may see the state. */
    public Optional<Decision> commitRequiredBy(GraphCommand command) {
        return needsCommitBefore(command) ? Optional.of(gate.withHeld(nextDecision())) : Optional.empty();
    }

    private boolean needsCommitBefore(GraphCommand command) {
        return !graph.id().isTransient() && gate.needsCommitBefore(command);
    }

    public Outcome receive(GraphCommand command) {
        if (command instanceof SupervisorMessage.CommitDue) {
            return Outcome.NOTHING;
        }
        if (dormancy.hasPassivated() || hasHandedOver) {
            return Outcome.STOP;
        }
        if (scheduler.interventions().handsOver() && !(command instanceof SupervisorMessage.Decide)) {
            // Nobody is told of the change before it is committed. Senders repeat their requests.
            // The ticks go on, because one of them has the change committed when a full disk has room again.
            timers.restartTick();
            return Outcome.NOTHING;
        }
        if (dormancy.endsWith(command)) {
            beginEpoch();
            entry.requestWakeUp();
        }
        if (command instanceof SupervisorMessage.Decide) {
            graph.decisionIsDue();
            isDecisionPostponed = host.space().isAtLeast(SpaceLevel.NO_WRITES)
                    && !(isCancelling && host.space().makeRoomToCancel());
            isCancelling &= isDecisionPostponed;
            // A dormant supervisor has no epoch under which it could record or send anything.
            return isDecisionPostponed || dormancy.isDormant() ? Outcome.NOTHING : Outcome.DECIDE;
        }
        isCancelling |= command instanceof GraphCommand.CancelGraph
                || command instanceof GraphCommand.RequestCancel
                || command instanceof GraphCommand.CancelTask;
        boolean isKnown = take(command);
        if (isOutdated && !graph.id().isTransient()) {
            return Outcome.STOP;
        }
        return isKnown ? Outcome.NOTHING : Outcome.UNHANDLED;
    }

    /** A command that must not see uncommitted events passes through the mailbox again. */
    private void receiveHeldBack(GraphCommand command) {
        if (needsCommitBefore(command)) {
            host.self().tell(command);
        } else {
            receive(command);
        }
    }

    /** Returns false for a local message of another host. */
    private boolean take(GraphCommand command) {
        switch (command) {
            case LocalWorkerFrame frame -> onFrame(frame);
            case SupervisorMessage.Action(var body) -> body.run();
            case SupervisorMessage.ExternalReply(var body) -> {
                body.run();
                graph.requestDecision();
            }
            case GraphCommand.WorkerFrame _,
                    GraphCommand.WakeGraph _,
                    GraphCommand.PruneGraph _,
                    GraphCommand.OfClient _,
                    GraphCommand.Local _ -> {
                return cleanup.intercepts(command) || takeFromOutside(command);
            }
        }
        return true;
    }

    private boolean takeFromOutside(GraphCommand command) {
        switch (command) {
            case GraphCommand.WorkerFrame frame -> onFrame(LocalWorkerFrame.of(frame));
            case GraphCommand.Submission submission -> requests.take(submission);
            case GraphCommand.Subscription subscription -> requests.take(subscription);
            case GraphCommand.NewGraph announced -> requests.take(announced);
            case GraphCommand.Question question -> requests.take(question);
            case GraphCommand.Intervention intervention -> requests.take(intervention);
            case GraphCommand.OfTask request -> requests.take(request);
            case GraphCommand.Report report -> reports.take(report);
            case GraphCommand.OfWait request -> external.take(request);
            case GraphCommand.OfSchedule request -> external.take(request);
            case GraphCommand.SignalWithStart request -> runs.take(request);
            case GraphCommand.WakeGraph(var replyTo) -> entry.woken(replyTo);
            // A host that can prune the graph takes that command itself.
            case GraphCommand.PruneGraph(var replyTo) ->
                replyTo.tell(new CatalogueCommand.GraphStays(graph.id().value()));
            case GraphCommand.Local _ -> {
                return false;
            }
        }
        return true;
    }

    private void onFrame(LocalWorkerFrame frame) {
        if (frame.number() == GraphCommand.WorkerFrame.OBEYS_ANOTHER) {
            host.workers().obeysAnother(frame.epoch());
            isOutdated = frame.epoch() >= scheduler.epoch();
            return;
        }
        timers.onActivity();
        links.receive(frame);
        if (frame.number() == 0) {
            // A bare acknowledgement only makes room on its link.
            links.flush();
        } else {
            graph.requestDecision();
        }
    }

    private void onTick() {
        if (dormancy.isDormant()) {
            expireIfIdle();
            return;
        }
        links.tick();
        if (entry.claims().mayRest()) {
            timers.rest();
        }
        requests.publish();
        if (!scheduler.isEnded()) {
            workers.listen();
        }
        if (timers.hasSecondPassed()) {
            eachSecond();
        }
        if (entry.claims().onTick()
                || isDecisionPostponed
                || workers.needsDecision()
                || scheduler.waits().nextDueMillis() <= graph.wallMillis()) {
            graph.requestDecision();
        }
    }

    private void eachSecond() {
        scheduler.pauseDispatch(
                host.space().isAtLeast(SpaceLevel.NO_DISPATCH) ? host.space().pause() : "");
        host.eachSecond();
        entry.eachSecond();
        external.eachSecond();
        reports.eachSecond();
        if (!scheduler.isSubmitted() || scheduler.isEnded()) {
            expireIfIdle();
            return;
        }
        if (scheduler.isOpen() && requests.isUnusedFor(host.settings().clientLease())) {
            scheduler.interventions().cancel("the client's lease ran out", graph.wallMillis());
        }
        graph.requestDecision();
    }

    private void expireIfIdle() {
        long idle = requests.nanosSinceQuestion();
        if (!cleanup.isUnderWay() && (expiry.isDue(idle) || dormancy.hasLingered(idle))) {
            host.self().tell(new SupervisorMessage.Expire());
        }
    }

    /** Decides on all that has arrived. Returns the decision if it needs a commit, and otherwise carries it out. */
    public Optional<Decision> decide() {
        Decision fresh = nextDecision();
        if (!replies.needsCommit() && !runs.isDue() && gate.holds(fresh)) {
            instruct(fresh);
            return Optional.empty();
        }
        Decision decision = gate.withHeld(fresh);
        if (decision.events().isEmpty()) {
            carryOut(decision);
            return runs.next().map(next -> scheduler.beginRun(next, graph.wallMillis()));
        }
        return Optional.of(decision);
    }

    private Decision nextDecision() {

        workers.beforeDecision(timers.ticks());
        Duration quiet = host.settings().retention().untilPassivation();
        if (entry.isEntered() && requests.isUnusedFor(quiet) && external.isQuietFor(quiet)) {
            scheduler.passivation().propose(quiet.toMillis());
        }
        entry.beforeDecision();
        if (entry.claims().mayRest()
                && entry.isEntered()
                && (!requests.isAwaitedWithin(quiet)
                        || (requests.canWaitWithoutSupervisor()
                                && entry.claims().hasWaitedFor(quiet)))
                && external.isQuietFor(Duration.ZERO)) {
            scheduler.passivation().proposeInQueue(scheduler.slots());
        }
        Decision decision = scheduler.decide(graph.nanos(), graph.wallMillis());
        entry.claims().afterDecision();
        return decision;
    }

    /** Decides to delete a graph. The result is empty if the graph has not ended, or if nothing may be written now. */
    public Optional<Decision> prune() {
        return host.space().isAtLeast(SpaceLevel.NO_WRITES) ? Optional.empty() : scheduler.prune(graph.wallMillis());
    }

    /** The journal has confirmed these events. */
    public void committed(List<GraphEvent> events) {
        gate.committed(events);
    }

    /** Carries out the instructions of a committed decision, and sends the replies that have waited for it. */
    public void carryOut(Decision decision) {
        List<GraphEvent> events = decision.events();
        instruct(decision);
        if (!graph.isCurrent()) {
            enterNextRun();
            return;
        }
        if (!events.isEmpty()) {
            runs.committed();
        }
        lostWork.afterDecision(!events.isEmpty());
        compaction.recorded(events);
        host.carriedOut(events);
        entry.usage().afterDecision();
        timers.setAlarm();
        boolean ends = !events.isEmpty() && scheduler.isEnded();
        if (ends) {
            onEnd(events);
        }
        replies.release();
        if (!events.isEmpty()) {
            requests.answerWaiting();
        }
        hasHandedOver = scheduler.interventions().handsOver();
        if (dormancy.hasPassivated() || hasHandedOver) {
            host.self().tell(new SupervisorMessage.Expire());
        }
        if (ends) {
            requests.publish();
        }
    }

    private void instruct(Decision decision) {
        if (!decision.events().isEmpty() || !decision.instructions().isEmpty()) {
            timers.onActivity();
        }
        for (Instruction instruction : decision.instructions()) {
            switch (instruction) {
                case Instruction.Send(var worker, var message) -> {
                    if (!links.has(worker)) {
                        graph.warn("graph " + graph.id() + ": a message is lost because worker " + worker
                                + " has no link; this is a bug in Akkord");
                    }
                    links.send(worker, message);
                }
                case Instruction.OpenLink(var worker, var info) -> links.open(worker, info);
                case Instruction.CloseLink(var worker) -> links.close(worker);
                case Instruction.Supply(var worker, var tasks) -> new InputSupply(graph, links).supply(worker, tasks);
                case Instruction.Warn(var text) -> graph.warn("graph " + graph.id() + ": " + text);
                case Instruction.TakeResult(var task, var result) -> external.takeResult(task, result);
                case Instruction.SubmitRun run -> external.submit(run);
            }
        }
        links.flush();
    }

    private void onEnd(List<GraphEvent> events) {
        workers.graphEnded();
        entry.ended(events);
        GraphStatus status = graph.status();
        boolean hasFailed = status.state() == GraphStatus.State.FAILED;
        external.end(hasFailed && !graph.id().isTransient());
        // A named graph often has no client that waits for it and would see the exception.
        if (hasFailed
                && UserNames.is(graph.id(), 0)
                && events.stream().anyMatch(GraphEvent.GraphCompleted.class::isInstance)) {
            graph.warn("graph " + graph.id() + " has failed: "
                    + status.message().orElse("").replaceAll("\\p{Cntrl}", " "));
        }
    }
}
