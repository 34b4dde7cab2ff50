package io.akkord.samples.chaos;

import io.akkord.samples.chaos.nemesis.Nemesis;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * When which faults come: drawn by a seed, so that the same seed, time and kinds give the same ones. Every kind comes once
 * before any comes again. Faults may overlap.
 *
 * @param blows in the order of their start
 */
record FaultSchedule(List<Blow> blows) {

    /**
     * One fault to come.
     *
     * @param atSeconds when it starts, since the beginning
     * @param seconds how long it lasts
     * @param seed chooses its target
     */
    record Blow(int atSeconds, Nemesis nemesis, int seconds, long seed) {}

    /** Before the first fault. */
    private static final int QUIET_SECONDS = 5;

    FaultSchedule {
        blows = List.copyOf(blows);
    }

    /**
     * Draws faults that start and end within a time.
     *
     * @param everySeconds how long after one the next starts, on average: half to one and a half of it
     */
    static FaultSchedule draw(long seed, int totalSeconds, int everySeconds, List<Nemesis> kinds) {
        return draw(seed, totalSeconds, Integer.MAX_VALUE, everySeconds, kinds);
    }

    /** Draws one fault of each kind, however long that takes. */
    static FaultSchedule eachOnce(long seed, int everySeconds, List<Nemesis> kinds) {
        return draw(seed, Integer.MAX_VALUE, kinds.size(), everySeconds, kinds);
    }

    private static FaultSchedule draw(long seed, int totalSeconds, int most, int everySeconds, List<Nemesis> kinds) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Blow> blows = new ArrayList<>();
        List<Nemesis> bag = new ArrayList<>();
        int at = QUIET_SECONDS;
        while (at < totalSeconds && blows.size() < most) {
            if (bag.isEmpty()) {
                bag.addAll(kinds);
            }
            Nemesis nemesis = bag.remove(random.nextInt(bag.size()));
            int seconds = random.nextInt(nemesis.shortestSeconds(), nemesis.longestSeconds() + 1);
            blows.add(new Blow(at, nemesis, Math.min(seconds, totalSeconds - at), random.nextLong()));
            at += everySeconds / 2 + random.nextInt(everySeconds + 1);
        }
        return new FaultSchedule(blows);
    }
}
