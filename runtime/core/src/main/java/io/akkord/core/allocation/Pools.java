package io.akkord.core.allocation;

import java.util.Map;

/** The configured pools. Any other name, such as that of an owner, stands for a pool with the default settings. */
public record Pools(Map<String, Pool> byName) {
    public static final Pools NONE = new Pools(Map.of());

    public Pool get(String name) {
        return byName.getOrDefault(name, Pool.DEFAULT);
    }

    public boolean reservesSlots() {
        return !byName.isEmpty() && byName.values().stream().anyMatch(pool -> pool.reservedSlots() > 0);
    }
}
