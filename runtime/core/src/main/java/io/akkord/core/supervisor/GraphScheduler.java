package io.akkord.core.supervisor;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.supervisor.state.StatusReport;
import io.akkord.core.supervisor.state.TaskTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The decisions of one graph's supervisor. What arrives is told by the methods below, in any number; {@link #decide}
 * then gives the facts to record and the effects to carry out behind them. Starts no thread, reads no clock: wall time
 * is for display and timers, monotonic nanoseconds for patience, both given by the caller. One writer.
 */
public final class GraphScheduler {

    private final GraphState truth;
    private final GraphView state;
    private final WorkerSessions sessions = new WorkerSessions();
    private final BrokenLinks links;
    private final Recorder recorder;
    private final TaskReports reports;
    private final WorkerArrivals arrivals;
    private final Adoption adoption;
    private final UnreadableResults unreadable;
    private final Stealing stealing;
    private final ChangedCode changedCode;
    private final DeployPolicy deploys;
    private final Quarantine quarantine;
    private final WorkerDrain leaving;
    private final LimitGate limits;
    private final Dispatcher dispatcher;
    private final Speculation speculation;
    private final Submission submission;
    private final GraphBlockers hindrances;
    private final UninterruptibleBodies uninterruptible;
    private final Compaction compaction;
    private final ResultQueries results;
    private final MissingWorkers missing;
    private final GraphCompletion ending;
    private final BodyCalls calls;
    private final Inbox inbox;
    private final FutureChanges futures;
    private final CleanUps cleanUps;
    private final Choices choices;
    private final BlockingEffects blocking;
    private final WaitGate waits;
    private final ScheduleRuns runs;
    private final Passivation passivation;
    private final GraphPause pausing;
    private final Epochs epochs;
    private final Interventions interventions;
    private final List<WorkerDeath> deaths = new ArrayList<>();
    private List<WorkerInfo> present = List.of();

    private boolean presentChanged;

    private String pause = "";
    private BooleanSupplier holdsDispatch = () -> false;

    public GraphScheduler(GraphState truth, SchedulerSettings settings) {
        this.truth = truth;
        this.state = truth.view();
        this.recorder = new Recorder(truth, sessions);
        this.reports = new TaskReports(state, recorder, settings.deploys().isCodeFinal());
        this.arrivals = new WorkerArrivals(state, sessions, recorder, reports);
        this.links = new BrokenLinks(state, sessions, recorder);
        this.unreadable = new UnreadableResults(state, recorder, reports);
        this.adoption = new Adoption(state, sessions, recorder, reports, links, unreadable);
        this.stealing = new Stealing(state, recorder);
        this.quarantine = new Quarantine(state, recorder, reports, settings);
        this.leaving = new WorkerDrain(state, sessions, recorder, arrivals);
        this.changedCode = new ChangedCode(state, sessions, recorder);
        this.limits = new LimitGate(state, sessions, reports);
        this.waits = new WaitGate(state, recorder, reports);
        this.pausing = new GraphPause(state, recorder, waits.retries());
        this.runs = new ScheduleRuns(state, recorder);
        HandlerGate handlers = new HandlerGate(state);
        this.dispatcher = new Dispatcher(
                state,
                sessions,
                recorder,
                reports,
                stealing,
                changedCode,
                links,
                List.of(waits, handlers, limits),
                settings);
        this.speculation = new Speculation(state, sessions, dispatcher);
        this.cleanUps = new CleanUps(state, recorder, reports, waits);
        this.choices = new Choices(state, truth.pending(), recorder, waits, cleanUps);
        this.futures = new FutureChanges(state, recorder, reports, waits, cleanUps);
        this.calls = new BodyCalls(state, sessions, recorder, dispatcher, reports, futures, cleanUps, choices, waits);
        this.blocking = new BlockingEffects(
                state,
                reports,
                () -> IntStream.concat(
                        calls.blockingEffects(),
                        IntStream.concat(handlers.blockingEffects(), cleanUps.blockingEffects())));
        dispatcher.pauseWhile(task -> waits.retries().isPausing(task)
                || calls.divergences().isStopped(task)
                || calls.sleepers().isAsleep(task));
        this.passivation = new Passivation(state, recorder, arrivals, waits, calls.sleepers()::isAsleep);
        this.inbox = new Inbox(
                sessions,
                recorder,
                reports,
                adoption,
                stealing,
                dispatcher.balancer(),
                changedCode,
                leaving,
                links,
                calls,
                waits.retries());
        this.deploys = settings.deploys();
        this.submission = new Submission(state, recorder, deploys);
        this.epochs = new Epochs(state, recorder);
        this.interventions =
                new Interventions(state, recorder, epochs, submission, cleanUps, futures, calls, changedCode, arrivals);
        this.missing = new MissingWorkers(state, arrivals, settings);
        this.ending = new GraphCompletion(state, truth.pending(), recorder, cleanUps);
        this.hindrances = new GraphBlockers(
                state,
                new StallReason(state, sessions, settings),
                missing,
                changedCode,
                calls.divergences(),
                blocking,
                dispatcher,
                links,
                unreadable,
                leaving);
        this.uninterruptible = new UninterruptibleBodies(state);
        this.compaction = new Compaction(state, recorder);
        this.results = new ResultQueries(state, sessions);
    }

