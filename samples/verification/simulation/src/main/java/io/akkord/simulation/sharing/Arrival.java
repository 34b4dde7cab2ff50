package io.akkord.simulation.sharing;

import io.akkord.simulation.engine.SimRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** A job and the time of its submission. */
public record Arrival(Duration at, Job job) {

    private static final double DEVIATION = 1.5;
    private static final double LONGEST = 20;

    /**
     * Returns Poisson arrivals of one-task jobs whose heavy-tailed run times have a mean of exactly one second.
     *
     * @param busySlots how many slots they keep busy on average
     */
    public static List<Arrival> heavyTailed(int count, double busySlots, long seed) {
        SimRandom dice = new SimRandom(seed);
        double[] sizes =
                IntStream.range(0, count).mapToDouble(any -> heavyTail(dice)).toArray();
        double scale = SimRandom.SECOND / Arrays.stream(sizes).average().orElse(1);
        return spread(
                Arrays.stream(sizes)
                        .mapToObj(size -> Job.single(Duration.ofNanos((long) (size * scale))))
                        .toList(),
                Duration.ofNanos((long) (count / busySlots * SimRandom.SECOND)),
                dice);
    }

    /** Draws a log-normal factor that is cut off at twenty times its mean. */
    static double heavyTail(SimRandom dice) {
        return Math.min(LONGEST, dice.logNormal(DEVIATION));
    }

    /** Lets each job arrive at a random time within a period, and returns the arrivals in order. */
    static List<Arrival> spread(List<Job> jobs, Duration period, SimRandom dice) {
        return jobs.stream()
                .map(job -> new Arrival(within(period, dice), job))
                .sorted(Comparator.comparing(Arrival::at))
                .toList();
    }

    static Duration within(Duration period, SimRandom dice) {
        return Duration.ofNanos(Math.floorMod(dice.bits(), period.toNanos() + 1));
    }
}
