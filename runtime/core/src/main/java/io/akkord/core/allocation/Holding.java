package io.akkord.core.allocation;

import io.akkord.core.load.Footprint;
import java.util.Map;
import java.util.TreeMap;

/** What the tasks of one graph occupy on one worker, in the units of {@link Want#WHOLE}. */
public record Holding(long worker, int slots, Map<String, Long> resources) {

    public static Holding of(long worker, Footprint footprint, int size) {
        return new Holding(worker, 0, Map.of()).plus(footprint, size);
    }

    public Holding plus(Footprint footprint, int size) {
        Map<String, Long> sum = footprint.namedResources().isEmpty() ? resources : new TreeMap<>(resources);
        footprint.namedResources().forEach((name, amount) -> sum.merge(name, (long) amount * size, Long::sum));
        return new Holding(worker, slots + footprint.slots() * size, sum);
    }
}
