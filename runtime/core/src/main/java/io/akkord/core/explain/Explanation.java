package io.akkord.core.explain;

import java.util.List;

/**
 * Describes where, when and why one task ran, according to its graph's journal.
 *
 * <p>Long lists are truncated, and a separate component holds the full count. Timestamps come from the clocks of the
 * workers and the coordinator, which may differ.
 *
 * @param task the number of the task in its graph
 * @param key the name of the task in its graph
 * @param operation the name of the operation that the task calls
 * @param state the state of the task after the last event
 * @param reason what the task is waiting for or why it cannot run, or an empty string
 * @param strategy the name of the sharding strategy, which assigns tasks to workers
 * @param restrictions the requirements that limit the task to certain workers, or an empty string
 * @param attempts the dispatches of the task, in chronological order
 * @param attemptCount the total number of attempts
 * @param inputs the inputs of the task, starting with the input that arrived last
 * @param inputCount the total number of inputs
 * @param times the timestamps and durations of the task
 * @param chain the tasks that determined this task's start time, from this task backward
 * @param chainLength the total number of links in the chain
 * @param notes caveats that apply to this explanation
 */
public record Explanation(
        int task,
        String key,
        String operation,
        State state,
        String reason,
        String strategy,
        String restrictions,
        List<Attempt> attempts,
        int attemptCount,
        List<Input> inputs,
        int inputCount,
        Times times,
        List<Link> chain,
        int chainLength,
        List<String> notes) {

    /** Describes the progress of a task. */
    public enum State {
        /** The task's completion is in the journal. */
        RECORDED,
        /** The task is running or waiting on a worker. */
        DISPATCHED,
        /** The task is waiting to be dispatched again. */
        QUEUED,
        /** The task has not been dispatched yet. */
        WAITING,
        /** The task has failed. */
        FAILED,
        /** The task is skipped because of an upstream failure or a cancellation. */
        BARRED
    }

    /** Describes why an attempt was started. */
    public enum Reason {
        /** The task was dispatched for the first time. */
        FIRST,
        /** The previous attempt was lost. */
        LOST,
        /** The task's result was lost and had to be recomputed. */
        LINEAGE,
        /** The task was moved to a worker that could start it sooner. */
        STOLEN,
        /** A copy of a slow task was started on another worker. */
        SPECULATIVE,
        /** The task was dispatched for a reason that no other constant covers. */
        OTHER,
        /** A client requested the task again after it had failed or been skipped. */
        REVIVED
    }

    /** Describes the outcome of an attempt. */
    public enum End {
        /** The attempt has not finished. */
        UNDER_WAY,
        /** The attempt produced a result. */
        COMPLETED,
        /** The attempt failed. */
        FAILED,
        /** The attempt's worker was lost. */
        WORKER_LOST,
        /** The worker no longer had the attempt, or the attempt failed while another attempt was active. */
        MISSING,
        /** The worker returned the task unstarted so that another worker could start it sooner. */
        RETRACTED,
        /** The attempt became unnecessary, for example because another attempt completed or the graph finished. */
        OVERTAKEN
    }

    /**
     * Describes one dispatch of a task to a worker.
     *
     * @param attempt the number of the attempt
     * @param reason why the attempt was started
     * @param worker the id of the chosen worker
     * @param node the node of the chosen worker
     * @param event the number of the journal event that recorded the dispatch
     * @param wallMillis the time of the dispatch event, in milliseconds since 1970
     * @param score the chosen worker's score in the sharding strategy's own unit, where lower is better
     * @param runnerUp the best score among the other workers, or {@link Integer#MAX_VALUE} if there is none
     * @param candidates the chosen worker, followed by other available workers in order of score
     * @param candidateCount the number of available workers that the journal names, which may omit unused ones
     * @param again the worker that is chosen when the placement is replayed, or an empty string
     * @param end the outcome of the attempt
     * @param endEvent the number of the journal event that ended the attempt
     * @param endMillis the time of the event that ended the attempt, in milliseconds since 1970
     * @param tries how many times the operation ran, or 0 if unknown
     * @param executing whether the operation is known to have been running when the worker was lost
     * @param detail a human-readable description of the outcome
     */
    public record Attempt(
            int attempt,
            Reason reason,
            String worker,
            String node,
            long event,
            long wallMillis,
            int score,
            int runnerUp,
            List<Candidate> candidates,
            int candidateCount,
            String again,
            End end,
            long endEvent,
            long endMillis,
            int tries,
            boolean executing,
            String detail) {}

    /**
     * Describes a worker that was available when the task was dispatched.
     *
     * @param worker the id of the worker
     * @param node the node of the worker
     * @param slots the number of tasks that the worker can run concurrently
     * @param inFlight the number of unfinished tasks that had been dispatched to the worker
     * @param hasRoom whether the worker could accept another task
     * @param hasScore whether the sharding strategy considered the worker eligible
     * @param score the worker's score, which is meaningful only if {@code hasScore} is true
     * @param lacks the task's requirements that the worker does not meet
     */
    public record Candidate(
            String worker,
            String node,
            int slots,
            int inFlight,
            boolean hasRoom,
            boolean hasScore,
            int score,
            List<String> lacks) {}

    /**
     * Describes a task whose result is an input of the explained task.
     *
     * @param task the number of the input task
     * @param key the name of the input task
     * @param worker the worker that ran the input task
     * @param endMicros when the input task finished, in microseconds since 1970, or 0 if it has not finished
     * @param event the number of the journal event that recorded the input task, or 0 if there is none
     * @param state the state of the input task
     */
    public record Input(int task, String key, String worker, long endMicros, long event, State state) {}

    /**
     * Holds the timestamps and durations of a task. Timestamps count from 1970 in the unit that their names indicate,
     * and are 0 for steps that have not happened.
     *
     * @param submittedMillis when the task was submitted
     * @param dispatchedMillis when the task was dispatched
     * @param readyMicros when all inputs were available
     * @param startMicros when the operation started
     * @param waitMicros how long the task waited between becoming ready and starting
     * @param runMicros how long the operation ran
     * @param recordedMillis when the completion was recorded
     * @param recordedEvent the number of the journal event that recorded the completion
     * @param expectedMicros the current estimate of the run time of such tasks, or 0 if there is none
     */
    public record Times(
            long submittedMillis,
            long dispatchedMillis,
            long readyMicros,
            long startMicros,
            long waitMicros,
            long runMicros,
            long recordedMillis,
            long recordedEvent,
            long expectedMicros) {}

    /** Describes why a task did not start earlier. */
    public enum Cause {
        /** The task was waiting for its last input. */
        INPUT,
        /** All slots of the worker were busy until the next task in the chain released its slot. */
        SLOT,
        /** The task was waiting to be dispatched. */
        DISPATCH,
        /** Nothing delayed the task, so it is the earliest task in the chain. */
        START
    }

    /**
     * Describes one task in the chain of tasks that determined the explained task's start time.
     *
     * @param task the number of the task
     * @param key the name of the task
     * @param worker the worker that ran the task
     * @param startMicros when the task started, in microseconds since 1970
     * @param runMicros how long the task ran, in microseconds
     * @param cause why the task did not start earlier, which determines the next link
     * @param gapMicros the time from the end of the next (earlier) link to the start of this task, in microseconds
     */
    public record Link(
            int task, String key, String worker, long startMicros, long runMicros, Cause cause, long gapMicros) {}
}
