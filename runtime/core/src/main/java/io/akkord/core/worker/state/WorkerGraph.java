package io.akkord.core.worker.state;

import io.akkord.api.Ordering;
import io.akkord.api.TaskOptions;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.IntMap;
import io.akkord.core.graph.TokenMarks;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One graph's part on this worker: what it knows of the graph's tasks, and what waits to be said. */
public final class WorkerGraph {

    public final String id;
    public final List<TaskOptions> options = new ArrayList<>();
    public final IntMap<WorkerAddress> workers = new IntMap<>();
    public final IntMap<ToWorker.DefineExchange> exchanges = new IntMap<>();
    private final IntMap<LocalTask> tasks = new IntMap<>();

    /** Of the results that were to be kept, what has come and was not told. */
    public final IntList kept = new IntList();

    public final CodeCheck code = new CodeCheck();
    public final CompletionBatch outbox = new CompletionBatch();
    private final Map<String, PeerOutbox> peers = new HashMap<>();
    private final List<PeerOutbox> stirred = new ArrayList<>();
    public final IntList fromJournal = new IntList();

    /** Inputs that the next flush fetches without a subscription. */
    public final IntList toFetch = new IntList();

    public final GraphQueue ready = new GraphQueue();

    /** The ready tasks that run on the threads for steps. */
    public final GraphQueue readySteps = new GraphQueue();

    /** The rows of the operation table that run on the threads for steps. */
    public final BitSet stepOperations = new BitSet();

    /** The rows of the operation table that are declared workflows. */
    public final BitSet workflowOperations = new BitSet();

    /** The unfinished tasks that have paused between two polls. */
    public final Set<TaskRow> polling = new LinkedHashSet<>();

    public Ordering ordering = Ordering.CRITICAL_PATH;
    public ToSupervisor.Executing toldExecuting = ExecutionReports.NOTHING;

    /** The reason in the last {@link ToSupervisor.AwaitsStore}. */
    public String toldStoreWait = "";

    public Set<String> toldUnreachable = Set.of();
    public int number = -1;
    public long life;
    public long branch;

    /** Running bodies read it without the worker's lock. */
    public volatile TokenMarks marks = TokenMarks.NONE;

    /** Whether the supervisor places every retry, because it has other workers. */
    public boolean reportsRetries;

    /** Whether the supervisor has asked on its present link for all tasks that have not started. */
    public boolean isHandedBack;

    /** When the graph was submitted; 0 if the supervisor has not said. */
    public long submittedMillis;

    /** By task, until its dispatch arrives. */
    public final Map<Integer, ToWorker.EarlierTries> earlierTries = new HashMap<>();
    /** Tasks that were dispatched here and have not ended. */
    private int rows;

    /** Some body has waited here. */
    public boolean hasCalls;

    /** What bodies have told the supervisor without waiting, by their attempts; in the order in which they began to. */
    public final Map<TaskRow, List<ToSupervisor>> told = new LinkedHashMap<>();

    private boolean dirty;

    private final Consumer<String> onDirty;

    /** The completions that gathered are to be reported. */
    public boolean reportDue;
    /** As far as this graph goes, the worker may leave. */
    public boolean mayLeave;

    /** @param onDirty receives the id whenever the graph begins to need a flush */
    public WorkerGraph(String id, Consumer<String> onDirty) {
        this.id = id;
        this.onDirty = onDirty;
    }

    public void markDirty() {
        if (!dirty) {
            dirty = true;
            onDirty.accept(id);
        }
    }

    public void markFlushed() {
        dirty = false;
    }

    public boolean isDirty() {
        return dirty;
    }

    /** What waits to be said to another worker, for something to be added. */
    public PeerOutbox peer(String workerId) {
        PeerOutbox outbox = peers.computeIfAbsent(workerId, PeerOutbox::new);
        stir(outbox);
        return outbox;
    }

    /** Something is about to be added to it. */
    public void stir(PeerOutbox outbox) {
        if (!outbox.stirred) {
            outbox.stirred = true;
            stirred.add(outbox);
        }
    }

    /** Hands over what waits to be said, in the order in which it began to wait. */
    public void drainPeers(Consumer<PeerOutbox> consumer) {
        for (PeerOutbox outbox : stirred) {
            outbox.stirred = false;
            consumer.accept(outbox);
        }
        stirred.clear();
    }

    /** What is known of a task; null if nothing is. */
    @Nullable
    public LocalTask find(int task) {
        return tasks.get(task);
    }

    /** What is known of a task, for something to be added. */
    public LocalTask of(int task) {
        LocalTask present = tasks.get(task);
        if (present == null) {
            present = new LocalTask(task);
            list(present);
        }
        return present;
    }

    void list(LocalTask local) {
        if (!local.listed) {
            local.listed = true;
            tasks.put(local.task, local);
        }
    }

    /** Forgets a task of which nothing is left to know. */
    public void tidy(LocalTask local) {
        if (local.listed && local.isEmpty()) {
            local.listed = false;
            tasks.remove(local.task);
        }
    }

    /** The tasks of which something certain is known, in ascending order; takes as long as there are tasks. */
    public List<LocalTask> all(Predicate<LocalTask> wanted) {
        List<LocalTask> found = new ArrayList<>();
        for (int task : tasks.sortedKeys(wanted)) {
            found.add(Objects.requireNonNull(tasks.get(task)));
        }
        return found;
    }

    /** Tasks that were dispatched here and have not ended. */
    public int rows() {
        return rows;
    }

    /** A task was dispatched here. */
    public void accept(LocalTask local, TaskRow row) {
        list(local);
        local.row = row;
        row.local = local;
        rows++;
    }

    /** The task has ended, or is not this worker's any more; its row, null if there is none. */
    @Nullable
    public TaskRow removeRow(LocalTask local) {
        TaskRow removed = local.removeRow();
        if (removed != null) {
            rows--;
            removed.abandonBody();
            if (!polling.isEmpty()) {
                polling.remove(removed);
            }
        }
        return removed;
    }

    public List<LocalTask> withRows() {
        return all(local -> local.row != null);
    }
}
