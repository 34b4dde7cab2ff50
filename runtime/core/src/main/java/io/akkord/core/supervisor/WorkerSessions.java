package io.akkord.core.supervisor;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The supervisor's present links to workers, by worker number. Not part of the truth: rebuilt in every life. */
public final class WorkerSessions {

    private final List<@Nullable WorkerSession> byWorker = new ArrayList<>();
    private final TreeMap<Integer, WorkerSession> used = new TreeMap<>();
    private @Nullable List<WorkerSession> all;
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
        return worker >= 0 && worker < byWorker.size() ? byWorker.get(worker) : null;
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
        all = null;
        while (byWorker.size() <= session.worker) {
            byWorker.add(null);
        }
        byWorker.set(session.worker, session);
        version++;
    }

    public void remove(int worker) {
        if (get(worker) != null) {
            byWorker.set(worker, null);
        }
        used.remove(worker);
        all = null;
        byId = null;
        version++;
    }

    /** In ascending order of worker number. */
    public Collection<WorkerSession> all() {
        if (all == null) {
            List<WorkerSession> present = new ArrayList<>(byWorker.size());
            for (WorkerSession session : byWorker) {
                if (session != null) {
                    present.add(session);
                }
            }
            all = present;
        }
        return all;
    }

    /** The journal names this worker. */
    public void use(WorkerSession session) {
        session.use();
        used.put(session.worker, session);
    }

    /** Returns those that the journal names, in ascending order. The others have neither heard nor said anything. */
    public Collection<WorkerSession> used() {
        return used.values();
    }

    /** Returns a number above that of every session so far. */
    public int limit() {
        return byWorker.size();
    }

    /** Bytes of results that the adopted workers keep in memory; 0 if one of them does not say. */
    public long memoryBytes() {
        long sum = 0;
        for (WorkerSession session : all()) {
            if (session.adopted && session.info.memoryBytes() <= 0) {
                return 0;
            }
            sum += session.adopted ? session.info.memoryBytes() : 0;
        }
        return sum;
    }

    public int adoptedCount() {
        int count = all().size();
        for (WorkerSession session : used()) {
            count -= session.adopted ? 0 : 1;
        }
        return count;
    }
}
