package io.akkord.core.supervisor.state;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.core.await.ExposedValues;
import io.akkord.core.await.Inheritance;
import io.akkord.core.await.ScheduleState;
import io.akkord.core.await.WaitTable;
import io.akkord.core.graph.CompiledGraph;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.growth.CallHeader;
import io.akkord.core.graph.growth.CallTable;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.graph.growth.Vertices;
import io.akkord.core.replay.CallMarks;
import io.akkord.core.replay.CleanUpTable;
import io.akkord.core.replay.RetryTable;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.StateWatcher;
import io.akkord.core.supervisor.event.Timeline;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * The truth about one graph as decisions see it: read only. What it gives is live and changes with the next event that is
 * applied; nothing else may change it. For the scheduler's thread.
 */
public interface GraphView extends Vertices {

    /** The shape of the graph so far. */
    CompiledGraph graph();

    /** The graph by the numbers of its client, which does not know what tasks have returned. */
    CompiledGraph graphAsSent();

    /** Whether what the task returns are tasks, which become part of the graph. */
    boolean grows(int task);

    /** Why what a task returned cannot become part of the graph; empty if it can. */
    Optional<String> refusalOfGrowth(int task, byte[] result);

    /** What bodies have asked their graph to compute. */
    CallTable calls();

    /** Tasks that others read which have no number yet, once for each time. */
    int[] lateReads();

    /** Whose result is asked for by the name of an output, a key, or a client's number. */
    NamedTask find(String name);

    /** Where each task stands, and where its result is. */
    TaskTable tasks();

    /** How many tasks stand where. */
    TaskCounts counts();

    /** The workers that the graph has met. */
    WorkerTable workers();

    /** Second attempts beside those that take too long. */
    SpeculativeCopies copies();

    /** How tasks failed. */
    TaskFailures failures();

    /** Which tasks were executing when their worker died. */
    DeathsByTask deaths();

    /** What was learnt of operations from their completions. */
    LearnedCosts costs();

    /** What clients have sent. */
    SubmittedParts submission();

    /** Where the history may begin. */
    HistoryStart historyStart();

    /** Timers, and what has come from outside. */
    WaitTable waits();

    /** The time limits of calls, and what replays and operators have decided about them. */
    CallMarks marks();

    /** The retries that are recorded. */
    RetryTable retries();

    /** Its times and runs, if the graph is a schedule. */
    ScheduleState schedule();

    /** Empty unless the graph is passivated now. */
    Optional<GraphEvent.GraphPassivated> passivation();

    /** Who has paused the graph and why, for people; empty if it is not paused. */
    Optional<String> pause();

    /** Returns when the present pause began. It means nothing for a graph that is not paused. */
    long pausedMillis();

    /** Number of the last event. */
    long eventNumber();

    /** Number of the supervisor's last life; 0 before the first. */
    long epoch();

    /** The epoch in which the graph ended; 0 before. */
    long endedEpoch();

    /** Tells the graph from earlier ones of its name; see {@link io.akkord.core.graph.GraphIncarnation}. */
    long life();

    /** How the graph is run; only asked for once it is submitted. */
    GraphOptions options();

    /** The pool that was chosen for the graph. Without one, it belongs to the pool of its owner. */
    default Optional<String> pool() {
        return isSubmitted() ? options().pool() : Optional.empty();
    }

    /** The graph's rank within its pool, where higher values run first. */
    default int priority() {
        return isSubmitted() ? options().priority().orElse(0) : 0;
    }

    /** The graph's share among those of its pool and priority. */
    default int weight() {
        return options().weight();
    }

    /** How it ended; null before. */
    GraphStatus.@Nullable State outcome();

    /** What there is to say of it; may be empty. */
    String message();

    /** When it ended, wall time; 0 before. */
    long endedMillis();

    /** What is being cleaned up after a cancellation. */
    CleanUpTable cleanUps();

    /** Whether the code that was sent with the graph has been replaced. */
    boolean hasReplacedCode();

    /** The fingerprints that were accepted in place of submitted ones. */
    Collection<Long> acceptedCode();

    /** The values that tasks have exposed. */
    ExposedValues exposed();

