package io.akkord.samples.bench.sharing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The times at which the tasks of one group began. The workers append them to a log, so they are also known for graphs
 * that have not finished.
 *
 * @param millis readings of the wall clock, which all processes of the machine share
 */
record Starts(List<Long> millis) {

    /** A period that includes its first millisecond and excludes {@code to}. */
    record Period(long from, long to) {}

    Starts {
        millis = List.copyOf(millis);
    }

    static void note(Path log) throws IOException {
        Files.writeString(log, System.currentTimeMillis() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Leaves out a last line that is still being written. */
    static Starts read(Path log) throws IOException {
        String text = Files.exists(log) ? Files.readString(log) : "";
        return new Starts(text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(Long::valueOf)
                .toList());
    }

    long countIn(Period period) {
        return millis.stream()
                .filter(start -> start >= period.from() && start < period.to())
                .count();
    }

    /** Returns the mean number of slots that tasks of the given length occupied during the period. */
    double busySlots(Period period, long runMillis) {
        double busy = millis.stream()
                .mapToLong(start -> Math.min(start + runMillis, period.to()) - Math.max(start, period.from()))
                .filter(overlap -> overlap > 0)
                .sum();
        return busy / (period.to() - period.from());
    }
}
