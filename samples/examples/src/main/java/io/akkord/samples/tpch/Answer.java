package io.akkord.samples.tpch;

import io.akkord.samples.support.PlainDuckDb;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/** The rows of one query, and what they took. */
record Answer(List<List<@Nullable Object>> rows, double seconds, double cpuSeconds) {
    private static final double NANOS_A_SECOND = 1e9;

    /** @param cpu reads the processor time of all that works on it, in seconds */
    static Answer measure(DoubleSupplier cpu, Callable<List<List<@Nullable Object>>> query) throws Exception {
        double before = cpu.getAsDouble();
        long start = System.nanoTime();
        List<List<@Nullable Object>> rows = query.call();
        return new Answer(rows, (System.nanoTime() - start) / NANOS_A_SECOND, cpu.getAsDouble() - before);
    }

    static double cpuOf(List<Answer> all) {
        return all.stream().mapToDouble(Answer::cpuSeconds).sum();
    }

    boolean agreesWith(Answer expected) {
        return PlainDuckDb.agree(expected.rows, rows);
    }
}
