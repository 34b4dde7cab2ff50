package io.akkord.actors.guard;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/** A set whose elements expire after some time. One thread at a time. */
final class ExpiringSet<T> {

    private final Map<T, Long> sinceNanos = new LinkedHashMap<>();
    private final long keptNanos;

    ExpiringSet(Duration kept) {
        this.keptNanos = kept.toNanos();
    }

    boolean has(T element) {
        long now = System.nanoTime();
        for (Iterator<Long> oldest = sinceNanos.values().iterator();
                oldest.hasNext() && now - oldest.next() > keptNanos; ) {
            oldest.remove();
        }
        return sinceNanos.containsKey(element);
    }

    void add(T element) {
        sinceNanos.putIfAbsent(element, System.nanoTime());
    }
}
