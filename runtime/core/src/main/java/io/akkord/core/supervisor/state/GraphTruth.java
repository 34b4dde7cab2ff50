package io.akkord.core.supervisor.state;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.await.Inheritance;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.CalledTasks;
import io.akkord.core.graph.growth.GrowingGraph;
import io.akkord.core.graph.growth.LateTasks;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.replay.CallMarks;
import io.akkord.core.replay.CleanUpTable;
import io.akkord.core.replay.RetryTable;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.StateWatcher;
import io.akkord.core.supervisor.event.Timeline;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The truth about one graph as data: what {@link EventAppliers} make of its events, and nothing else. */
final class GraphTruth implements GraphView {

    final CompiledGraph graph = new CompiledGraph();
    final GrowingGraph growth = new GrowingGraph(graph);
    final TaskTable tasks = new TaskTable();
    final TaskCounts counts = new TaskCounts();
    final WorkerTable workers = new WorkerTable();
    final SpeculativeCopies copies = new SpeculativeCopies();
    final LearnedCosts costs = new LearnedCosts();
    final SubmittedParts submission = new SubmittedParts();
    final AcceptedCode code = new AcceptedCode();
    final DeathsByTask deaths = new DeathsByTask();
    final TaskFailures failures = new TaskFailures();
    final HistoryStart historyStart = new HistoryStart();
    final WaitTable waits = new WaitTable(graph);
    final ScheduleState schedule = new ScheduleState();
    final CallMarks marks = new CallMarks();
    final RetryTable retries = new RetryTable();
    final CleanUpTable cleanUps = new CleanUpTable();
    final ExposedValues exposed = new ExposedValues();
    Inheritance inheritance = Inheritance.NONE;
    Timeline timeline = Timeline.FIRST;

    /** The flags of late tasks that are not to run, by vertex. */
    final TreeMap<Integer, Integer> haltedLate = new TreeMap<>();

    /** What is to be done about applied events; not part of the truth. */
    final PendingReleases pending = new PendingReleases();

    /** Number of the last event; it is its sequence number in the journal. */
    long eventNumber;

    long epoch;
    long endedEpoch;
    long life;

    @Nullable
    GraphOptions options;

    boolean sealed;

    /** The graph is given up, but the events before that are still there. Not part of a snapshot: it is said again. */
    boolean prunable;

    GraphStatus.@Nullable State outcome;
    String message = "";
    Optional<GraphEvent.GraphPassivated> passivation = Optional.empty();
    String pause = "";
    long pausedMillis;
    long submittedMillis;
    long endedMillis;

    /** Told of changes; not part of the truth. */
    StateWatcher watcher = StateWatcher.NONE;

    void inherit(Inheritance inherited) {
        inheritance = inherited;
        inherited.answers().values().forEach(answer -> waits.keep(answer.value()));
    }

    @Override
    public Inheritance inheritance() {
        return inheritance;
    }

    @Override
    public Timeline timeline() {
        return timeline;
    }

    /** A task has ended: its tries do not count any more, and nobody waits for what they have computed. */
    void noteEnd(int task) {
        if (!retries.hasNeverBegun(task, tasks.attempt(task))) {
            retries.forget(task);
        }
        cleanUps.ended(task);
        if (!calls().isEmpty() && calls().lastBy(task) != CallTable.NONE) {
            calls().computedBy(task).forEach(pending::advance);
        }
    }

    /** A task may have ended, so that the choices which read it can be made. */
    void noteInputOfChoices(int task) {
        if (hasChoices() && task >= 0) {
            pending.offer(task);
        }
    }

    /** The call that has brought this task, if one has, may have its answer now. */
    void noteCallOf(int task) {
        int call = calls().of(task);
        if (call != CallTable.NONE) {
            pending.advance(call);
        }
    }

    @Override
    public CompiledGraph graph() {
        return graph;
    }

    @Override
    public CompiledGraph graphAsSent() {
        return growth.asSent(submission.segments);
    }

    @Override
    public boolean grows(int task) {
        return growth.grows(task);
    }

    @Override
    public Optional<String> refusalOfGrowth(int task, byte[] result) {
        return growth.refusal(task, result);
    }

    @Override
    public CallTable calls() {
        return growth.calls();
    }

    @Override
    public int[] lateReads() {
        return growth.lateReads();
    }

    @Override
    public NamedTask find(String name) {
        return growth.find(name);
    }

    @Override
    public TaskTable tasks() {
        return tasks;
    }

    @Override
    public TaskCounts counts() {
        return counts;
    }

