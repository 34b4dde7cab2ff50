package io.akkord.core.message;

import io.akkord.core.graph.CallId;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.load.Load;
import java.util.List;

/**
 * What a worker tells the supervisor of a graph, in order and exactly once within one (epoch, registration).
 *
 * <p>The place of a message among the permitted ones is its number in a frame, so only append.
 */
public sealed interface ToSupervisor
        permits ToSupervisor.Executing,
                ToSupervisor.Inventory,
                ToSupervisor.Completed,
                ToSupervisor.Failed,
                ToSupervisor.InputsUnavailable,
                ToSupervisor.Retracted,
                ToSupervisor.Kept,
                ToSupervisor.WantFromJournal,
                ToSupervisor.OperationsChanged,
                ToSupervisor.Refused,
                ToSupervisor.Unreachable,
                ToSupervisor.Called,
                ToSupervisor.Submitted,
                ToSupervisor.Withdrawn,
                ToSupervisor.HeldBack,
                ToSupervisor.Limited,
                ToSupervisor.Diverged,
                ToSupervisor.RetryWanted,
                ToSupervisor.Exposed,
                ToSupervisor.AwaitsStore,
                ToSupervisor.Candidates,
                ToSupervisor.Backlog,
                ToSupervisor.Yielded {

    /**
     * What a worker has of the graph, in answer to {@link ToWorker.OpenGraph}; completions that were not recorded go
     * before it as {@link Completed}.
     *
     * @param held results in the worker's store, with {@code sizes}
     * @param active tasks that wait, are ready or run, with {@code attempts}
     */
    record Inventory(int[] held, long[] sizes, int[] active, int[] attempts) implements ToSupervisor {}

    /** Tasks have completed. */
    record Completed(Completions completions) implements ToSupervisor {}

    /**
     * A task failed after all its tries.
     *
     * @param tries how often the body was run in this attempt
     */
    record Failed(int task, int attempt, int tries, Failure failure) implements ToSupervisor {}

    /**
     * Which bodies run, told about once a second if it has changed; those that have just begun are left out, and what only
     * waits for a slot is never in it.
     *
     * @param tasks in ascending order, with the attempt of each
     * @param runMicros how long each body had been running
     * @param paused whether results fill the worker's memory, so that it runs one task at a time
     */
    record Executing(int[] tasks, int[] attempts, int[] runMicros, boolean paused) implements ToSupervisor {}

    /** Inputs could not be had from their sources. A wait that cannot read the stored value that it was given names itself. */
    record InputsUnavailable(int[] inputs, int[] sources) implements ToSupervisor {}

    /**
     * Tasks that are given back, in answer to {@link ToWorker.Retract} or {@link ToWorker.HandBack}: they have not
     * started and never will here.
     *
     * @param attempts the attempt of each, as it was dispatched
     */
    record Retracted(int[] tasks, int[] attempts) implements ToSupervisor {}

    /** Results are held here now, as {@link ToWorker.KeepResults} asked for; {@code sizes} in bytes. */
    record Kept(int[] tasks, long[] sizes) implements ToSupervisor {}

    /** Values that only the journal holds are needed. */
    record WantFromJournal(int[] tasks) implements ToSupervisor {}

    /**
     * Operations whose code on this worker is not that of the graph: it runs none of their tasks. Said of rows that were
     * defined, if there are such among them now or were before.
     *
     * @param first first row that was compared
     * @param count rows that were compared
     * @param operations those with other code, in ascending order
     * @param fingerprints of the code here
     */
    record OperationsChanged(int first, int count, int[] operations, long[] fingerprints) implements ToSupervisor {

        /** A report about no rows says that sent code is back. */
        public static OperationsChanged foundCode() {
            return new OperationsChanged(0, 0, new int[0], new long[0]);
        }
    }

    /**
     * Tasks that are given back without having started: the graph is paused, the code of their operations is another here, or another
     * attempt's result of an impure task is here already.
     *
     * @param attempts the attempt of each, as it was dispatched
     */
    record Refused(int[] tasks, int[] attempts) implements ToSupervisor {}

    /**
     * Workers that do not answer this one; all of them, told when that changes. What it waits for there follows as {@link
     * InputsUnavailable}, again and again.
     *
     * @param workerIds in ascending order; some may have nothing to do with the graph
     */
    record Unreachable(List<String> workerIds) implements ToSupervisor {}

    /**
     * A body waits for tasks to be computed, and has no slot meanwhile. It may be said any number of times; the answer is {@link
     * ToWorker.Answer}.
     *
     * @param tasks an encoded segment that stands by itself, with one output
     */
    record Called(CallId call, int attempt, byte[] tasks) implements ToSupervisor {}

    /** A body has added tasks and goes on. Has no answer, and comes before the end of the body on every link. */
    record Submitted(Called called) implements ToSupervisor {}

    /** A call or a submission is to be cancelled, unless it has ended. Whoever waits for it is answered which it was. */
    record Withdrawn(Called called) implements ToSupervisor {}

    /** All tasks that wait for nothing but their limits, told when that changes: they take no credit meanwhile. */
    record HeldBack(int[] tasks, int[] attempts) implements ToSupervisor {}

    /** A call is to be cancelled if it has not ended so long after it was first made with a limit. */
    record Limited(Called called, long limitMillis) implements ToSupervisor {}

    /**
     * A replay is about to make a new call, or to end, and has not repeated all earlier calls. It may be said any number of
     * times. The supervisor either ends the attempt or lets it go on, by an {@link ToWorker.Answer} without a result.
     *
     * @param question the id that the answer has
     * @param skipped the calls that are left out; the first is the one that an earlier try made at this point
     * @param instead what the replay does, for people, as in "calls Bank.charge"
     * @param shape a hash of the new call without its arguments; 0 if the replay ends
     */
    record Diverged(CallId question, int attempt, List<CallId> skipped, String instead, long shape, Deviation how)
            implements ToSupervisor {}

    /** A try has failed and the retry policy allows another. The attempt has ended; the supervisor begins the next one. */
    record RetryWanted(Failed failed) implements ToSupervisor {}

    /** A body has exposed an encoded value to the clients of its graph. */
    record Exposed(int task, int attempt, String name, byte[] value) implements ToSupervisor {}

    /** Why the worker is repeating an access to the checkpoint store. The reason is empty once the wait is over. */
    record AwaitsStore(String reason) implements ToSupervisor {}

    /** The possible successors of a lambda that the last {@link OperationsChanged} has reported and that this worker lacks. */
    record Candidates(int operation, List<LambdaCandidate> lambdas) implements ToSupervisor {}

    /**
     * What has changed among the tasks that do not run although they have their inputs.
     *
     * @param stalled further tasks that wait for a thread or for resources and could move, the most urgent first
     * @param attempts the attempt of each stalled task
     * @param cleared tasks that were reported as stalled and no longer are
     * @param polling all tasks that pause between two polls, and so occupy nothing
     * @param stepThreads the number of declared steps that the worker runs at once
     */
    record Backlog(int[] stalled, int[] attempts, int[] cleared, Load polling, int stepThreads)
            implements ToSupervisor {}

    /** Answers {@link ToWorker.Yield}. These attempts are over, and none of them has begun unless it is a declared workflow. */
    record Yielded(int request, int[] tasks, int[] attempts) implements ToSupervisor {}
}