    /**
     * Begins a life: the epoch is recorded before anything else. Of a graph that nobody has submitted nothing is
     * recorded, so that asking for an unknown one leaves no trace.
     */
    public void start(String node, long wallMillis, long nowNanos) {
        missing.started(nowNanos);
        truth.pending().clear();
        epochs.started(node, wallMillis);
        if (state.isBegun() && !state.isEnded()) {
            epochs.begin();
            truth.noteIrreplaceable();
        } else if (state.isEnded() && knowsLoss()) {
            epochs.begin();
        }
    }

    /**
     * Lets even a new graph wait for an operation that no worker has. That suits a graph without a client who could learn of the
     * failure, and a cluster whose code is deployed while graphs run.
     */
    public void awaitMissingCode() {
        reports.awaitMissingCode();
    }

    /** To be told before {@link #start}. */
    public void replayedIn(JournalTimeline timeline) {
        epochs.replayedIn(timeline);
    }

    /** Whether {@link #start} has a loss to record. */
    public boolean knowsLoss() {
        return epochs.knowsLoss();
    }

    /** Whether every worker that may have something of the graph has answered this supervisor, or was given up. */
    public boolean hasAdoptedAll() {
        return !sessions.all().isEmpty()
                && sessions.adoptedCount() == sessions.all().size()
                && arrivals.missing().isEmpty();
    }

    /**
     * The journal has lost its end; to be told before {@link #start}.
     *
     * @param epoch the last that anybody has seen: workers take orders only from later ones
     * @param events what is recorded of it
     */
    public void endLost(long epoch, GraphEvent.EventsLost events) {
        epochs.endLost(epoch, events);
    }

    /**
     * Workers whose processes have ended while they executed tasks of this graph. May be told before or after they are
     * gone from the registered ones, and again.
     */
    public void died(List<WorkerDeath> dead) {
        deaths.addAll(dead);
    }

    /** All bodies of this graph that ignore their interrupt, whenever that changes; also after its end. */
    public void stuck(List<StuckBody> bodies) {
        uninterruptible.told(bodies);
    }

    /** The registered workers, whenever they change. */
    public void workers(List<WorkerInfo> registered) {
        present = registered;
        presentChanged = true;
    }

    /** Ids of all registered workers that are about to leave, whenever that changes. */
    public void leaving(Set<String> workerIds) {
        leaving.announced(workerIds);
    }

    /**
     * Nothing is dispatched until this is called with an empty text; what runs goes on, and is recorded.
     *
     * @param reason what people are told meanwhile
     */
    public void pauseDispatch(String reason) {
        pause = reason;
    }

    /** Adds a condition under which nothing is dispatched. */
    public void holdDispatchWhile(BooleanSupplier condition) {
        BooleanSupplier others = holdsDispatch;
        holdsDispatch = () -> others.getAsBoolean() || condition.getAsBoolean();
    }

    /** Decides that a further run begins, which needs another scheduler. All earlier decisions must be committed. */
    public Decision beginRun(NextRun next, long wallMillis) {
        arrivals.closeGraph(List.of());
        balancer().close();
        List<GraphEvent> events = new ArrayList<>(next.events(state, waits.numberToStore(), wallMillis));
        epochs.ofNextRun().ifPresent(events::add);
        events.forEach(truth::apply);
        return new Decision(events, recorder.take().instructions());
    }

    /** Workers of earlier lives whose processes are known to be gone need not be waited for. */
    public void knownDead(Set<String> workerIds) {
        missing.knownDead(workerIds);
    }

    /** Ids of workers that the journal names and that have not come back. */
    public List<String> missingWorkers() {
        return missing.ids();
    }

    /** A message of a worker, from its present link. Decided on by {@link #decide}; nothing changes before. */
    public void received(int worker, ToSupervisor message) {
        inbox.add(worker, message);
    }

    /** A part of the graph or of an extension; returns the index of the part that is wanted next. */
    public int part(long sequence, int index, byte[] bytes) {
        if (!state.isBegun()) {
            epochs.begin();
        }
        return submission.part(sequence, index, bytes);
    }