    @Override
    public WorkerTable workers() {
        return workers;
    }

    @Override
    public SpeculativeCopies copies() {
        return copies;
    }

    @Override
    public TaskFailures failures() {
        return failures;
    }

    @Override
    public DeathsByTask deaths() {
        return deaths;
    }

    @Override
    public LearnedCosts costs() {
        return costs;
    }

    @Override
    public SubmittedParts submission() {
        return submission;
    }

    @Override
    public HistoryStart historyStart() {
        return historyStart;
    }

    @Override
    public WaitTable waits() {
        return waits;
    }

    @Override
    public CallMarks marks() {
        return marks;
    }

    @Override
    public RetryTable retries() {
        return retries;
    }

    @Override
    public ScheduleState schedule() {
        return schedule;
    }

    @Override
    public Optional<GraphEvent.GraphPassivated> passivation() {
        return passivation;
    }

    @Override
    public Optional<String> pause() {
        return pause.isEmpty() ? Optional.empty() : Optional.of(pause);
    }

    @Override
    public long pausedMillis() {
        return pausedMillis;
    }

    @Override
    public long eventNumber() {
        return eventNumber;
    }

    @Override
    public long epoch() {
        return epoch;
    }

    @Override
    public long endedEpoch() {
        return endedEpoch;
    }

    @Override
    public long life() {
        return life;
    }

    @Override
    public GraphOptions options() {
        return Objects.requireNonNull(options, "the graph is not submitted");
    }

    @Override
    public GraphStatus.@Nullable State outcome() {
        return outcome;
    }

    @Override
    public String message() {
        return message;
    }

    @Override
    public long endedMillis() {
        return endedMillis;
    }

    @Override
    public boolean isSealed() {
        return sealed;
    }

    @Override
    public long submittedMillis() {
        return submittedMillis;
    }

    @Override
    public boolean isSubmitted() {
        return options != null;
    }

    @Override
    public byte[] toSnapshot() {
        return SnapshotWriter.encode(this);
    }

    @Override
    public void watch(StateWatcher present) {
        watcher = present;
    }

    @Override
    public LateTasks lateTasks() {
        return growth.lateTasks();
    }

    @Override
    public int halt(int vertex) {
        if (vertex < 0) {
            return haltedLate.getOrDefault(vertex, 0);
        }
        return cleanUps.isCancelled(vertex) ? TaskTable.CANCELLED : tasks.flags(vertex) & TaskTable.CANCELLED;
    }

    @Override
    public boolean hasHalted() {
        return counts.failed > 0
                || failures.first != null
                || !failures.ofCalls.isEmpty()
                || !haltedLate.isEmpty()
                || cleanUps.hasCancelledTasks();
    }

    @Override
    public IntStream inputs(int vertex) {
        return growth.inputs(vertex);
    }

    @Override
    public int answerOf(int call) {
        return growth.answerOf(call);
    }

    @Override
    public IntStream readers(int vertex) {
        return growth.readers(vertex);
    }

    @Override
    public IntStream lateReaders(int vertex) {
        return growth.lateReaders(vertex);
    }

    @Override
    public boolean hasChoices() {
        return growth.hasChoices();
    }

    @Override
    public CleanUpTable cleanUps() {
        return cleanUps;
    }

    @Override
    public ExposedValues exposed() {
        return exposed;
    }

    @Override
    public boolean hasReplacedCode() {
        return !code.replacement().isEmpty();
    }

    @Override
    public Collection<Long> acceptedCode() {
        return code.all().values();
    }

    @Override
    public CalledTasks calledTasks() {
        return growth.calledTasks();
    }

    /** A body has asked for the outcome of one of its calls, so a failure of that call is no longer one of the graph. */
    void observe(int call) {
        calls().observe(call);
        if (failures.ofCall(call) != null) {
            calls().tasks(call)
                    .filter(task -> hasThrown(task) && !failsGraph(task) && !failures.isContained(task))
                    .forEach(failures::remove);
            replaceFirstFailure();
        }
    }

    /** Takes a call and the later ones out of their workflow's history. Their failures no longer count. */
    void reset(int call, long request) {
        calls().reset(call, request).forEach(this::observe);
    }

    /** Lets another failure stand for the graph if the first one does so no more. */
    void replaceFirstFailure() {
        IntPredicate counts = task -> hasThrown(task) && failsGraph(task);
        if (failures.firstTask >= 0 && !counts.test(failures.firstTask)) {
            failures.replaceFirst(IntStream.range(0, tasks.count).filter(counts));
        }
    }
}
