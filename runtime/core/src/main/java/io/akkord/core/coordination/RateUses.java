package io.akkord.core.coordination;

import io.akkord.core.coordination.CoordinationEvent.RateUsed;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** The tries that began within the last period of each rate: a sliding log, so that no stretch of that length has too many. */
final class RateUses {

    private final PriorityQueue<RateUsed> uses =
            new PriorityQueue<>(Comparator.comparingLong(RateUses::freeAt).thenComparing(RateUsed::counter));
    private final Map<String, Integer> counts = new HashMap<>();
    private long latestMillis;

    /** Times are rounded down, so a period has certainly passed one millisecond later. */
    private static long freeAt(RateUsed use) {
        return use.millis() + use.periodMillis() + 1;
    }

    void add(RateUsed use) {
        uses.add(use);
        counts.merge(use.counter(), 1, Integer::sum);
        latestMillis = Math.max(latestMillis, use.millis());
    }

    /** Forgets what does not count any more. That needs no fact: a later life finds it again by its clock. */
    void advance(long millis) {
        while (nextFreeMillis() <= millis) {
            counts.computeIfPresent(uses.remove().counter(), (counter, count) -> count == 1 ? null : count - 1);
        }
    }

    int count(String counter) {
        return counts.getOrDefault(counter, 0);
    }

    long nextFreeMillis() {
        return uses.isEmpty() ? Long.MAX_VALUE : freeAt(uses.element());
    }

    long latestMillis() {
        return latestMillis;
    }

    void restate(Consumer<CoordinationEvent> facts) {
        uses.forEach(facts);
    }
}
