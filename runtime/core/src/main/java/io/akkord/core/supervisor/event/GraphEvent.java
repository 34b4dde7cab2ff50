package io.akkord.core.supervisor.event;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.api.Sharing;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.await.DropCause;
import io.akkord.core.await.Given;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fact of one graph. Facts are applied in order and never refused; the journal holds them in a schema of its own.
 * Columns of one event have equal lengths. Wall times are milliseconds since 1970 and, but for timers, time limits, retries and schedules, for display only.
 * An event replaces lone surrogates in its diagnostic text when it is created, so the live state equals the replayed one.
 *
 * <p>The nested interfaces group the events, so that a reader can ignore a whole group in one label. They are not stored.
 */
public sealed interface GraphEvent {

    /** A supervisor starts, possibly on a journal that has lost commits. */
    sealed interface OfEpoch extends GraphEvent {}

    /** A client adds tasks, or seals the graph. */
    sealed interface OfSubmission extends GraphEvent {}

    /** Attempts of tasks begin or end. */
    sealed interface OfAttempt extends GraphEvent {}

    /** A client or an operator changes the course of tasks. */
    sealed interface OfIntervention extends GraphEvent {}

    /** The holders of results change. */
    sealed interface OfResult extends GraphEvent {}

    /** A worker joins, leaves or dies. */
    sealed interface OfWorker extends GraphEvent {}

    /** A running method calls tasks, or its calls change. */
    sealed interface OfCall extends GraphEvent {}

    /** A choice or a failure decides which tasks run. */
    sealed interface OfChoice extends GraphEvent {}

    /** Tasks wait for timers, signals or the results of other graphs. */
    sealed interface OfWait extends GraphEvent {}

    /** The graph goes on with other code. */
    sealed interface OfCode extends GraphEvent {}

    /** The graph is paused, passivated, asked to cancel or given another share of the slots. */
    sealed interface OfControl extends GraphEvent {}

    /** The graph ends, or runs again after its end. */
    sealed interface OfEnd extends GraphEvent {}

    /** A schedule is set, or starts and drops its runs. */
    sealed interface OfSchedule extends GraphEvent {}

    /** The history is compacted or pruned, or goes on with a further run. */
    sealed interface OfHistory extends GraphEvent {}

    /** For who reads a history: how the graph has ended after one more event; empty if it has not, or runs again. */
    static Optional<GraphCompleted> endAfter(GraphEvent event, Optional<GraphCompleted> before) {
        return switch (event) {
            case GraphCompleted end -> Optional.of(end);
            case GraphResumed _, RunBegan _ -> Optional.empty();
            case GraphCancelled _,
                    ResultsCarried _,
                    GraphRestated _,
                    RunRequested _,
                    RunInherited _,
                    GraphPruned _,
                    OfEpoch _,
                    OfSubmission _,
                    OfAttempt _,
                    OfIntervention _,
                    OfResult _,
                    OfWorker _,
                    OfCall _,
                    OfChoice _,
                    OfWait _,
                    OfCode _,
                    OfControl _,
                    OfSchedule _ -> before;
        };
    }

    /** A supervisor began a life: persisted before anything else that it does. */
    record EpochStarted(long epoch, String node, long wallMillis) implements OfEpoch {}

    /**
     * The store had lost the end of the journal before this life: events that were committed were not there any more. What
     * they recorded is done again.
     *
     * @param first number of the first that was lost
     * @param last number of the last one that is known of; both are 0 if only a worker remembers a later epoch
     */
    record EventsLost(long first, long last, long wallMillis) implements OfEpoch {

        /** For people. */
        public String text() {
            String what = last == 0
                    ? "the last events"
                    : first == last ? "event " + first : "events " + first + " to " + last;
            return "the journal has lost " + what
                    + " of this graph, possibly in a database failover to a lagging standby: the work"
                    + " recorded in the lost events is repeated";
        }
    }

    /**
     * The graph begins or goes on in a journal that may have lost commits, or its code has been replaced.
     *
     * @param timeline the journal's id for the time since its last possible loss
     * @param branch a worker drops what it has of another branch of the graph
     * @param firstTask the tokens of this task and of all later ones contain the mark; {@link Timeline#NO_MARK} if
     *     no token changes
     * @param hasLostWork whether workers and the store may have work of lost commits, which is discarded before the next dispatch
     * @param loss describes the latest known loss, or is empty
     */
    record TimelineEntered(long timeline, long branch, int firstTask, long mark, boolean hasLostWork, String loss)
            implements OfEpoch {}

