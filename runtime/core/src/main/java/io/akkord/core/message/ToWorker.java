package io.akkord.core.message;

import io.akkord.api.Ordering;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.TokenMarks;
import java.util.List;
import java.util.Optional;

/**
 * What the supervisor of a graph tells a worker, in order and exactly once within one (epoch, registration). Sources of
 * inputs are worker numbers, {@link #FROM_JOURNAL} or {@link #FROM_CHECKPOINT}.
 *
 * <p>The place of a message among the permitted ones is its number in a frame, so only append.
 */
public sealed interface ToWorker
        permits ToWorker.OpenGraph,
                ToWorker.DefineOperations,
                ToWorker.DefineOptions,
                ToWorker.DefineWorkers,
                ToWorker.Dispatch,
                ToWorker.MoveInputs,
                ToWorker.SupplyInputs,
                ToWorker.Release,
                ToWorker.Cancel,
                ToWorker.Retract,
                ToWorker.HandBack,
                ToWorker.KeepResults,
                ToWorker.MayLeave,
                ToWorker.RemainingWork,
                ToWorker.Recorded,
                ToWorker.CloseGraph,
                ToWorker.Answer,
                ToWorker.EarlierTries,
                ToWorker.Recall,
                ToWorker.DefineExchange,
                ToWorker.ForgetExchange,
                ToWorker.FetchInputs,
                ToWorker.Unwanted,
                ToWorker.Yield,
                ToWorker.ReportRetries,
                ToWorker.OpenBranch,
                ToWorker.RecordedDigests {

    /** The input's value is in the journal: ask the supervisor for it. */
    int FROM_JOURNAL = -1;

    /** The input's value is in the checkpoint store. */
    int FROM_CHECKPOINT = -2;

    /** The input is an exchange, and stands for the producers that {@link DefineExchange} has named. */
    int FROM_EXCHANGE = -3;

    /** The result must be durable before its completion is reported: inline or in the checkpoint store. */
    byte FLAG_DURABLE = 1;

    /** The result is given to nobody before its completion is recorded. */
    byte FLAG_IMPURE = 2;

    /** Nothing else runs on the worker while the task does: its processes have died too often while it ran. */
    byte FLAG_ALONE = 4;

    /** A client, an effect, or whoever reads an impure result waits until the completion is recorded. */
    byte FLAG_AWAITED = 8;

    /** The task runs again, and its result is given to nobody before the supervisor has found it equal to the lost one. */
    byte FLAG_COMPARED = 16;

    /**
     * First on every link: which worker the receiver is in this graph. The answer is {@link ToSupervisor.Inventory}, unless
     * {@code anew}.
     *
     * @param weight share of the graph beside others
     * @param anew whether the receiver was never told of the graph: tasks follow at once, and what it has nevertheless is
     *     of another graph of that name, and is dropped
     * @param life as in {@link io.akkord.core.graph.GraphIncarnation}
     * @param submittedMillis when the graph was submitted, which is the age of its tasks in the line of a limit
     */
    record OpenGraph(int yourNumber, Ordering ordering, int weight, boolean anew, long life, long submittedMillis)
            implements ToWorker {}

    /** Rows of the operation table. */
    record DefineOperations(int first, List<OperationSpec> operations) implements ToWorker {}

    /** Rows of the options table. */
    record DefineOptions(int first, List<TaskOptions> options) implements ToWorker {}

    /** Workers that sources may name; repeated when an address changes. */
    record DefineWorkers(List<WorkerAddress> workers) implements ToWorker {}

    /**
     * Tasks to run as soon as their inputs are there, as columns of equal length.
     *
     * @param ranks larger goes first, by the graph's ordering
     * @param inputCounts length of each task's stretch in {@code inputs} and {@code sources}
     * @param literalLengths length of each task's stretch in {@code literals}
     * @param parts beside {@code inputs}, as in {@link io.akkord.core.graph.PartColumn}
     */
    record Dispatch(
            int[] tasks,
            int[] attempts,
            int[] operations,
            int[] options,
            byte[] flags,
            int[] ranks,
            int[] inputCounts,
            int[] inputs,
            int[] sources,
            int[] literalLengths,
            byte[] literals,
            int[] parts)
            implements ToWorker {}

    /** Inputs are to be had elsewhere now. */
    record MoveInputs(int[] inputs, int[] sources) implements ToWorker {}

    /** Values from the journal, asked for by {@link ToSupervisor.WantFromJournal}. */
    record SupplyInputs(int[] tasks, int[] lengths, byte[] values) implements ToWorker {}

    /** Nobody needs these results any more. */
    record Release(int[] tasks) implements ToWorker {}

    /** These tasks are not wanted here any more, whatever state they are in. */
    record Cancel(int[] tasks) implements ToWorker {}

    /**
     * Tasks that have not started are wanted back, because another worker idles. The answer is {@link
     * ToSupervisor.Retracted}, whether there are any or not.
     *
     * @param most so many at most
     */
    record Retract(int most) implements ToWorker {}

    /**
     * The worker is about to leave: everything that has not started is wanted back, whether its inputs are there or not. The
     * answer is {@link ToSupervisor.Retracted}.
     */
    record HandBack() implements ToWorker {}

    /** Results that a worker which leaves is the only one to hold are to be fetched and kept; sources are workers. */
    record KeepResults(int[] tasks, int[] sources) implements ToWorker {}

    /** As far as the graph goes, the worker may leave: nothing that is wanted is here alone. */
    record MayLeave() implements ToWorker {}

    /** Expected work that is left of the graph, in microseconds; told again when it is half as much, or twice. */
    record RemainingWork(long micros) implements ToWorker {}

    /** The journal holds these completions. */
    record Recorded(int[] tasks) implements ToWorker {}

    /** The graph has ended: everything of it can be forgotten. */
    record CloseGraph() implements ToWorker {}

    /**
     * What a body has called for has ended.
     *
     * @param result the task that has the value, unless there is a failure
     * @param source where the value is durable
     */
    record Answer(CallId call, int result, int source, Optional<CallFailure> failure) implements ToWorker {

        public static Answer of(CallId call, CallFailure failure) {
            return new Answer(call, -1, FROM_JOURNAL, Optional.of(failure));
        }
    }

    /**
     * What earlier tries of a task have left in the journal. It precedes the task's dispatch, unless there is nothing.
     *
     * @param failures how many of them have failed
     * @param calls in the order in which they were recorded
     * @param check how the replay is checked against these calls
     */
    record EarlierTries(int task, int failures, List<EarlierCall> calls, ReplayCheck check) implements ToWorker {}

    /** The graph is paused, so everything that has not started is wanted back. The answer is {@link ToSupervisor.Refused}. */
    record Recall() implements ToWorker {}

    /**
     * Where the results of an exchange's producers are, for the readers that are dispatched from now on. It is repeated only if that has changed.
     *
     * @param pending the positions of the producers that are running again; {@link FetchInputs} follows for each
     */
    record DefineExchange(int exchange, int[] producers, int[] sources, int[] pending) implements ToWorker {}

    /** No further reader of the exchange is dispatched, unless it is defined again. */
    record ForgetExchange(int exchange) implements ToWorker {}

    /** Replaces {@link MoveInputs} for producers of exchanges whose results exist, so that their readers need no subscription. */
    record FetchInputs(int[] inputs, int[] sources) implements ToWorker {}

    /** An effect was cancelled after its dispatch. Its attempt goes on, and may ask for this. */
    record Unwanted(int task) implements ToWorker {}

    /**
     * Asks for tasks that have not begun, because another worker has a free slot or they have to wait for their turn. The answer is {@link ToSupervisor.Yielded}.
     *
     * @param withWaiting whether the tasks that wait for inputs are wanted too, because they would stall next
     */
    record Yield(int request, int[] tasks, boolean withWaiting) implements ToWorker {}

    /** The graph has other workers, so every failed try ends its attempt with {@link ToSupervisor.RetryWanted}. */
    record ReportRetries() implements ToWorker {}

    /** Replaces {@link OpenGraph} if the journal may have lost commits or the code was replaced. The receiver drops what it has of another branch. */
    record OpenBranch(OpenGraph open, long branch, TokenMarks marks) implements ToWorker {}

    /** Follows {@link OpenBranch}. A stored result of another branch may be read only if it has the digest that is given here. */
    record RecordedDigests(int[] tasks, int[] digests) implements ToWorker {}
}