    /**
     * Closes the submission.
     *
     * @param life a number that no earlier graph of this name had
     */
    public SubmissionReply submit(
            int parts, long digest, GraphOptions options, boolean open, long wallMillis, long life) {
        boolean isRepeated = state.isSubmitted();
        SubmissionReply reply = submission.submit(parts, digest, options, open, wallMillis, life);
        if (!isRepeated && state.isSubmitted()) {
            epochs.submitted();
        }
        return reply;
    }

    /** Closes an extension. */
    public SubmissionReply extend(long sequence, int parts, long digest) {
        long before = state.submission().lastExtension();
        SubmissionReply reply = submission.extend(sequence, parts, digest);
        if (state.submission().lastExtension() > before) {
            futures.extended();
            choices.extended();
        }
        return reply;
    }

    /** Returns the refusal if acknowledged extensions are missing. */
    public Optional<String> seal(long sequence) {
        if (!state.timeline().isFirst() && sequence > state.submission().lastExtension() + 1) {
            return Optional.of(
                    "the journal has lost the last submissions to this graph in a database failover; open the graph again, and repeat its submissions");
        }
        submission.seal(sequence);
        return Optional.empty();
    }

    /** Decides on everything that has arrived since the last call. */
    public Decision decide(long nowNanos, long wallMillis) {
        if (interventions.handsOver()) {
            return recorder.take();
        }
        interventions.advance();
        if (state.isSubmitted() && !state.isEnded()) {
            run(nowNanos, wallMillis);
        }
        inbox.clear();
        deaths.clear();
        if (state.isEnded()) {
            closeGraph();
        }
        return recorder.take();
    }

    /**
     * Workers forget a graph that has ended. If the life that ended it did not come to tell them, the next one does, under
     * an epoch of its own; those after it leave the journal alone.
     */
    private void closeGraph() {
        balancer().close();
        truth.pending().clear();
        List<WorkerInfo> coming = presentChanged ? present : List.of();
        presentChanged = false;
        if (!epochs.hasBegun() && state.epoch() == state.endedEpoch() && arrivals.knowsAny(coming)) {
            epochs.begin();
        }
        if (epochs.hasBegun()) {
            arrivals.closeGraph(coming);
        }
    }

    /** What is to stop or to go is told before anything is dispatched: the same task may go to the same worker again. */
    private void run(long nowNanos, long wallMillis) {
        inbox.take(nowNanos, wallMillis);

        deaths.forEach(quarantine::died);
        if (presentChanged) {
            presentChanged = false;
            arrivals.registered(present);
            calls.divergences().registered(present);
        }
        missing.advance(nowNanos);
        unreadable.advance(nowNanos);
        for (int task : truth.pending().drainIrreplaceable()) {
            reports.irreplaceable(task);
        }
        if (isPaused()) {
            dispatcher.pause(nowNanos);
        } else {
            dispatcher.failUnsatisfiable(nowNanos);
        }
        limits.advance(dispatcher, nowNanos);
        waits.advance(wallMillis);
        runs.advance(wallMillis);
        follow(wallMillis);
        calls.sleepers().unload(nowNanos);
        leaving.advance(nowNanos);
        ending.end(wallMillis);
        ending.settle();
        pausing.advance();
        if (!isPaused() && !holdsDispatch.getAsBoolean()) {
            dispatcher.dispatch(nowNanos);
            if (changedCode.advance(deploys, wallMillis)) {
                dispatcher.dispatch(nowNanos);
            }
            speculation.copyStragglers(nowNanos);
        }
        if (state.hasChoices() && !state.isEnded()) {
            follow(wallMillis);
        }
        ending.settle();
        cleanUps.tellUnwanted();
        dispatcher.balance(nowNanos, !isPaused() && !holdsDispatch.getAsBoolean());
        passivation.advance(wallMillis);
    }

    private boolean isPaused() {
        return !pause.isEmpty() || state.pause().isPresent();
    }

    /** Decides what follows from the tasks that have ended, until nothing more does. */
    private void follow(long wallMillis) {
        boolean hasChosen;
        do {
            for (int effect : futures.cancelUnwanted()) {
                int call = state.calls().of(effect);
                if (call != CallTable.NONE) {
                    calls.advance(call);
                }
            }
            hasChosen = choices.advance();
            for (int call : truth.pending().drainAdvanced()) {
                calls.advance(call);
            }
            cleanUps.stopForSagas();
            calls.answerWaiting();
            cleanUps.advance();
            if (hasChosen) {
                waits.advance(wallMillis);
            }
        } while (hasChosen);
    }

