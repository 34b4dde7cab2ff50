package io.akkord.core.supervisor;

import io.akkord.api.TaskOptions;
import io.akkord.api.internal.Affinity;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.IntMap;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.Footprint;
import io.akkord.core.supervisor.state.GraphView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Which candidates each row of the options table allows, and of these which have the code of an operation. An excluded worker is a member
 * only if all others are excluded too. Rows that allow
 * the same ones and need the same resources share a set; most allow all. Sets are made when they are first asked for.
 */
final class AllowedWorkers {

    /** The set of all candidates. */
    static final int ALL = 0;

    private static final int UNKNOWN = -1;

    /** Bounds the memory of sets if tasks fail on very many workers, in which case avoiding one is of little use. */
    private static final int MOST_AVOIDING_SETS = 128;

    private record Key(BitSet members, Footprint footprint) {}

    /** Enters the keys of a candidate at its place in a set. */
    interface Rating {
        void rate(CandidateSet set, int place);
    }

    private final GraphView state;
    private final Rating rating;

    /** The workers to which partitions have moved. */
    private final Map<Affinity, Integer> rebound = new HashMap<>();

    private final List<CandidateSet> sets = new ArrayList<>();
    private final Map<Key, Integer> index = new HashMap<>();
    /** For each candidate the sets that it is in, apart from that of all. Most graphs have no others. */
    private IntMap<IntList> memberships = new IntMap<>();

    private List<WorkerSession> live = List.of();
    private int[] slots = {};

    private int[] setOfRow = {};
    /** Operations that some candidate refuses or is excluded from, and the sets of the others, by row of options and operation. */
    private final BitSet refused = new BitSet();

    private final Map<Long, Integer> withCode = new HashMap<>();

    AllowedWorkers(GraphView state, Rating rating) {
        this.rating = rating;
        this.state = state;
    }

    void reset(List<WorkerSession> candidates, int[] slotCounts) {
        live = candidates;
        slots = slotCounts;
        sets.clear();
        index.clear();
        memberships = new IntMap<>();
        setOfRow = new int[0];
        withCode.clear();
        refused.clear();
        for (WorkerSession session : live) {
            refused.or(session.refusedOperations);
            refused.or(session.excludedOperations);
        }
        BitSet everybody = new BitSet();
        everybody.set(0, slots.length);
        setFor(everybody, TaskOptions.DEFAULT);
    }

    /** From now on a partition prefers this worker. */
    void rebind(Affinity partition, int worker) {
        rebound.put(partition, worker);
        withCode.clear();
        for (int row = 0; row < setOfRow.length; row++) {
            if (Affinity.of(state.graph().optionsAt(row)).equals(Optional.of(partition))) {
                setOfRow[row] = UNKNOWN;
            }
        }
    }

    /** Updates the candidate's keys in all sets that it is in. */
    void rate(int candidate) {
        rating.rate(all(), candidate);
        IntList in = memberships.get(candidate);
        for (int i = 0; in != null && i < in.size(); i++) {
            CandidateSet set = sets.get(in.get(i));
            int place = set.members.length == slots.length ? candidate : set.place(candidate);
            rating.rate(set, place);
        }
    }

    CandidateSet all() {
        return sets.get(ALL);
    }

    CandidateSet get(int set) {
        return sets.get(set);
    }

    int setOf(int row, int operation) {
        return refused.isEmpty() || !refused.get(operation)
                ? setOf(row)
                : withCode.computeIfAbsent(
                        (long) row << 32 | operation,
                        key -> setFor(havingCode(row, operation), state.graph().optionsAt(row)));
    }

    /** Returns a set without the candidates that a task avoids, unless none would be left. */
    int without(int set, IntStream avoided, TaskOptions options) {
        BitSet members = new BitSet();
        Arrays.stream(get(set).members).forEach(members::set);
        avoided.forEach(members::clear);
        boolean isAffordable =
                sets.size() < MOST_AVOIDING_SETS || index.containsKey(new Key(members, get(set).footprint));
        return members.isEmpty() || !isAffordable ? set : setFor(members, options);
    }

    private BitSet havingCode(int row, int operation) {
        TaskOptions options = state.graph().optionsAt(row);
        Predicate<WorkerSession> hasCode = session -> !session.refusedOperations.get(operation);
        BitSet healthy = allowedBy(options, hasCode.and(session -> !session.excludedOperations.get(operation)));
        return healthy.isEmpty() ? allowedBy(options, hasCode) : healthy;
    }

    int setOf(int row) {
        if (row >= setOfRow.length) {
            int from = setOfRow.length;
            setOfRow = Arrays.copyOf(setOfRow, state.graph().optionsCount());
            Arrays.fill(setOfRow, from, setOfRow.length, UNKNOWN);
        }
        if (setOfRow[row] == UNKNOWN) {
            TaskOptions options = state.graph().optionsAt(row);
            setOfRow[row] = Restrictions.any(options) ? setFor(allowedBy(options, session -> true), options) : ALL;
        }
        return setOfRow[row];
    }

    private BitSet allowedBy(TaskOptions options, Predicate<WorkerSession> hasCode) {
        BitSet allowed = new BitSet();
        for (int i = 0; i < live.size(); i++) {
            WorkerInfo info = live.get(i).info;
            allowed.set(
                    i,
                    hasCode.test(live.get(i))
                            && Restrictions.missing(options, info).isEmpty());
        }
        Affinity.of(options).filter(affinity -> !allowed.isEmpty()).ifPresent(affinity -> {
            int[] members = allowed.stream().toArray();
            List<String> ids = Arrays.stream(members)
                    .mapToObj(i -> live.get(i).info.workerId())
                    .toList();
            allowed.clear();
            allowed.set(Arrays.stream(members)
                    .filter(i -> live.get(i).worker == rebound.getOrDefault(affinity, UNKNOWN))
                    .findFirst()
                    .orElseGet(() -> members[affinity.choose(ids)]));
        });
        return allowed;
    }

    private int setFor(BitSet members, TaskOptions options) {
        Key key = new Key(members, Footprint.of(false, options));
        Integer known = index.get(key);
        if (known != null) {
            return known;
        }
        CandidateSet made = new CandidateSet(members.stream().toArray(), slots, key.footprint());
        for (int place = 0; place < made.members.length; place++) {
            int candidate = made.members[place];
            rating.rate(made, place);
            if (!sets.isEmpty()) {
                setsOf(candidate).add(sets.size());
            }
        }
        sets.add(made);
        index.put(key, sets.size() - 1);
        return sets.size() - 1;
    }

    private IntList setsOf(int candidate) {
        IntList in = memberships.get(candidate);
        if (in == null) {
            in = new IntList(1);
            memberships.put(candidate, in);
        }
        return in;
    }
}
