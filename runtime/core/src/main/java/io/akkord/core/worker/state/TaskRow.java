package io.akkord.core.worker.state;

import io.akkord.api.EffectToken;
import io.akkord.api.TaskOptions;
import io.akkord.core.coordination.Permit;
import io.akkord.core.coordination.Precedence;
import io.akkord.core.graph.GraphIncarnation;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.load.Footprint;
import io.akkord.core.message.ToWorker;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A task that was dispatched to this worker and has not ended. At most a window of them exists. */
public final class TaskRow {

    /** Where the task stands on this worker. */
    public enum State {
        WAITING,
        READY,
        /** Ready, and in a bundle: slots find it there. */
        BUNDLED,
        STARTED,
        BACKING_OFF
    }

    public static final int NONE = -1;

    public final WorkerGraph graph;
    public final int task;
    public final int attempt;
    public final int operation;
    final TaskOptions options;
    final byte flags;
    final int rank;
    public final int[] inputs;
    final byte[] literals;
    private boolean isStep;

    /** Beside the inputs, as in {@link PartColumn}; set before the row is accepted. */
    public int[] parts = PartColumn.NONE;

    /** What is known of the task itself; set when the row is accepted. */
    @Nullable
    public LocalTask local;
    /** What is known of the inputs, position by position, and of the last answer; as long as the row has not ended. */
    public LocalTask[] needs = {};

    /** Null if its body has not waited in this try. */
    @Nullable
    public BodyWait waited;

    /** Of its present try, once it has asked for the places of its limits. */
    public @Nullable Permit permit;

    public State state = State.WAITING;
    /** It was cancelled, has ended, or another attempt has taken its place. */
    public boolean gone;
    /** Whether it is an effect that was cancelled and may finish its try. The body's thread reads this. */
    public volatile boolean isUnwanted;

    /** Whether the supervisor was told that it has stalled. */
    public boolean isStalled;

    /** Input positions whose values are not here yet. */
    public int missing;
    /** Monotonic time at which it last became ready. */
    public long readyNanos;
    /** What its graph was charged with when it was taken to be run, in microseconds. */
    public long chargedMicros;
    /** Tries that failed. */
    public int tries;

    /** How long these tries and the pauses after them take. */
    public Duration retryTime = Duration.ZERO;

    /** Null if earlier attempts have left nothing. */
    public ToWorker.@Nullable EarlierTries earlier;

    /** Whether its body has made a call in this attempt. */
    public boolean hasCalled;

    /** Whether it pauses because its application is starting or stopping. */
    public boolean isHeldBack;

    /** Its place among those that became ready. */
    public long sequence;

    /** The number of slots that it needs, unless it is a step. */
    public int slots;

    /** Whether no step may run beside it, because it has run out of memory with all slots. */
    public boolean excludesSteps;

    /** Whether running out of memory once more will count as its failure. It changes only while the task has no slot. */
    public boolean isLastRun;

    /** Whether it waits for additional slots, of which another worker would not know. */
    public boolean staysHere;

    /** Whether it is impure, and may still be repeated if it runs out of memory. It changes only while the task has no slot. */
    public boolean survivesExhaustion;

    /** Whether no other task ran when it began. */
    public boolean beganAlone;

    /** Its place among those that began. */
    public long startNumber;

    /** Its place in the open bundle; {@link #NONE} if it is in none. */
    public int member = NONE;
    /** The bundle for which inputs were counted that will come from its tasks. */
    public long aheadIn;
    /** Input positions whose values will have come once the tasks of that bundle have ended. */
    public int ahead;

    public TaskRow(
            WorkerGraph graph,
            int task,
            int attempt,
            int operation,
            TaskOptions options,
            byte flags,
            int rank,
            int[] inputs,
            byte[] literals) {
        this.graph = graph;
        this.task = task;
        this.attempt = attempt;
        this.operation = operation;
        this.options = options;
        this.flags = flags;
        this.rank = rank;
        this.inputs = inputs;
        this.literals = literals;
        this.isStep = graph.stepOperations.get(operation) && !isAlone() && options.slots() == 1;
        this.slots = options.slots();
    }

    public String graphId() {
        return graph.id;
    }

    public int task() {
        return task;
    }

    /** Names what it does outside. */
    public EffectToken effectToken() {
        return tokenOf(task);
    }

    /** Returns the token of any task of the same graph. */
    public EffectToken tokenOf(int number) {
        return graph.marks.token(graph.id, graph.life, number);
    }

    public int attempt() {
        return attempt;
    }

    /** Row of the operation table. */
    public int operation() {
        return operation;
    }

    public TaskOptions options() {
        return options;
    }

    /** Tasks whose results are the non-literal arguments, in order. */
    public int[] inputs() {
        return inputs;
    }

    /** The part that is read at a position of {@link #needs}, or {@link PartColumn#WHOLE}. */
    public int part(int position) {
        return PartColumn.get(parts, position);
    }

