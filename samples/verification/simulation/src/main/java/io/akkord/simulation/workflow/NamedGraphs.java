package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.core.space.RetentionPolicy;
import io.akkord.simulation.check.Invariant;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The other graphs of the cluster. They exist only as names, end at once, and are pruned by the production catalogue. */
public final class NamedGraphs {
    /** Keeps two histories, and names for a day, which is longer than any simulation. */
    public static final RetentionPolicy RETENTION =
            new RetentionPolicy(2, Long.MAX_VALUE, Duration.ofDays(1).toMillis());

    private final RetentionPolicy policy;
    private final Consumer<String> catalogue;
    private final Set<String> begun = new HashSet<>();
    private final Map<String, Long> histories = new LinkedHashMap<>();

    /** When the graphs ended whose histories are pruned. */
    private final Map<String, Long> pruned = new HashMap<>();

    /** @param catalogue is told of each graph that has run */
    public NamedGraphs(RetentionPolicy policy, Consumer<String> catalogue) {
        this.policy = policy;
        this.catalogue = catalogue;
    }

    public RetentionPolicy policy() {
        return policy;
    }

    /** Runs a graph, unless its name is taken. */
    void submit(String name, long wallMillis) {
        Long ended = pruned.get(name);
        if (!histories.containsKey(name) && (ended == null || !policy.protectsName(ended, wallMillis))) {
            require(Invariant.NAME_PROTECTS, begun.add(name), () -> "the graph " + name + " runs a second time");
            histories.put(name, wallMillis);
            catalogue.accept(name);
        }
    }

    public void anotherEnds(long wallMillis) {
        submit("other-" + begun.size(), wallMillis);
    }

    /** Returns when the graphs ended that still have a history, in that order. */
    public Map<String, Long> histories() {
        return Collections.unmodifiableMap(histories);
    }

    public void prune(String name) {
        Optional.ofNullable(histories.remove(name)).ifPresent(ended -> pruned.put(name, ended));
    }

    /** Returns how many names were freed. */
    public int expireNames(long beforeMillis) {
        int before = pruned.size();
        pruned.values().removeIf(ended -> ended < beforeMillis);
        return before - pruned.size();
    }
}
