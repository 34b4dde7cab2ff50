package io.akkord.core.await;

import io.akkord.api.Schedule;
import java.time.Instant;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.stream.LongStream;

/** Calculates with the times of a schedule in milliseconds. All ranges include both of their ends. */
public record ScheduleTimes(Schedule cron) {
    private static final long HOUR_MILLIS = 3_600_000;

    public long after(long millis) {
        return cron.next(Instant.ofEpochMilli(millis)).toEpochMilli();
    }

    public long before(long millis) {
        return cron.last(Instant.ofEpochMilli(millis - 1)).toEpochMilli();
    }

    /** Returns the times in a range lazily, oldest first. */
    public LongStream between(long fromMillis, long toMillis) {
        return LongStream.iterate(after(fromMillis - 1), time -> time <= toMillis, this::after);
    }

    /** Returns at most so many of the latest times in a range, oldest first. */
    public long[] latest(long fromMillis, long toMillis, int most) {
        return LongStream.iterate(before(toMillis + 1), time -> time >= fromMillis, this::before)
                .limit(most)
                .sorted()
                .toArray();
    }

    /**
     * Counts the times in a range. A local hour has either no time or the same number as every other hour, unless the clocks change in
     * it. So the cost is one step for each hour that has a time, and a year of seconds takes about 20,000 steps.
     */
    public long count(long fromMillis, long toMillis) {
        ZoneRules rules = cron.zone().getRules();
        long count = 0;
        long ofWholeHour = 0;
        for (long time = after(fromMillis - 1); time <= toMillis; ) {
            long offset = rules.getOffset(Instant.ofEpochMilli(time)).getTotalSeconds() * 1000L;
            long start = time - Math.floorMod(time + offset, HOUR_MILLIS);
            long end = start + HOUR_MILLIS - 1;
            boolean isWhole = start >= fromMillis && end <= toMillis && !changesClocks(rules, start);
            long ofHour = isWhole && ofWholeHour > 0
                    ? ofWholeHour
                    : between(time, Math.min(end, toMillis)).count();
            ofWholeHour = isWhole ? ofHour : ofWholeHour;
            count += ofHour;
            time = after(end);
        }
        return count;
    }

    /** A change just before the hour counts too, because it may repeat a part of the hour. */
    private static boolean changesClocks(ZoneRules rules, long hourMillis) {
        ZoneOffsetTransition change = rules.nextTransition(Instant.ofEpochMilli(hourMillis - HOUR_MILLIS));
        return change != null && change.getInstant().toEpochMilli() <= hourMillis + HOUR_MILLIS;
    }
}
