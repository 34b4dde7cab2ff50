package io.akkord.core.supervisor.decision;

import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.Load;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The supervisor's present link to one worker under one registration, and what was said on it. Not part of the truth. */
public final class WorkerSession {

    /** All sessions share this set, so the fields that begin with it are replaced instead of changed. */
    static final BitSet NONE = new BitSet(0);

    public final int worker;
    public final WorkerInfo info;
    /** The worker was never told of this graph, so that there is nothing of it there. */
    final boolean anew;
    /** It was told of the graph. If it is new, with the first that it is told. */
    public boolean opened;
    /**
     * It has answered with its inventory, or has none to answer with; before that nothing is dispatched to it. See
     * {@link WorkerSessions#adopt}.
     */
    public boolean adopted;
    /** It was told that the graph has ended. */
    public boolean closed;

    /** Numbers of the workers that it was named as sources. */
    final BitSet introduced = new BitSet();
    /** It was asked to give tasks back and has not answered. */
    public boolean retracting;

    /** It was asked for the tasks that have not started, because the graph is paused. */
    public boolean recalled;
    /** How many of its tasks could run when it last answered; while it is as many, it is not asked again. */
    public int readyAtAnswer = -1;

    /** Expected work left of the graph, as it was last told; 0 if it was not. */
    public long toldMicros;

    /** What its bodies are as far as it has told. */
    public ExecutingTasks executing = ExecutingTasks.NOTHING;

    /** Why it waits for the checkpoint store; empty if it does not. */
    public String storeWait = "";

    /** Numbers of workers from which it gets nothing, as far as it has told. */
    public BitSet unreachable = new BitSet();

    /** The code there of the operations that it said to be changed, by row. */
    public final TreeMap<Integer, Long> changedCode = new TreeMap<>();
    /** Why it could not run a task of a row: it lacks the operation, or cannot decode a value. */
    public final TreeMap<Integer, String> unusableCode = new TreeMap<>();

    /** Rows whose tasks it does not run for either reason, fused ones included. */
    public final BitSet refusedOperations = new BitSet();
    /** The operations that it keeps failing, whose tasks it gets only if no other worker can run them. */
    public BitSet excludedOperations = NONE;

    /** Whether it knows options that allow several tries. */
    public boolean mayRetry;

    /** Whether it was sent {@link ToWorker.ReportRetries}. */
    boolean reportsRetries;

    /** The call that each of its bodies waits for, by their tasks. */
    public final Map<Integer, Integer> waitsFor = new HashMap<>();

    /** By task, the attempt of which it was told that it is unwanted. */
    public final Map<Integer, Integer> toldUnwanted = new HashMap<>();
    /** Its tasks that wait for their limits, as far as it has told. */
    public ToSupervisor.HeldBack heldBack = new ToSupervisor.HeldBack(new int[0], new int[0]);

    /** Its tasks that pause between two polls, as far as it has told. */
    public Load polling = Load.NONE;

    /** It is about to leave; null if it is not. */
    @Nullable
    public DrainProgress drain;

    /** The {@link ClusterVersion} that it was told to use. */
    public int version = ClusterVersion.OLDEST;

    /** The exchanges that it knows, as they were last defined to it. */
    public final TreeMap<Integer, ToWorker.DefineExchange> exchanges = new TreeMap<>();

    public int definedOperations;
    public int definedOptions;

    public WorkerSession(int worker, WorkerInfo info, boolean anew) {
        this.worker = worker;
        this.info = info;
        this.anew = anew;
    }
}
