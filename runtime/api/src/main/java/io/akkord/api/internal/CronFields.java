package io.akkord.api.internal;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cron expression as the values that each field allows, a bit each. It knows no zones. */
public final class CronFields {

    /** The last word of an expression whose times run only once when the clocks repeat them. */
    static final String ONCE = "once";

    /** From one 29 February on a certain weekday to the next. */
    private static final int MOST_YEARS = 40;

    private static final Map<String, String> SHORT = Map.of(
            "@hourly",
            "0 * * * *",
            "@daily",
            "0 0 * * *",
            "@midnight",
            "0 0 * * *",
            "@annually",
            "0 0 1 1 *",
            "@weekly",
            "0 0 * * 0",
            "@monthly",
            "0 0 1 * *",
            "@yearly",
            "0 0 1 1 *");

    private static final Pattern ITEM = Pattern.compile("(?:[*?]|(\\w+)(?:-(\\w+))?)(?:/([1-9]\\d?))?");

    /** {@code L}, {@code L-3} or {@code 15W}; the first two may also end with {@code W}. */
    private static final Pattern RELATIVE_DAY = Pattern.compile("(?i)(?:L(?:-(\\d{1,2}))?|(\\d{1,2})(?=W))(W)?");

    /** {@code MON#1} or {@code FRIL}. */
    private static final Pattern RELATIVE_WEEKDAY = Pattern.compile("(?i)(\\d|[A-Z]{3})(?:#([1-5])|L)");

    private enum Field {
        SECOND(0, 59, ""),
        MINUTE(0, 59, ""),
        HOUR(0, 23, ""),
        DAY(1, 31, ""),
        MONTH(1, 12, "JAN FEB MAR APR MAY JUN JUL AUG SEP OCT NOV DEC"),
        WEEKDAY(0, 7, "SUN MON TUE WED THU FRI SAT");

        final int least;
        final int most;
        final List<String> names;

        Field(int least, int most, String names) {
            this.least = least;
            this.most = most;
            this.names = List.of(names.split(" "));
        }
    }

    private final String text;
    private final long[] allowed = new long[Field.values().length];

    /** The items that depend on the month, which no bit can stand for. */
    private final List<Predicate<LocalDate>> relativeDays = new ArrayList<>();

    private final List<Predicate<LocalDate>> relativeWeekdays = new ArrayList<>();

    private final boolean eitherDay;
    private final boolean isPeriodic;

    /** A supervisor asks its schedule for the next time in every decision, so the last expression is kept. */
    private static volatile @Nullable CronFields last;

    public static CronFields of(String text) {
        CronFields known = last;
        if (known == null || !known.text.equals(text)) {
            known = new CronFields(text);
            last = known;
        }
        return known;
    }

    private CronFields(String text) {
        this.text = text;
        List<String> fields =
                new ArrayList<>(List.of(SHORT.getOrDefault(text.strip().toLowerCase(Locale.ROOT), text.strip())
                        .split("\\s+")));
        boolean isOnce = fields.size() > 1 && fields.getLast().equalsIgnoreCase(ONCE);
        if (isOnce) {
            fields.removeLast();
        }
        boolean hasSeconds = fields.size() == 6;
        if (fields.size() == 5) {
            fields.addFirst("0");
        }
        if (text.strip().startsWith("@") && fields.size() == 1) {
            throw refusal("use five fields, or one of " + String.join(", ", new TreeSet<>(SHORT.keySet())));
        }
        if (fields.size() != 6) {
            throw refusal("use five fields (minute hour day month weekday), or six with a leading field for seconds");
        }
        String day = fields.get(Field.DAY.ordinal());
        String joined = fields.getLast();
        String weekday = joined.replaceFirst("^[&|]", "");
        fields.set(Field.WEEKDAY.ordinal(), weekday);
        for (Field field : Field.values()) {
            // Each relative item is tried on each day of a search, so a repeated one is kept only once.
            for (String item :
                    new LinkedHashSet<>(List.of(fields.get(field.ordinal()).split(",", -1)))) {
                allow(field, item);
            }
        }
        if (hasSeconds) {
            Stream.of(weekday.split(","))
                    .filter(CronFields::countsFromAnotherDayInSpring)
                    .findFirst()
                    .ifPresent(item -> {
                        throw refusal("its weekday \"" + item
                                + "\" means other days in Spring than in a crontab; list the days, as in"
                                + " MON,WED,FRI,SUN or SUN,TUE,THU,SAT");
                    });
        }
        if (joined.equals(weekday) && joinsDaysInTwoWays(day, weekday, hasSeconds)) {
            throw refusal("schedulers differ on whether a date must match both its day and its weekday; write &"
                    + weekday + " for both, as in Spring, or |" + weekday + " for either, as in a crontab");
        }
        this.eitherDay = joined.startsWith("|") || (joined.equals(weekday) && !isAny(day) && !isAny(weekday));
        this.isPeriodic = !isOnce && isPeriodic(fields.get(Field.MINUTE.ordinal()), fields.get(Field.HOUR.ordinal()));
    }

