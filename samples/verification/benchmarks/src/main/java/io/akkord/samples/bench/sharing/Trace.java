package io.akkord.samples.bench.sharing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** A series of jobs in the order of their arrival. Each job occupies one slot. */
record Trace(List<Job> jobs) {

    private static final double MEAN_MILLIS = 1_000;
    private static final double UTILIZATION = 0.8;
    private static final double SIGMA = 1.5;
    /** Without a limit, a single job could outlast the rest of the trace. */
    private static final double LONGEST_IN_MEANS = 20;

    record Job(long arrivalMillis, long runMillis) {}

    Trace {
        jobs = List.copyOf(jobs);
    }

    /**
     * Draws exponential gaps and log-normal run times. Both samples are scaled to their intended means, so that every
     * seed offers the same load.
     */
    static Trace random(int count, int slots, long seed) {
        Random random = new Random(seed);
        double[] runs = sample(count, MEAN_MILLIS, () -> logNormal(random));
        double[] arrivals = sample(count, MEAN_MILLIS / slots / UTILIZATION, () -> -Math.log(1 - random.nextDouble()));
        for (int job = 1; job < count; job++) {
            arrivals[job] += arrivals[job - 1];
        }
        return new Trace(IntStream.range(0, count)
                .mapToObj(job -> new Job(Math.round(arrivals[job]), Math.max(1, Math.round(runs[job]))))
                .toList());
    }

    private static double logNormal(Random random) {
        return Math.min(LONGEST_IN_MEANS, Math.exp(SIGMA * random.nextGaussian() - SIGMA * SIGMA / 2));
    }

    private static double[] sample(int count, double mean, DoubleSupplier distribution) {
        double[] values = DoubleStream.generate(distribution).limit(count).toArray();
        double factor = mean * count / Arrays.stream(values).sum();
        return Arrays.stream(values).map(value -> value * factor).toArray();
    }

    /**
     * Returns the mean time from arrival to result in one first-come queue without overhead, in which each job takes
     * the slot that becomes free first.
     */
    double idealResponseSeconds(int slots) {
        PriorityQueue<Long> freeAt = new PriorityQueue<>(Collections.nCopies(slots, 0L));
        long total = 0;
        for (Job job : jobs) {
            long end = Math.max(freeAt.remove(), job.arrivalMillis()) + job.runMillis();
            freeAt.add(end);
            total += end - job.arrivalMillis();
        }
        return total / 1e3 / jobs.size();
    }

    /** Writes one line for each job, with its arrival and its run time in milliseconds. */
    Path write(Path file) throws IOException {
        return Files.write(
                file,
                jobs.stream()
                        .map(job -> job.arrivalMillis() + "," + job.runMillis())
                        .toList());
    }
}
