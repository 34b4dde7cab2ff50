package io.akkord.api;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Locale;

/**
 * The times at which something {@linkplain Session#schedule(String, Schedule, Task) runs again and again}. When clocks change, a
 * time that is skipped is due at the change, and one that comes twice is due once; what names every hour follows the real hours.
 *
 * @param cron minute, hour, day, month and weekday as in a crontab, perhaps with the second before them; or {@code @hourly}, {@code
 *     @daily}, {@code @midnight}, {@code @weekly}, {@code @monthly}, {@code @yearly}, {@code @annually}. As in Spring, the day may be
 *     {@code L} (the last), {@code L-3}, {@code 15W} (the nearest day from Monday to Friday in that month) or {@code LW}, and the weekday
 *     {@code MON#1} (the first Monday) or {@code FRIL} (the last Friday). If both a day and a weekday are given, either is enough
 */
public record Schedule(String cron, ZoneId zone) {

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** @throws IllegalArgumentException if that is no cron expression, or one that is never due */
    public Schedule {
        new CronFields(cron).first(LocalDate.EPOCH.atStartOfDay());
    }

    /** In UTC: {@code every("0 3 * * MON-FRI")}. */
    public static Schedule every(String cron) {
        return new Schedule(cron, ZoneOffset.UTC);
    }

    /** The same by the clocks of a zone. */
    public Schedule in(ZoneId other) {
        return new Schedule(cron, other);
    }

    /** The graph of the run of a schedule that is due at a time: {@code nightly.20270301T030000Z}. */
    public static GraphId runOf(String name, Instant due) {
        return new GraphId(GraphId.of(name) + "." + STAMP.format(due));
    }

    /** The first time behind this one. */
    public Instant next(Instant after) {
        CronFields fields = new CronFields(cron);
        ZoneRules rules = zone.getRules();
        Instant from = after.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        while (true) {
            Instant found = firstByOffsetAt(from, fields, rules);
            ZoneOffsetTransition change = rules.nextTransition(from);
            if (change == null || found.isBefore(change.getInstant())) {
                return found;
            }
            from = change.getInstant();
        }
    }

    /** As if clocks never changed again. */
    private static Instant firstByOffsetAt(Instant from, CronFields fields, ZoneRules rules) {
        ZoneOffset offset = rules.getOffset(from);
        LocalDateTime local = LocalDateTime.ofInstant(from, offset);
        ZoneOffsetTransition change = fields.hasEveryHour() ? null : rules.previousTransition(from.plusSeconds(1));
        if (change != null && (from.equals(change.getInstant()) || local.isBefore(change.getDateTimeBefore()))) {
            local = change.getDateTimeBefore();
        }
        Instant found = fields.first(local).toInstant(offset);
        return found.isBefore(from) ? from : found;
    }

    /** The last time that is not behind this one. */
    public Instant last(Instant until) {
        long seconds = 1;
        while (next(until.minusSeconds(seconds)).isAfter(until)) {
            seconds *= 2;
        }
        Instant from = until.minusSeconds(seconds);
        for (long step = seconds / 2; step > 0; step /= 2) {
            if (!next(from.plusSeconds(step)).isAfter(until)) {
                from = from.plusSeconds(step);
            }
        }
        return next(from);
    }
}