    /** Cancels or resumes the whole graph, and changes its code. */
    public Interventions interventions() {
        return interventions;
    }

    /** Pauses and unpauses the graph, and ends the pauses between tries. */
    public GraphPause pausing() {
        return pausing;
    }

    /** Takes what operators decide about replays that have stopped. */
    public Divergences divergences() {
        return calls.divergences();
    }

    /** Takes what operators decide about effects that hold up handlers. */
    public BlockingEffects blockingEffects() {
        return blocking;
    }

    /** Takes the declaration of an operator that stored results are lost. */
    public UnreadableResults unreadable() {
        return unreadable;
    }

    /** Cancels and retries single tasks. */
    public FutureChanges futures() {
        return futures;
    }

    /** Takes signals, and results of other graphs. */
    public WaitGate waits() {
        return waits;
    }

    /** Takes what concerns a graph that is a schedule. */
    public ScheduleRuns runs() {
        return runs;
    }

    /** Lets a graph that only waits do without a supervisor. */
    public Passivation passivation() {
        return passivation;
    }

    /** Takes the grants of the allocator. */
    public GrantedSlots slots() {
        return dispatcher.slots();
    }

    /** Shares the graph's load with other graphs, and moves its stalled tasks. */
    public Balancer balancer() {
        return dispatcher.balancer();
    }

    /** Whether a decision could put a free slot to use, although no message has arrived. */
    public boolean mayUseFreeSlot(long nowNanos) {
        return !state.isEnded() && dispatcher.mayUseFreeSlot(nowNanos);
    }

    /** Where single tasks stand. */
    public TaskProgress progress() {
        return new TaskProgress(state, sessions);
    }

    /** The last value that was exposed under a name. */
    public Optional<byte[]> exposed(String name) {
        return state.exposed().get(name);
    }

    /** The epoch in which the graph ended; 0 before. */
    public long endedEpoch() {
        return state.endedEpoch();
    }

    /** Where results are. */
    public ResultQueries results() {
        return results;
    }

    public int taskCount() {
        return state.tasks().count();
    }

    /** What was counted wrong along the way beside the truth, for checks; empty if nothing. */
    public List<String> errors() {
        return dispatcher.errors();
    }

    /** Gives up all that there is of a graph that has ended; empty if it has not. What goes is deleted by the caller. */
    public Optional<Decision> prune(long wallMillis) {
        if (state.isBegun() && !state.isEnded()) {
            return Optional.empty();
        }
        recorder.record(new GraphEvent.GraphPruned(state.eventNumber() + 1, state.epoch(), wallMillis));
        return Optional.of(recorder.take());
    }

    /** Says the graph again, with the next decision, so that its oldest events can be deleted. */
    public Compaction compaction() {
        return compaction;
    }

    /** Number of the first event that is still needed; 0 if all are. */
    public long firstEvent() {
        return state.historyStart().first();
    }

    /** Whether anything of a graph is there. */
    public boolean isBegun() {
        return state.isBegun();
    }

    public boolean isEnded() {
        return state.isEnded();
    }

    /** When it ended, wall time; 0 before. */
    public long endedMillis() {
        return state.endedMillis();
    }

    public boolean isSubmitted() {
        return state.isSubmitted();
    }

    public boolean isOpen() {
        return state.isSubmitted() && !state.isSealed();
    }

    /** Number of the last event that was decided. */
    public long lastEvent() {
        return state.eventNumber();
    }

    public long epoch() {
        return state.epoch();
    }

    /** Which workers do not reach each other, for people; empty if all do. */
    public Optional<String> brokenLinks() {
        return links.message();
    }

    public GraphStatus status(GraphId id) {
        Optional<GraphBlockers.Hindrance> first = hindrances.first(pause);
        Optional<String> message = StatusReport.message(
                state,
                first.map(GraphBlockers.Hindrance::text),
                state.isEnded() ? Optional.empty() : ReplacedSteps.message(state));
        GraphStatus status = StatusReport.of(state, id, sessions.adoptedCount(), uninterruptible.behind(message));
        return first.map(hindrance -> hindrances.withAttributes(status, hindrance))
                .orElse(status);
    }

    /** @param status as it is now */
    public Condition condition(GraphStatus status) {
        return hindrances.condition(status, pause);
    }

    public GraphSummary summary(GraphId id, String coordinator) {
        GraphStatus status = status(id);
        return Summaries.of(state, status, condition(status), coordinator);
    }

    /** Gives up the running attempt of a task as if its worker had died, so that the task is dispatched again. */
    public void loseAttempt(int task) {
        if (!state.isEnded() && state.tasks().has(task, TaskTable.DISPATCHED)) {
            reports.stop(task, state.tasks().worker(task));
        }
    }
}