    private static boolean isAny(String field) {
        return field.equals("*") || field.equals("?");
    }

    /** Five fields are a crontab's, but its implementations disagree about a field that only begins with a star. */
    static boolean joinsDaysInTwoWays(String day, String weekday, boolean hasSeconds) {
        return !isAny(day) && !isAny(weekday) && (hasSeconds || beginsWithStar(day) || beginsWithStar(weekday));
    }

    static boolean beginsWithStar(String field) {
        return field.startsWith("*") || field.startsWith("?");
    }

    /** Spring's week begins with Monday and has Sunday as 7, except where a range begins with it. */
    static boolean countsFromAnotherDayInSpring(String item) {
        return item.matches("(?i)[*?]/[2-8]|SUN/[1-6]|(SUN|0?7)-(SUN|0?7)(/[1-6])?|0?0-SUN(/[1-6])?");
    }

    static boolean isPeriodic(String minute, String hour) {
        return !(minute + "," + hour).matches("[\\d,]+");
    }

    /** Whether it names a period, and not single times of the day, so that it goes on in an hour that the clocks repeat. */
    public boolean isPeriodic() {
        return isPeriodic;
    }

    private void allow(Field field, String item) {
        Matcher day = RELATIVE_DAY.matcher(item);
        Matcher weekday = RELATIVE_WEEKDAY.matcher(item);
        if (field == Field.DAY && day.matches()) {
            relativeDays.add(relativeDay(day));
        } else if (field == Field.WEEKDAY && weekday.matches()) {
            relativeWeekdays.add(relativeWeekday(weekday));
        } else {
            allowRange(field, item);
        }
    }

    private Predicate<LocalDate> relativeDay(Matcher item) {
        int fixed = item.group(2) == null ? 0 : number(Field.DAY, item.group(2));
        int beforeLast = item.group(1) == null ? 0 : Integer.parseInt(item.group(1));
        if (beforeLast >= Field.DAY.most) {
            throw unfit(Field.DAY, item.group());
        }
        boolean onWorkday = item.group(3) != null;
        return date -> {
            int day = fixed > 0 ? fixed : date.lengthOfMonth() - beforeLast;
            return day >= 1
                    && day <= date.lengthOfMonth()
                    && date.getDayOfMonth() == (onWorkday ? nearestWorkday(date.withDayOfMonth(day)) : day);
        };
    }

    /** The nearest day from Monday to Friday that is in the same month. */
    private static int nearestWorkday(LocalDate date) {
        int day = date.getDayOfMonth();
        return switch (date.getDayOfWeek()) {
            case SATURDAY -> day == 1 ? day + 2 : day - 1;
            case SUNDAY -> day == date.lengthOfMonth() ? day - 2 : day + 1;
            default -> day;
        };
    }

