package io.akkord.api;

import io.akkord.api.internal.CronFields;
import java.time.Duration;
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
import java.util.Objects;
import java.util.Optional;

/**
 * Defines the times of a {@linkplain Session#schedule(String, Schedule, Task) recurring graph} by a cron expression and
 * a time zone, and what happens to runs that overlap or were missed.
 *
 * <pre>{@code
 * Schedule nightly = Schedule.every("0 3 * * MON-FRI").in(ZoneId.of("Europe/Berlin"));
 * akkord.schedule("report", nightly, due -> due.map(time -> "report for " + time));
 * }</pre>
 *
 * <p>The expression has the five crontab fields (minute, hour, day, month and weekday), optionally preceded by a field
 * for the second. The macros {@code @hourly}, {@code @daily}, {@code @midnight}, {@code @weekly}, {@code @monthly},
 * {@code @yearly} and {@code @annually} are also accepted.
 *
 * <p>As in Spring, the day can be {@code L} (the last day), {@code L-3}, {@code LW} or {@code 15W} (the nearest Monday
 * to Friday in the month). The weekday can be {@code MON#1} (the first Monday) or {@code FRIL} (the last Friday).
 *
 * <p>If both a day and a weekday are specified, write {@code &SAT} if a date must match both, as in Spring, or
 * {@code |SAT} if one is enough. Five fields mean the latter by default, as in a crontab. An expression that Spring
 * and a crontab read differently is rejected.
 *
 * <p>When daylight saving time changes, a skipped time is due at the transition. A repeated time is due once if the
 * minute and the hour are plain numbers, or if the expression ends with the word {@code once}, and otherwise twice. An
 * expression that matches every hour always follows the hours that actually elapse.
 *
 * <p>By default, runs may overlap, and only the latest of several missed runs starts. Every run that is dropped is
 * logged, and counted in the status of the schedule. Instances are immutable.
 *
 * @param cron the cron expression
 * @param zone the time zone in which the expression is evaluated
 * @param overlap the policy for {@linkplain #withOverlap overlapping runs}, or empty for {@link Overlap#ALLOW}
 * @param catchUp the window for {@linkplain #withCatchUp missed runs}, or empty if only the latest one starts
 */
public record Schedule(String cron, ZoneId zone, Optional<Overlap> overlap, Optional<Duration> catchUp) {
    /** Counts, in the status of a schedule, the runs that it has dropped. It is not set while there are none. */
    public static final Attributes.Key<Long> DROPPED_RUNS = new Attributes.Key<>("dropped-runs", Long::valueOf);

    /** Specifies what happens to a run that becomes due before the previous run has ended. */
    public enum Overlap {
        /** Starts the run at once. This is the default. */
        ALLOW,
        /** Drops the run. */
        SKIP,
        /** Starts the run when the previous one has ended. A newer run takes the place of one that is still waiting. */
        BUFFER_ONE,
        /** Starts all runs in order, each when the one before has ended. At most 1,000 runs wait. */
        BUFFER_ALL,
        /** Cancels the previous run, and then acts like {@link #BUFFER_ONE} while that run cleans up. */
        CANCEL_PREVIOUS
    }

    private static final Duration SHORTEST_CATCH_UP = Duration.ofSeconds(10);
    private static final Duration LONGEST_CATCH_UP = Duration.ofDays(36_500);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /**
     * Creates a schedule.
     *
     * @throws IllegalArgumentException if the cron expression is invalid or never matches, or if the catch-up window is
     *     out of range
     */
    public Schedule {
        CronFields.of(cron).first(LocalDate.EPOCH.atStartOfDay());
        overlap = Objects.requireNonNullElse(overlap, Optional.<Overlap>empty()).filter(each -> each != Overlap.ALLOW);
        catchUp = Objects.requireNonNullElse(catchUp, Optional.empty());
        catchUp.ifPresent(Schedule::requireWindow);
    }

    /**
     * Creates a schedule with the default policies.
     *
     * @throws IllegalArgumentException if the cron expression is invalid or never matches
     */
    public Schedule(String cron, ZoneId zone) {
        this(cron, zone, Optional.empty(), Optional.empty());
    }

