package io.akkord.samples.clicks;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.SplittableRandom;

/** Makes clicks at an even rate of their own time, somewhat out of order; always the same ones. For one thread. */
public final class ClickMaker {

    /** No click is further behind one that was made before it. */
    public static final Duration DISORDER = Duration.ofMillis(300);

    public static final Duration WINDOW = Duration.ofSeconds(1);

    private static final int MOST_CENTS = 1_000;

    private final SplittableRandom random = new SplittableRandom(1);
    private final Instant begin;
    private final int perSecond;
    private final int users;
    private long count;

    public ClickMaker(Instant begin, int perSecond, int users) {
        this.begin = begin.truncatedTo(ChronoUnit.MILLIS);
        this.perSecond = perSecond;
        this.users = users;
    }

    public Click next() {
        long millis = count++ * 1_000 / perSecond - random.nextLong(DISORDER.toMillis());
        return new Click("user-" + random.nextInt(users), begin.plusMillis(millis), random.nextInt(MOST_CENTS));
    }

    public long count() {
        return count;
    }

    /** Whether the clock has come to the next one. */
    public boolean isDue() {
        return count * 1_000 / perSecond <= System.currentTimeMillis() - begin.toEpochMilli();
    }
}
