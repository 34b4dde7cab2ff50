package io.akkord.core.supervisor;

import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.Load;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The supervisor's present link to one worker under one registration, and what was said on it. Not part of the truth. Every graph has
 * one for every worker, so the collections are shared and empty until the graph {@linkplain WorkerSessions#use uses} the worker.
 */
final class WorkerSession {

    /** The fields that begin with this set are replaced, and never changed in place. */
    static final BitSet NONE = new BitSet(0);

    private static final ToSupervisor.HeldBack NOTHING_HELD = new ToSupervisor.HeldBack(new int[0], new int[0]);

    final int worker;
    final WorkerInfo info;
    /** The worker was never told of this graph, so that there is nothing of it there. */
    final boolean anew;
    /** Whether the journal names the worker, which it does before the worker is told anything. */
    boolean used;

    /** It was told of the graph. If it is new, with the first that it is told. */
    boolean opened;
    /**
     * It has answered with its inventory, or has none to answer with; before that nothing is dispatched to it. See
     * {@link WorkerSessions#adopt}.
     */
    boolean adopted;
    /** It was told that the graph has ended. */
    boolean closed;

    /** Numbers of the workers that it was named as sources. */
    private @Nullable BitSet introduced;
    /** It was asked to give tasks back and has not answered. */
    boolean retracting;

    /** It was asked for the tasks that have not started, because the graph is paused. */
    boolean recalled;
    /** How many of its tasks could run when it last answered; while it is as many, it is not asked again. */
    int readyAtAnswer = -1;

    /** Expected work left of the graph, as it was last told; 0 if it was not. */
    long toldMicros;

    /** What its bodies are as far as it has told. */
    ExecutingTasks executing = ExecutingTasks.NOTHING;

    /** Why it waits for the checkpoint store; empty if it does not. */
    String storeWait = "";

    /** Numbers of workers from which it gets nothing, as far as it has told. */
    BitSet unreachable = NONE;

    /** The code there of the operations that it said to be changed, by row. */
    SortedMap<Integer, Long> changedCode = Collections.emptySortedMap();
    /** Why it could not run a task of a row: it lacks the operation, or cannot decode a value. */
    SortedMap<Integer, String> unusableCode = Collections.emptySortedMap();

    /** Rows whose tasks it does not run for either reason, fused ones included. */
    BitSet refusedOperations = NONE;
    /** The operations that it keeps failing, whose tasks it gets only if no other worker can run them. */
    BitSet excludedOperations = NONE;

    /** Whether it knows options that allow several tries. */
    boolean mayRetry;

    /** Whether it was sent {@link ToWorker.ReportRetries}. */
    boolean reportsRetries;

    /** The call that each of its bodies waits for, by their tasks. */
    Map<Integer, Integer> waitsFor = Map.of();

    /** By task, the attempt of which it was told that it is unwanted. */
    Map<Integer, Integer> toldUnwanted = Map.of();
    /** Its tasks that wait for their limits, as far as it has told. */
    ToSupervisor.HeldBack heldBack = NOTHING_HELD;

    /** Its tasks that pause between two polls, as far as it has told. */
    Load polling = Load.NONE;

    /** It is about to leave; null if it is not. */
    @Nullable
    DrainProgress drain;

    /** The exchanges that it knows, as they were last defined to it. */
    SortedMap<Integer, ToWorker.DefineExchange> exchanges = Collections.emptySortedMap();

    int definedOperations;
    int definedOptions;

    WorkerSession(int worker, WorkerInfo info, boolean anew) {
        this.worker = worker;
        this.info = info;
        this.anew = anew;
    }

    void use() {
        used = true;
        changedCode = new TreeMap<>();
        unusableCode = new TreeMap<>();
        exchanges = new TreeMap<>();
        waitsFor = new HashMap<>();
        toldUnwanted = new HashMap<>();
    }

    boolean knows(int source) {
        return introduced != null && introduced.get(source);
    }

    void introduce(int source) {
        if (introduced == null) {
            introduced = new BitSet();
        }
        introduced.set(source);
    }
}
