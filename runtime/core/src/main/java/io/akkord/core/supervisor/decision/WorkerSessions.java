package io.akkord.core.supervisor.decision;

import java.util.BitSet;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The supervisor's present links to workers, by worker number. Not part of the truth: rebuilt in every life. */
public final class WorkerSessions {

    private final TreeMap<Integer, WorkerSession> byWorker = new TreeMap<>();
    private Map<String, BitSet> excluded = Map.of();

    /** Is built on first use, which most graphs never get to. */
    private @Nullable Map<String, WorkerSession> byId;

    private long version;
    private long openings;

    /** Grows whenever a session comes, goes or is adopted. */
    public long version() {
        return version;
    }

    /** Grows whenever a worker is told of the graph. */
    public long openings() {
        return openings;
    }

    /** The worker is told of the graph. */
    public void open(WorkerSession session) {
        session.opened = true;
        openings++;
    }

    /** The worker has answered with its inventory, or is new. */
    public void adopt(WorkerSession session) {
        session.adopted = true;
        version++;
    }

    /** What a worker may run has changed. */
    public void changed() {
        version++;
    }

    /** The worker is about to leave, and is given nothing any more. */
    public DrainProgress leave(WorkerSession session) {
        DrainProgress drain = new DrainProgress();
        session.drain = drain;
        version++;
        return drain;
    }

    @Nullable
    public WorkerSession get(int worker) {
        return byWorker.get(worker);
    }

    /** Returns the session of a registered worker, whether or not the journal names it. */
    public @Nullable WorkerSession find(String workerId) {
        if (byId == null) {
            byId = all().stream()
                    .collect(Collectors.toMap(
                            session -> session.info.workerId(), session -> session, (former, later) -> later));
        }
        return byId.get(workerId);
    }

    /** Takes the operations from which workers are excluded, by the ids of these workers. */
    public void exclude(Map<String, BitSet> operations) {
        if (!operations.equals(excluded)) {
            excluded = operations;
            all().forEach(this::applyExclusions);
            version++;
        }
    }

    private void applyExclusions(WorkerSession session) {
        session.excludedOperations = excluded.getOrDefault(session.info.workerId(), WorkerSession.NONE);
    }

    public boolean hasExclusions() {
        return !excluded.isEmpty();
    }

    public void put(WorkerSession session) {
        applyExclusions(session);
        byId = null;
        byWorker.put(session.worker, session);
        version++;
    }

    public void remove(int worker) {
        byWorker.remove(worker);
        byId = null;
        version++;
    }

    /** In ascending order of worker number. */
    public Collection<WorkerSession> all() {
        return byWorker.values();
    }

    /** Bytes of results that the adopted workers keep in memory; 0 if one of them does not say. */
    public long memoryBytes() {
        long sum = 0;
        for (WorkerSession session : byWorker.values()) {
            if (session.adopted && session.info.memoryBytes() <= 0) {
                return 0;
            }
            sum += session.adopted ? session.info.memoryBytes() : 0;
        }
        return sum;
    }

    public int adoptedCount() {
        int count = 0;
        for (WorkerSession session : byWorker.values()) {
            count += session.adopted ? 1 : 0;
        }
        return count;
    }
}
