package io.akkord.core.coordination;

import io.akkord.core.coordination.Request.Phase;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Who of those that wait for places gets them, in one pass from the first in line on. Nobody overtakes at a counter that an earlier one found
 * full. That one also reserves a place of its other counters, or it might never find all free at once; but not while it waits for a rate,
 * which may take long. Who waits for a body that waits itself keeps nobody back: it may be the later one that this body waits for.
 */
final class Admission {

    private static final class Counter {
        int taken;
        int smallestSize = Integer.MAX_VALUE;
        boolean closed;
        boolean hasHolderAway;
    }

    private final RateUses rates;
    private final Map<String, Counter> counters = new HashMap<>();

    Admission(CoordinationState state) {
        this.rates = state.rates;
        for (Lease lease : state.leases.values()) {
            lease.answers.values().forEach(answered -> answered.holds().forEach(this::take));
            lease.entries().stream()
                    .filter(entry -> entry.phase() == Phase.AWAY)
                    .map(entry -> lease.answers.get(entry.number()))
                    .filter(Objects::nonNull)
                    .flatMap(answered -> answered.holds().stream())
                    .forEach(need -> counter(need).hasHolderAway = true);
        }
    }

    /** Whether the next in line gets its places, which are then counted. */
    boolean admits(List<Need> needs) {
        if (needs.stream().anyMatch(need -> counter(need).closed)) {
            return false;
        }

        List<Need> full = needs.stream().filter(this::isFull).toList();
        if (full.isEmpty()) {
            needs.forEach(this::take);
        } else if (full.stream().noneMatch(need -> counter(need).hasHolderAway)) {
            full.forEach(need -> counter(need).closed = true);
            if (full.stream().noneMatch(Need::isRate)) {
                needs.forEach(need -> counter(need).taken++);
            }
        }
        return full.isEmpty();
    }

    private boolean isFull(Need need) {
        Counter counter = counter(need);
        return counter.taken + rates.count(need.counter()) >= Math.min(need.size(), counter.smallestSize);
    }

    private void take(Need need) {
        Counter counter = counter(need);
        counter.taken++;
        counter.smallestSize = Math.min(counter.smallestSize, need.size());
    }

    private Counter counter(Need need) {
        return counters.computeIfAbsent(need.counter(), name -> new Counter());
    }
}