    /** Why a task, late or not, does not run: {@link TaskTable#FAILED}, {@link TaskTable#BARRED}, {@link TaskTable#CANCELLED}, or 0. */
    int halt(int vertex);

    /** Whether the operation of a task has thrown for good. A cancelled body that has thrown in its clean-up counts too. */
    default boolean hasThrown(int task) {
        return (tasks().flags(task) & TaskTable.CANCELLED) == TaskTable.FAILED;
    }

    /** Whether the failure of a task is one of the graph. That of a clean-up is, because nobody else would learn of it. */
    default boolean failsGraph(int task) {
        return !failures().isContained(task)
                && (calls().failsGraph(task) || cleanUps().isInterrupted(task));
    }

    /** Whether any task has failed or was cancelled, and not revived. */
    boolean hasHalted();

    /** Whether no further extension will come. */
    boolean isSealed();

    /** The whole truth as bytes; equal ones give equal bytes. */
    byte[] toSnapshot();

    /** Tells a watcher of changes from now on, instead of the one before. */
    void watch(StateWatcher watcher);

    /** Whether anything of a graph is there; if not, the id is free. */
    default boolean isBegun() {
        return isSubmitted()
                || !submission().parts().isEmpty()
                || historyStart().isGathering();
    }

    boolean isSubmitted();

    /** When the graph was submitted, in milliseconds since 1970. */
    long submittedMillis();

    default boolean isEnded() {
        return outcome() != null;
    }

    Timeline timeline();

    /** Whether this running graph has lost events without entering a {@link #timeline}, which only earlier releases did. */
    default boolean hasLostEvents() {
        return !isEnded() && !message().isEmpty();
    }

    /** Tasks that have not ended. */
    default int unfinished() {
        return tasks().count() - counts().recorded() - counts().failed();
    }

    /** The attempt under which a worker has a task; 0 if it does not have it. */
    default int attemptAt(int task, int worker) {
        if (!tasks().has(task, TaskTable.DISPATCHED)) {
            return 0;
        }
        SpeculativeCopies.Copy copy = copies().get(task);
        if (tasks().worker(task) == worker) {
            return copy == null ? tasks().attempt(task) : copy.firstAttempt();
        }
        return copy != null && copy.worker() == worker ? copy.attempt() : 0;
    }

    /** Whether the worker holds the result, or is believed to. */
    default boolean isHolder(int task, int worker) {
        return tasks().worker(task) == worker && !tasks().has(task, TaskTable.DISPATCHED);
    }

    /** Whether the result is needed, and neither the journal nor the checkpoint store has it beside this worker. */
    default boolean isHeldAlone(int task, int worker) {
        return isHolder(task, worker)
                && tasks().place(task) == TaskTable.PLACE_HELD
                && (tasks().isWanted(task) || isKept(task));
    }

    /**
     * While more tasks may come, results that the user gave a key stay with their workers: later tasks may read them. Not so the
     * states that a stateful object has had, which are durable.
     */
    default boolean isKept(int task) {
        return !isSealed() && graph().hasKey(task) && graph().operation(task).kind() != OperationSpec.Kind.METHOD;
    }

    Inheritance inheritance();

    /** The call by which the workflow has asked to continue as a new run. */
    default OptionalInt continuation() {
        if (calls().isEmpty()) {
            return OptionalInt.empty();
        }
        return calls().with(CallHeader.Role.CONTINUE)
                .filter(call -> !marks().isAbandoned(call) && !marks().isSuspended(call))
                .max();
    }

    /** Whether a worker was given the task, and has not given it back unstarted. */
    default boolean mayHaveBegun(int task) {
        return tasks().attempt(task) > 0 && !retries().hasNeverBegun(task, tasks().attempt(task));
    }

    /** Whether a worker was given a try of this effect, and no failure of that try is recorded. */
    default boolean hasOpenTryOfEffect(int task) {
        return graph().options(task).effect()
                && tasks().attempt(task) > 0
                && (tasks().has(task, TaskTable.DISPATCHED) || !retries().isBetweenTries(task));
    }

    /** Whether an attempt that a worker names is under way there. */
    default boolean isAttemptAt(int task, int attempt, int worker) {
        return task >= 0 && task < tasks().count() && attempt > 0 && attemptAt(task, worker) == attempt;
    }
}
