package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.space.RetentionPolicy;
import io.akkord.simulation.check.Invariant;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The names of a cluster's graphs, whose histories are pruned by the production {@link RetentionPolicy} while other graphs go by. */
public final class NamedGraphs {
    /** Keeps two histories, and names for a day, which is longer than any simulation. */
    public static final RetentionPolicy RETENTION =
            new RetentionPolicy(2, Long.MAX_VALUE, Duration.ofDays(1).toMillis());

    private final RetentionPolicy policy;
    private final Set<String> begun = new HashSet<>();
    private final Set<String> running = new HashSet<>();
    private final Map<String, RetentionPolicy.Ended> histories = new LinkedHashMap<>();

    /** When the graphs ended whose histories are pruned. */
    private final Map<String, Long> pruned = new HashMap<>();

    public NamedGraphs(RetentionPolicy policy) {
        this.policy = policy;
    }

    /** Begins a graph, unless its name is taken. */
    public void submit(String name, long wallMillis) {
        Long ended = pruned.get(name);
        if (!hasHistory(name) && (ended == null || !policy.protectsName(ended, wallMillis))) {
            require(Invariant.NAME_PROTECTS, begun.add(name), () -> "the graph " + name + " runs a second time");
            running.add(name);
        }
    }

    public boolean hasHistory(String name) {
        return running.contains(name) || histories.containsKey(name);
    }

    public void ended(String name, boolean hasFailed, long wallMillis) {
        if (running.remove(name)) {
            histories.put(name, new RetentionPolicy.Ended(name, wallMillis, hasFailed));
        }
    }

    public void resumed(String name) {
        require(
                Invariant.NAME_PROTECTS,
                histories.remove(name) != null,
                () -> "the history of " + name + " is pruned before its retry");
        running.add(name);
    }

    /** Another graph ends, and the histories that are then too many are pruned. */
    public void anotherEnds(long wallMillis) {
        String other = "other-" + begun.size();
        submit(other, wallMillis);
        ended(other, false, wallMillis);
        for (String name : policy.expired(List.copyOf(histories.values()), wallMillis)) {
            pruned.put(name, Objects.requireNonNull(histories.remove(name)).endedMillis());
        }
    }
}
