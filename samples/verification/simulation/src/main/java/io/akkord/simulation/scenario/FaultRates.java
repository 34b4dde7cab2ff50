package io.akkord.simulation.scenario;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Says which faults occur in one run, and how often.
 *
 * @param means mean time between two of a kind; others do not happen
 * @param crashAtCommit the probability that a supervisor crashes at a commit
 * @param deathsKnown whether a worker's process leaves word of what it was executing
 */
public record FaultRates(Map<FaultKind, Long> means, double crashAtCommit, boolean deathsKnown) {

    public static final FaultRates NONE = new FaultRates(Map.of(), 0, false);

    public FaultRates {
        Map<FaultKind, Long> some = new EnumMap<>(FaultKind.class);
        some.putAll(means);
        some.values().removeIf(mean -> mean == 0);
        means = Collections.unmodifiableMap(some);
    }

    /** Mean time between two of a kind; 0 if it does not happen. */
    public long mean(FaultKind kind) {
        return means.getOrDefault(kind, 0L);
    }

    public boolean has(FaultKind kind) {
        return means.containsKey(kind);
    }

    /** A mean of 0 takes the kind away. */
    public FaultRates with(FaultKind kind, long mean) {
        Map<FaultKind, Long> some = new EnumMap<>(FaultKind.class);
        some.putAll(means);
        some.put(kind, mean);
        return new FaultRates(some, crashAtCommit, deathsKnown);
    }

    FaultRates without(FaultKind... kinds) {
        Map<FaultKind, Long> some = new EnumMap<>(FaultKind.class);
        some.putAll(means);
        some.keySet().removeAll(List.of(kinds));
        return new FaultRates(some, crashAtCommit, deathsKnown);
    }

    /** These kinds as they are, and nothing else. */
    FaultRates only(FaultKind... kinds) {
        FaultRates some = NONE;
        for (FaultKind kind : kinds) {
            some = some.with(kind, mean(kind));
        }
        return some;
    }

    public FaultRates withDeathsKnown() {
        return new FaultRates(means, crashAtCommit, true);
    }

    /** Whether nothing happens but that workers leave. */
    public boolean isOnlyLeaving() {
        return has(FaultKind.LEAVE) && equals(only(FaultKind.LEAVE));
    }
}