    /**
     * A piece of an encoded segment, at most 128 KiB.
     *
     * @param sequence 0 for the submission, else the client's number of the extension
     */
    record GraphPart(long sequence, int index, byte[] bytes) implements OfSubmission {}

    /**
     * All parts of the submission have arrived.
     *
     * @param digest CRC32C-based 64-bit digest of the joined parts
     * @param options how the graph is run; its id is empty, the journal's name has it
     * @param open whether extensions may follow
     * @param life as in {@link io.akkord.core.graph.GraphIncarnation}
     */
    record GraphSubmitted(int parts, long digest, GraphOptions options, boolean open, long wallMillis, long life)
            implements OfSubmission {
        /** The pool and the priority are left to {@link SharingSet}, because the stored form has no place for them. */
        public GraphSubmitted {
            options = options.withSharing(Sharing.NONE.withWeight(options.weight()));
        }
    }

    /** All parts of an extension have arrived; its tasks are dispatched after this. */
    record GraphExtended(long sequence, int parts, long digest) implements OfSubmission {}

    /** A body has asked for tasks to be computed, an encoded segment that stands by itself; they are dispatched after this. */
    record TasksCalled(CallId call, byte[] tasks) implements OfCall {}

    /** A call is cancelled if it has not ended at this wall time. Calls are numbered in the order of {@link TasksCalled}. */
    record CallLimited(int call, long dueMillis) implements OfCall {}

    /** A replay has gone on without a call, which is cancelled until a try asks for it again; or a try has now done so. */
    record CallSuspended(int call, boolean suspended) implements OfCall {}

