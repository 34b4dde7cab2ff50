package io.akkord.core.allocation;

import java.util.Map;
import java.util.TreeMap;

/** A sum of holdings. */
final class Occupancy {
    private final Map<String, Long> resources = new TreeMap<>();
    private long slots;

    void add(Holding holding, int sign) {
        slots += (long) sign * holding.slots();
        holding.resources()
                .forEach((name, amount) ->
                        resources.merge(name, sign * amount, (one, other) -> one + other == 0 ? null : one + other));
    }

    long slots() {
        return slots;
    }

    long of(String resource) {
        return resources.getOrDefault(resource, 0L);
    }

    boolean isEmpty() {
        return slots == 0 && resources.isEmpty();
    }

    /** Returns the largest share of the slots or of any resource, expressed as a number of slots. */
    double dominantSlots(Occupancy cluster) {
        double most = (double) slots;
        for (Map.Entry<String, Long> amount : resources.entrySet()) {
            long all = cluster.of(amount.getKey());
            most = all == 0 ? most : Math.max(most, Math.min(1, (double) amount.getValue() / all) * cluster.slots);
        }
        return most / Want.WHOLE;
    }
}
