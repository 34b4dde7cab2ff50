package io.akkord.core.catalogue;

import io.akkord.core.time.Timers;
import java.util.Comparator;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Keeps one alarm of the wall clock set for the passivated graph that is due first. */
final class WakeAlarms {
    /** A graph that waits without a time limit reports a time beyond this one. */
    private static final long NEVER = Long.MAX_VALUE / 2;

    private record Entry(long millis, String graph) {}

    private final Timers timers;
    private final Consumer<String> wake;
    private final TreeSet<Entry> entries =
            new TreeSet<>(Comparator.comparingLong(Entry::millis).thenComparing(Entry::graph));
    private Timers.Timer alarm = Timers.Timer.NONE;
    private long alarmMillis = NEVER;

    WakeAlarms(Timers timers, Consumer<String> wake) {
        this.timers = timers;
        this.wake = wake;
    }

    void add(String graph, long millis) {
        if (millis < NEVER) {
            entries.add(new Entry(millis, graph));
            arm();
        }
    }

    void remove(String graph, long millis) {
        entries.remove(new Entry(millis, graph));
        arm();
    }

    private long firstMillis() {
        return entries.isEmpty() ? NEVER : entries.first().millis();
    }

    private void arm() {
        if (firstMillis() != alarmMillis) {
            alarm.cancel();
            alarmMillis = firstMillis();
            alarm = entries.isEmpty() ? Timers.Timer.NONE : timers.at(alarmMillis, this::ring);
        }
    }

    private void ring() {
        alarmMillis = NEVER;
        while (firstMillis() <= timers.wallMillis()) {
            wake.accept(Objects.requireNonNull(entries.pollFirst()).graph());
        }
        arm();
    }
}