    /** An operator lets replays go on without this call, although it is binding. */
    record CallAbandoned(int call, String by, long wallMillis) implements OfCall {
        public CallAbandoned {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /**
     * An operator resets a workflow: its history ends before this call.
     *
     * @param request the id of the operator's request, so that a repetition of it changes nothing
     */
    record WorkflowReset(int call, long request, String by, long wallMillis) implements OfCall {
        public WorkflowReset {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /** An operator declares that a new call of this shape, made in the place of this call, is the same call. */
    record CallEquated(int call, long shape, String by, long wallMillis) implements OfCall {
        public CallEquated {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /**
     * An attempt has ended with a failed try, and the task is dispatched again at this wall time.
     *
     * @param tries how often the body threw in this attempt
     */
    record RetryScheduled(int task, int attempt, int worker, int tries, Failure failure, long dueMillis)
            implements OfAttempt {}

    /** No further extension will come. */
    record GraphSealed(long sequence) implements OfSubmission {}

    /** A worker was given a number in this graph, which the columns of later events use. */
    record WorkerSeen(int worker, String workerId, String node) implements OfWorker {}

    /**
     * A worker has shown what it has, and may be given tasks from now on: until it is lost, or a new epoch starts.
     *
     * @param node address of its node now; it changes when its actor system starts anew
     * @param roles roles of its node, in ascending order
     * @param slots tasks it runs at the same time
     * @param resources named counters
     * @param memoryBytes bytes of results that it keeps in memory; 0 if it does not say
     */
    record WorkerAdopted(
            int worker, String node, List<String> roles, int slots, Map<String, Integer> resources, long memoryBytes)
            implements OfWorker {}

    /**
     * Tasks were handed to workers.
     *
     * @param reasons one of the {@code REASON_} constants each
     * @param scores score of the chosen worker, lower is better, in the strategy's own unit
     * @param runnersUp score of the best other worker; {@link Integer#MAX_VALUE} if there was none
     */
    record TasksDispatched(int[] tasks, int[] workers, int[] attempts, byte[] reasons, int[] scores, int[] runnersUp)
            implements OfAttempt {

        /** The task's first dispatch. */
        public static final byte REASON_FIRST = 0;
        /** The attempt before it was lost with its worker, or the task was revived. */
        public static final byte REASON_LOST = 1;
        /** Its recorded result was lost and is still needed. */
        public static final byte REASON_LINEAGE = 2;
        /** Another worker gave it back, because this one would begin it earlier. */
        public static final byte REASON_STOLEN = 3;

        /** A copy beside the attempt under way, which takes too long; both go on until one of them ends. */
        public static final byte REASON_SPECULATIVE = 4;

        /** The try before it failed, and its retry was recorded. */
        public static final byte REASON_RETRY = 5;

        /** The task had stalled, and its worker has given it back. */
        public static final byte REASON_MOVED = 6;
    }

    /** Tasks completed for the first time; all their inputs are recorded in this event or before it. */
    record TasksCompleted(int[] workers, Completions completions) implements OfAttempt {}

    /** A worker gave tasks back that it had not started, to be dispatched anew: these attempts end without blame. */
    record TasksRetracted(int worker, int[] tasks) implements OfAttempt {}

    /** The worker of these retracted effects has confirmed that they had not begun, so a cancellation can still prevent them. */
    record EffectsRecalled(int[] tasks) implements OfIntervention {}

    /** Results of recorded tasks were made again. */
    record ResultsRecomputed(int[] workers, Completions completions) implements OfResult {}

    /**
     * A task failed for good; what depends on it cannot run any more.
     *
     * @param tries how often the body threw in this attempt; 0 if it never ran
     */
    record TaskFailed(int task, int attempt, int worker, int tries, Failure failure) implements OfAttempt {

        /** The try that was the last, if each earlier attempt counts as one try. */
        public int lastTry() {
            return attempt + Math.max(0, tries - 1);
        }
    }

    /**
     * A worker's lease ended: its unfinished attempts and the results that only it held are gone.
     *
     * @param tasks tasks that were dispatched there and unfinished
     * @param executing 1 for each task whose body was running as far as is known
     */
    record WorkerLost(int worker, int[] tasks, byte[] executing) implements OfWorker {}

    /**
     * A worker's process had ended while it was executing these attempts, as its own file tells. Noticed before or after
     * the worker was lost; at most once for each worker.
     *
     * @param how what is known of its end, for people
     */
    record ExecutingDied(int worker, int[] tasks, int[] attempts, String how, long wallMillis) implements OfWorker {
        public ExecutingDied {
            how = UnicodeText.replaceLoneSurrogates(how);
        }
    }

    /**
     * A live worker no longer has results or attempts that it was believed to have; for worker {@link
     * io.akkord.core.message.ToWorker#FROM_CHECKPOINT}, stored results are damaged.
     */
    record ResultsMissing(int worker, int[] results, int[] attempts) implements OfResult {}

    /** Attempts that an adopted worker still holds go on under the present epoch; results it holds are available. */
    record ResultsAdopted(int worker, int[] results, long[] sizes) implements OfResult {}

    /**
     * A person accepted that operations have other code than the graph was submitted with: from now on this is theirs.
     *
     * @param operations rows of the operation table
     * @param fingerprints of the code that was accepted
     * @param by who accepted it
     */
    record CodeAccepted(int[] operations, long[] fingerprints, String by, long wallMillis) implements OfCode {
        public CodeAccepted {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /** The graph runs with other sent code from now on, which this hash names. Workers that it has met count as unknown. */
    record CodeReplaced(String hash, String by, long wallMillis) implements OfCode {
        public CodeReplaced {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /** A worker said that it is about to leave: it is given no more tasks, and what only it has goes to others. */
    record WorkerLeaving(int worker) implements OfWorker {}

    /**
     * A future or a call was cancelled. Tasks are named by their {@linkplain io.akkord.core.graph.growth.LateTasks vertices}.
     *
     * @param skipped what depends on it, and what only these needed
     */
    record TaskCancelled(int task, int[] skipped) implements OfIntervention {}

    /** Tasks that had failed, were cancelled or skipped are to run after all; named as in {@link TaskCancelled}. */
    record TasksRevived(int[] tasks) implements OfIntervention {}

    /** A task that chooses between the outcomes of its inputs has done so, and gets its number. */
    record ChoiceMade(Decided decision) implements OfChoice {}

    /** Tasks do not run, because a choice or a cancellation has left nothing that needs them; named as in {@link TaskCancelled}. */
    record TasksSkipped(int[] tasks) implements OfChoice {}

    /** These cancelled {@code onCancel} tasks and bodies are to clean up, and these effects begin no further try; named as in {@link TaskCancelled}. */
    record CleanUpsRequested(int[] tasks) implements OfChoice {}

    /** This call tells its body of the cancellation, in every try. */
    record CallInterrupted(int call) implements OfCall {}

    /** A client has cancelled the graph, which ends when it has cleaned up. */
    record CancelRequested(String reason, long wallMillis) implements OfControl {
        public CancelRequested {
            reason = UnicodeText.replaceLoneSurrogates(reason);
        }
    }

    /** The graph had failed, and it runs again. {@link TasksRevived} follows. */
    record GraphResumed(String by, long wallMillis) implements OfEnd {
        public GraphResumed {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /** An operator has paused the graph: no task is dispatched until it is unpaused or cancelled. */
    record GraphPaused(String by, String reason, long wallMillis) implements OfControl {
        public GraphPaused {
            by = UnicodeText.replaceLoneSurrogates(by);
            reason = UnicodeText.replaceLoneSurrogates(reason);
        }
    }

    /** An operator has ended the pause. */
    record GraphUnpaused(String by, long wallMillis) implements OfControl {
        public GraphUnpaused {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /**
     * The graph has this pool, priority and weight from now on.
     *
     * @param pool empty for the pool of its owner
     * @param by empty if the values came with the submission
     */
    record SharingSet(String pool, int priority, int weight, String by, long wallMillis) implements OfControl {
        public SharingSet {
            by = UnicodeText.replaceLoneSurrogates(by);
        }

        public static SharingSet of(Sharing values, String by, long wallMillis) {
            return new SharingSet(
                    values.pool().orElse(""),
                    values.priority().orElse(0),
                    values.weight().orElse(1),
                    by,
                    wallMillis);
        }

        /** Returns the event that must follow a submission with these options. */
        public static Optional<SharingSet> after(GraphOptions options, long wallMillis) {
            return options.pool().isPresent() || options.priority().isPresent()
                    ? Optional.of(of(Sharing.of(options), "", wallMillis))
                    : Optional.empty();
        }

        public GraphOptions applyTo(GraphOptions options) {
            return options.withSharing(new Sharing(
                    Optional.of(pool).filter(name -> !name.isEmpty()),
                    Optional.of(priority).filter(value -> value != 0),
                    Optional.of(weight)));
        }
    }

    /** An operator has made all retries due at once. */
    record RetriesExpedited(String by, long wallMillis) implements OfIntervention {
        public RetriesExpedited {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /** A task has exposed a value to clients. */
    record ValueExposed(String name, byte[] value) implements OfCall {}

    /** Tasks began to wait, each until a wall time at the latest. */
    record TimersSet(int[] tasks, long[] dueMillis) implements OfWait {}

    /**
     * A client sent a signal, which the graph keeps until a task takes it.
     *
     * @param id by which it is known if it is sent again
     */
    record SignalReceived(long id, String name, Given value, long wallMillis) implements OfWait {}

    /** As {@link SignalReceived}, with the names of the value's class and supertypes: only a wait for one of them takes it. */
    record TypedSignalReceived(SignalReceived signal, List<String> types) implements OfWait {}

    /** The wait that took a signal was cancelled before it delivered it, so the signal is the oldest of its name again. */
    record SignalReturned(int task) implements OfWait {}

    /** A task took the oldest signal of the name and type that it waits for; or none, as there was none in its time. */
    record SignalTaken(int task) implements OfWait {}

    /** A task took the result of another graph that it waits for: this graph has a hold of its own on it. */
    record ResultTaken(int task, Given value) implements OfWait {}

    /**
     * The graph is a schedule, from now on with these times and this work.
     *
     * @param run an encoded segment, which each run is submitted with
     */
    record ScheduleSet(Schedule times, byte[] run, long wallMillis) implements OfSchedule {}

    /** Before release 0.4: the run of this wall time is to be submitted; earlier ones that were not never are. */
    record RunDue(long dueMillis) implements OfSchedule {}

    /**
     * The schedule has these policies from now on.
     *
     * @param catchUpMillis the catch-up window, or 0 if only the latest missed run starts
     */
    record SchedulePoliciesSet(Schedule.Overlap overlap, long catchUpMillis) implements OfSchedule {}

    /** Consecutive times of the schedule have come, and their runs wait for their start. */
    record RunsQueued(long[] dueMillis, boolean catchUp, long wallMillis) implements OfSchedule {}

    /**
     * A client has triggered a run or requested a backfill, and these runs wait for their start.
     *
     * @param request by which it is known if it is sent again
     */
    record RunsRequested(long request, long[] dueMillis, String by, long wallMillis) implements OfSchedule {
        public RunsRequested {
            by = UnicodeText.replaceLoneSurrogates(by);
        }
    }

    /** A waiting run is to be submitted. */
    record RunStarted(long dueMillis, long wallMillis) implements OfSchedule {}

    /** So many runs, which were due from the first time to the last, do not start. */
    record RunsDropped(DropCause cause, long count, long firstMillis, long lastMillis) implements OfSchedule {}

    /** The clock was set back, and the schedule continues from this time. */
    record ScheduleRewound(long wallMillis) implements OfSchedule {}

    /**
     * The run that was due is not submitted again.
     *
     * @param refusal why it was not accepted; empty if it was
     */
    record RunSubmitted(String refusal) implements OfSchedule {
        public RunSubmitted {
            refusal = UnicodeText.replaceLoneSurrogates(refusal);
        }
    }

    /**
     * The graph only waits, and has neither a supervisor nor anything at workers until its next epoch.
     *
     * @param untilMillis when it has to go on by itself; {@link Long#MAX_VALUE} for never
     * @param waitsFor for people
     */
    record GraphPassivated(long untilMillis, String waitsFor) implements OfControl {
        public GraphPassivated {
            waitsFor = UnicodeText.replaceLoneSurrogates(waitsFor);
        }
    }

    /** A client asked for the end. */
    record GraphCancelled(String reason, long wallMillis) implements OfEnd {
        public GraphCancelled {
            reason = UnicodeText.replaceLoneSurrogates(reason);
        }
    }

    /** The end: nothing more will run, unless a graph that has failed is {@linkplain GraphResumed resumed}. */
    record GraphCompleted(GraphStatus.State outcome, String message, long wallMillis) implements OfEnd {
        public GraphCompleted {
            message = UnicodeText.replaceLoneSurrogates(message);
        }
    }

    /**
     * Inline results that stand again.
     *
     * @param tasks in ascending order, with the length of each in {@code inline}
     * @param last whether no more come
     */
    record Carried(int[] tasks, int[] lengths, byte[] inline, boolean last) {}

    /**
     * The graph is said again: these results stood in events that may be deleted, and stand here from now on. Others that
     * stood there are gone once the last have come. A history may begin with the first of these; {@link GraphRestated} follows.
     *
     * @param number of this event
     * @param cutBefore events before this number may be deleted; 0 for none
     * @param index of this event in the compaction
     */
    record ResultsCarried(long number, long cutBefore, int index, Carried carried, long wallMillis)
            implements OfHistory {}

    /**
     * A piece of the graph's state as it is here, behind {@link ResultsCarried}.
     *
     * @param number of this event
     * @param index of this event in the compaction
     * @param last whether it is the last piece
     */
    record GraphRestated(long number, int index, byte[] state, boolean last) implements OfHistory {}

    /**
     * A further run begins under the graph's name, and nothing that was recorded before counts any more. A history may begin with
     * it. {@link RunInherited} and the submission of the run follow in the same commit.
     *
     * @param number of this event
     * @param epoch of the supervisor that records it
     */
    record RunBegan(long number, long epoch, long wallMillis) implements OfHistory {}

    /** The signal of this name that has just been received starts a run with these encoded tasks if the present run leaves it unread. */
    record RunRequested(String signal, byte[] tasks) implements OfHistory {}

    /** A piece of what a run takes over: its {@link io.akkord.core.await.Inheritance}, signals and exposed values. */
    record RunInherited(byte[] piece, boolean last) implements OfHistory {}

    /**
     * Everything of the graph that has ended is deleted, up to this event: its id is free again. A history may begin with
     * it.
     *
     * @param number of this event
     * @param epoch of the supervisor's last life; a graph that gets the id goes on counting
     */
    record GraphPruned(long number, long epoch, long wallMillis) implements OfHistory {}
}