    public byte[] literals() {
        return literals;
    }

    /** Whether the result must be inline or checkpointed before the completion is reported. */
    public boolean mustBeDurable() {
        return (flags & ToWorker.FLAG_DURABLE) != 0;
    }

    /** Monotonic time at which all inputs were there, nanoseconds. */
    public long readyNanos() {
        return readyNanos;
    }

    /** How long its body will run, by the mean of its graph here; set when it is taken. */
    public long expectedMicros() {
        return chargedMicros;
    }

    /** Whether it was cancelled, has ended, or another attempt has taken its place. */
    public boolean isGone() {
        return gone;
    }

    /** Whether a slot may go on with it, or from it, without a new begin: it has no deadline that must be watched. */
    public boolean mayFollow() {
        return options.deadline().isEmpty() && !isAlone();
    }

    /** Whether it runs on a thread for steps. A step that must run alone or asks for several slots does not. */
    public boolean isStep() {
        return isStep;
    }

    /** Whether one slot, or one thread for steps, is all that it needs. */
    public boolean needsOnlyAThread() {
        return slots == 1 && !excludesSteps && options.resources().isEmpty();
    }

    /** Gives it more room after it has run out of memory. It is in no queue and has no slot. */
    public void widen(int newSlots, boolean withoutSteps) {
        isStep = false;
        slots = newSlots;
        excludesSteps = withoutSteps;
        isLastRun = withoutSteps;
        staysHere = true;
    }

    /** Whether it is certain to run again if it gives its memory up to a neighbour. */
    public boolean mayBeDisplaced() {
        return !isImpure() && !isAlone() && !isLastRun && !hasCalled;
    }

    /** The queue in which it waits while it is ready. */
    public GraphQueue queue() {
        return isStep ? graph.readySteps : graph.ready;
    }

    /** Whether each try needs a permit. */
    public boolean isLimited() {
        return !options.limits().isEmpty();
    }

    /** Its position in the line of a limit. */
    public Precedence precedence() {
        return new Precedence(options.priority(), graph.submittedMillis);
    }

    /** Whether nothing else may run here meanwhile. */
    public boolean isAlone() {
        return (flags & ToWorker.FLAG_ALONE) != 0;
    }

    /** Whether somebody waits until its completion is recorded. */
    public boolean isAwaited() {
        return (flags & ToWorker.FLAG_AWAITED) != 0;
    }

    /** Whether its result reaches others only once its completion is recorded. */
    public boolean isWithheld() {
        return (flags & (ToWorker.FLAG_IMPURE | ToWorker.FLAG_COMPARED)) != 0;
    }

    public boolean isImpure() {
        return (flags & ToWorker.FLAG_IMPURE) != 0;
    }

    /** The result that answers its last call; null if there is none. */
    @Nullable
    public LocalTask answer() {
        return needs.length > inputs.length ? needs[inputs.length] : null;
    }

    /** How long its body ran in this try before it waited last. */
    public long ranNanos() {
        return waited == null ? 0 : waited.ranNanos;
    }

    /** The present try is over: a body of it that waits does so in vain. */
    public void abandonBody() {
        if (waited != null) {
            waited.body.abandon();
        }
    }

    /** Whether it needs nothing but a slot, and nobody outside waits for it. */
    public boolean mayBeBundled() {
        return flags == 0
                && !isStep
                && parts.length == 0
                && answer() == null
                && waited == null
                && earlier == null
                && mayFollow()
                && !options.effect()
                && needsOnlyAThread()
                && !isLimited()
                && local != null
                && local.subscribers == null;
    }

    /** How many of its tries have failed, in this attempt and in those whose retry was recorded. */
    public int failures() {
        return tries + (earlier == null ? 0 : earlier.failures());
    }

    public Footprint footprint() {
        return Footprint.of(isStep, options);
    }

    /** Whether its body runs, has failed here, or has waited for a call. */
    public boolean hasBegun() {
        return state == State.STARTED || tries > 0 || waited != null;
    }

    /** Whether it is ready and may leave for a free slot. A declared workflow also may between two calls, and is then replayed. */
    public boolean mayBeYielded() {
        return state == State.READY && tries == 0 && !staysHere && (waited == null || isReplayable());
    }

    /** A replay would give up the permits of the present try, and restart its deadline. */
    private boolean isReplayable() {
        return graph.workflowOperations.get(operation)
                && !options.effect()
                && !isLimited()
                && options.deadline().isEmpty();
    }

    /** Whether it may be given back when the supervisor asks for any tasks, without knowing where they can go. */
    public boolean mayMove() {
        return tries == 0
                && !staysHere
                && waited == null
                && !isImpure()
                && options.node().isEmpty()
                && options.role().isEmpty()
                && options.resources().isEmpty();
    }

    /** The {@linkplain GraphIncarnation incarnation} of its graph. */
    public long life() {
        return graph.life;
    }
}