    private Predicate<LocalDate> relativeWeekday(Matcher item) {
        int weekday = number(Field.WEEKDAY, item.group(1)) % 7;
        int week = item.group(2) == null ? 0 : Integer.parseInt(item.group(2));
        return date -> date.getDayOfWeek().getValue() % 7 == weekday
                && (week == 0
                        ? date.getDayOfMonth() + 7 > date.lengthOfMonth()
                        : (date.getDayOfMonth() + 6) / 7 == week);
    }

    private void allowRange(Field field, String item) {
        Matcher parts = ITEM.matcher(item);
        if (!parts.matches()) {
            throw unfit(field, item);
        }
        boolean isOne = parts.group(1) != null && parts.group(3) == null;
        int from = parts.group(1) == null ? field.least : number(field, parts.group(1));
        int to = parts.group(2) != null ? number(field, parts.group(2)) : isOne ? from : field.most;
        if (field == Field.WEEKDAY && to == 0 && from > 0) {
            to = 7;
        }
        int step = parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3));
        if (from > to || step > field.most + 1) {
            throw unfit(field, item);
        }
        for (int value = from; value <= to; value += step) {
            allowed[field.ordinal()] |= 1L << (field == Field.WEEKDAY ? value % 7 : value);
        }
    }

    private int number(Field field, String word) {
        int value = word.matches("\\d{1,2}")
                ? Integer.parseInt(word)
                : field.least + field.names.indexOf(word.toUpperCase(Locale.ROOT));
        if (value < field.least || value > field.most) {
            throw unfit(field, word);
        }
        return value;
    }

    private IllegalArgumentException unfit(Field field, String item) {
        String relative = switch (field) {
            case DAY -> ", L, L-3, LW, 15W";
            case WEEKDAY -> ", MON#1, FRIL";
            default -> "";
        };
        return refusal("its " + field.name().toLowerCase(Locale.ROOT) + " has \"" + item + "\"; specify " + field.least
                + " to " + field.most + " as *, 5, 1-5, */2" + relative + " or a list of these");
    }

    private IllegalArgumentException refusal(String advice) {
        return new IllegalArgumentException("the schedule is \"" + text + "\": " + advice);
    }

    public boolean hasEveryHour() {
        return Long.bitCount(allowed[Field.HOUR.ordinal()]) == 24;
    }

    /** The first time that fits, from this one on. */
    public LocalDateTime first(LocalDateTime from) {
        LocalDateTime at = from;
        while (at.getYear() <= from.getYear() + MOST_YEARS) {
            if (!fits(at.toLocalDate())) {
                at = at.truncatedTo(ChronoUnit.DAYS).plusDays(1);
            } else if (!has(Field.HOUR, at.getHour())) {
                at = at.truncatedTo(ChronoUnit.HOURS).plusHours(1);
            } else if (!has(Field.MINUTE, at.getMinute())) {
                at = at.truncatedTo(ChronoUnit.MINUTES).plusMinutes(1);
            } else if (!has(Field.SECOND, at.getSecond())) {
                at = at.plusSeconds(1);
            } else {
                return at;
            }
        }
        throw refusal("there is no such day; use a day that exists in the month");
    }

    private boolean fits(LocalDate date) {
        boolean day = has(Field.DAY, date.getDayOfMonth()) || fitsAny(relativeDays, date);
        boolean weekday = has(Field.WEEKDAY, date.getDayOfWeek().getValue() % 7) || fitsAny(relativeWeekdays, date);
        return has(Field.MONTH, date.getMonthValue()) && (eitherDay ? day || weekday : day && weekday);
    }

    private static boolean fitsAny(List<Predicate<LocalDate>> items, LocalDate date) {
        return !items.isEmpty() && items.stream().anyMatch(item -> item.test(date));
    }

    private boolean has(Field field, int value) {
        return (allowed[field.ordinal()] >>> value & 1) != 0;
    }
}
