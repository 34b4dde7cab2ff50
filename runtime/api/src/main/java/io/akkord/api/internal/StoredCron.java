package io.akkord.api.internal;

import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a cron expression in journals. Without further words, it has the meaning of a crontab and runs once in an hour that the
 * clocks repeat. Reading makes that explicit wherever today's expressions mean something else or are refused.
 */
public final class StoredCron {

    private static final String TWICE = " twice";
    private static final Instant RECENTLY = Instant.parse("2026-01-01T00:00:00Z");

    private StoredCron() {}

    public static String write(String cron, ZoneId zone) {
        return read(cron, zone).equals(cron) ? cron : cron + TWICE;
    }

    public static String read(String stored, ZoneId zone) {
        if (stored.endsWith(TWICE)) {
            return stored.substring(0, stored.length() - TWICE.length());
        }
        List<String> fields = new ArrayList<>(List.of(stored.strip().split("\\s+")));
        if (fields.size() < 5 || fields.getLast().equalsIgnoreCase(CronFields.ONCE)) {
            return stored;
        }
        String weekday = fields.removeLast();
        String explicit = explicitWeekday(fields.get(fields.size() - 2), weekday, fields.size() == 5);
        String cron = explicit.equals(weekday) ? stored : String.join(" ", fields) + " " + explicit;
        return meetsRepeatedHour(fields.get(fields.size() - 4), fields.get(fields.size() - 3), zone.getRules())
                ? cron + " " + CronFields.ONCE
                : cron;
    }

    private static String explicitWeekday(String day, String weekday, boolean hasSeconds) {
        String items = Stream.of(weekday.split(",", -1))
                .map(item -> hasSeconds && CronFields.countsFromAnotherDayInSpring(item) ? fromSunday(item) : item)
                .collect(Collectors.joining(","));
        if (weekday.matches("[&|].*") || !CronFields.joinsDaysInTwoWays(day, weekday, hasSeconds)) {
            return items;
        }
        return (CronFields.beginsWithStar(day) || CronFields.beginsWithStar(weekday) ? "&" : "|") + items;
    }

    private static String fromSunday(String item) {
        String upper = item.toUpperCase(Locale.ROOT);
        if (!upper.contains("-")) {
            return "0-7" + upper.substring(upper.indexOf('/'));
        }
        return upper.matches("SUN-0?7.*") ? "0" + upper.substring(upper.indexOf('-')) : "SUN";
    }

    private static boolean meetsRepeatedHour(String minute, String hour, ZoneRules rules) {
        CronFields times = CronFields.of(minute + " " + hour + " * * *");
        return times.isPeriodic()
                && !times.hasEveryHour()
                && Stream.iterate(
                                rules.nextTransition(RECENTLY),
                                Objects::nonNull,
                                change -> rules.nextTransition(change.getInstant()))
                        .limit(4)
                        .filter(ZoneOffsetTransition::isOverlap)
                        .anyMatch(
                                change -> times.first(change.getDateTimeAfter()).isBefore(change.getDateTimeBefore()));
    }
}
