package io.akkord.execution.loop;

import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Actions in the order of their times, and for equal times in the order of their arrival. */
final class TimerQueue {
    record Entry(long due, long number, LoopProcess process, Runnable action) implements Comparable<Entry> {
        @Override
        public int compareTo(Entry other) {
            return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
        }
    }

    private final TreeSet<Entry> entries = new TreeSet<>();
    private long added;

    Entry add(long due, LoopProcess process, Runnable action) {
        Entry entry = new Entry(due, added++, process, action);
        entries.add(entry);
        return entry;
    }

    void remove(Entry entry) {
        entries.remove(entry);
    }

    void removeStopped() {
        entries.removeIf(entry -> !entry.process().isAlive());
    }

    /** Returns {@link Long#MAX_VALUE} if there is no action. */
    long nextDue() {
        while (!entries.isEmpty() && !entries.first().process().isAlive()) {
            entries.pollFirst();
        }
        return entries.isEmpty() ? Long.MAX_VALUE : entries.first().due();
    }

    void runNext() {
        Entry next = Objects.requireNonNull(entries.pollFirst());
        next.process().run(next.action());
    }

    boolean hasAny(Predicate<LoopProcess> owners) {
        return entries.stream().map(Entry::process).anyMatch(owners.and(LoopProcess::isAlive));
    }
}