    private static void requireWindow(Duration window) {
        if (window.compareTo(SHORTEST_CATCH_UP) < 0 || window.compareTo(LONGEST_CATCH_UP) > 0) {
            throw new IllegalArgumentException(
                    "the catch-up window is " + window + "; use one between 10 seconds and 36,500 days");
        }
    }

    /**
     * Creates a schedule that evaluates the cron expression in UTC.
     *
     * <pre>{@code
     * Schedule weekdayMornings = Schedule.every("30 6 * * MON-FRI");
     * Schedule endOfMonth = Schedule.every("0 0 L * *");
     * }</pre>
     *
     * @param cron five fields (minute, hour, day, month and weekday), six fields that start with the second, or a macro
     * @throws IllegalArgumentException if the expression is invalid, has two meanings or never matches
     * @see #in
     */
    public static Schedule every(String cron) {
        return new Schedule(cron, ZoneOffset.UTC);
    }

    /**
     * Returns a copy that evaluates the cron expression in the given time zone.
     *
     * @param other the time zone; a region such as {@code Europe/Berlin} follows daylight saving time, whereas a fixed
     *     offset does not
     */
    public Schedule in(ZoneId other) {
        return new Schedule(cron, other, overlap, catchUp);
    }

    /**
     * Returns a copy with a policy for runs that become due before the previous run has ended. A run has ended when it
     * has completed, failed or been cancelled. As long as that cannot be found out, the next run waits.
     *
     * <p>The policy never skips or cancels the runs of a catch-up, a {@linkplain GraphHandle#backfill backfill} or a
     * {@linkplain GraphHandle#trigger trigger}. These start one after another, unless the policy is
     * {@link Overlap#ALLOW}.
     *
     * <pre>{@code
     * Schedule sync = Schedule.every("@hourly").withOverlap(Schedule.Overlap.SKIP);
     * }</pre>
     */
    public Schedule withOverlap(Overlap policy) {
        return new Schedule(cron, zone, Optional.of(policy), catchUp);
    }

    /**
     * Returns a copy that makes up for the runs that were missed while no coordinator was up or the schedule was paused.
     * They start oldest first. A run that is older than the window is dropped, even if it is the latest one. At most
     * 1,000 runs can wait, so the oldest ones are dropped if there are more.
     *
     * <pre>{@code
     * Schedule settlement = Schedule.every("@daily").withCatchUp(Duration.ofDays(7));
     * }</pre>
     *
     * @param window how old a missed run may be when the schedule continues, from 10 seconds to 36,500 days
     * @throws IllegalArgumentException if the window is out of that range
     */
    public Schedule withCatchUp(Duration window) {
        return new Schedule(cron, zone, overlap, Optional.of(window));
    }

    /**
     * Returns the graph id of the scheduled run that is due at the given time, such as
     * {@code nightly.20270301T030000Z}.
     *
     * <p>This method does not check that the run exists. Pass the id to {@link Session#attach(GraphId)} to read the
     * run's status or result.
     *
     * <pre>{@code
     * GraphId latest = Schedule.runOf("nightly", Schedule.every("0 3 * * *").last(akkord.now()));
     * }</pre>
     *
     * @param name the name of the schedule
     * @param due the scheduled time, as returned by {@link #next} or {@link #last}; fractions of a second are ignored
     */
    public static GraphId runOf(String name, Instant due) {
        return new GraphId(GraphId.of(name) + "." + STAMP.format(due));
    }

    /**
     * Returns the first scheduled time that is strictly after the given instant.
     *
     * @param after the exclusive lower bound; pass the previous result to enumerate the scheduled times
     */
    public Instant next(Instant after) {
        CronFields fields = CronFields.of(cron);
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
        if (change != null
                && (change.isGap()
                        ? from.equals(change.getInstant())
                        : !fields.isPeriodic() && local.isBefore(change.getDateTimeBefore()))) {
            local = change.getDateTimeBefore();
        }
        Instant found = fields.first(local).toInstant(offset);
        return found.isBefore(from) ? from : found;
    }

    /** Returns the latest scheduled time at or before the given instant. */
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
