package io.akkord.simulation.scenario;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a simulated worker offers. A label is a role of its node. */
public record WorkerSpec(int slots, Set<String> labels, Map<String, Integer> resources) {

    public static WorkerSpec of(int slots) {
        return new WorkerSpec(slots, Set.of("worker"), Map.of());
    }

    public WorkerSpec withLabel(String label) {
        Set<String> more = new TreeSet<>(labels);
        more.add(label);
        return new WorkerSpec(slots, Collections.unmodifiableSet(more), resources);
    }

    public WorkerSpec withResource(String name, int units) {
        Map<String, Integer> more = new TreeMap<>(resources);
        more.put(name, units);
        return new WorkerSpec(slots, labels, Collections.unmodifiableMap(more));
    }
}
