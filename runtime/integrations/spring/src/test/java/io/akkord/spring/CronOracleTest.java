package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Schedule;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.support.CronExpression;

/** Schedules are due when Spring says that their expressions are, or are refused. {@code -Dprograms} sets their number. */
class CronOracleTest {
    private static final List<String> WEEKDAYS = List.of("0", "1", "5", "7", "MON", "wed", "FRI", "SAT", "SUN");
    private static final int PROGRAMS = Integer.getInteger("programs", 1_000);

    private final long seed = Long.getLong("seed", 33);
    private final Random random = new Random(seed);

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** For the first day of a month and one that can be its last, Spring's {@code W} is wrong, as a test below shows. */
    private String day() {
        return oneOf(List.of(
                "L",
                "LW",
                "L-" + random.nextInt(1, 28),
                random.nextInt(2, 28) + "W",
                "" + random.nextInt(1, 29),
                "1-7",
                "*/3"));
    }

    private String weekday() {
        return oneOf(WEEKDAYS) + oneOf(List.of("L", "#" + random.nextInt(1, 5), ""));
    }

    private String list(Supplier<String> item) {
        return Stream.generate(item).limit(random.nextInt(1, 3)).collect(Collectors.joining(","));
    }

    private String expression(String day, String weekday) {
        return String.join(
                " ",
                oneOf(List.of("0", "30")),
                oneOf(List.of("0", "*/20", "59")),
                oneOf(List.of("0", "9-11", "23")),
                day,
                oneOf(List.of("*", "*", "FEB", "JUL,DEC", "*/3")),
                weekday);
    }

    private Instant anyTime() {
        return Instant.ofEpochSecond(random.nextLong(1_500_000_000L, 2_500_000_000L));
    }

    private void assertSameTimes(String cron, Schedule schedule, Instant from) {
        CronExpression oracle = CronExpression.parse(cron);
        Instant time = from;
        for (int run = 0; run < 10; run++) {
            Instant due = schedule.next(time);
            assertThat(due)
                    .as("%s in %s after %s, with seed %d", cron, schedule.zone(), time, seed)
                    .isEqualTo(oracle.next(time.atZone(schedule.zone())).toInstant());
            time = due;
        }
    }

    @Test
    void randomExpressionsAreDueAtTheSameTimes() {
        for (int i = 0; i < PROGRAMS; i++) {
            String cron = random.nextInt(20) == 0
                    ? oneOf(List.of(
                            "@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly", "@Daily"))
                    : random.nextBoolean() ? expression(list(this::day), "*") : expression("?", list(this::weekday));
            assertSameTimes(cron, Schedule.every(cron), anyTime());
        }
    }

    @Test
    void aDayWithAWeekdayIsRefusedUnlessASignAsksForBoth() {
        for (int i = 0; i < PROGRAMS / 5; i++) {
            String weekday = oneOf(WEEKDAYS) + oneOf(List.of("", ",3", ",2-4"));
            String cron = expression(oneOf(List.of("1-7", "*/3", "8-14,20", "1-31")), weekday);
            String both = cron.substring(0, cron.length() - weekday.length()) + "&" + weekday;

            assertThatThrownBy(() -> Schedule.every(cron)).hasMessageContainingAll("&" + weekday, "|" + weekday);
            assertSameTimes(cron, Schedule.every(both), anyTime());
        }
    }

    @Test
    void everyRangeAndStepOfWeekdaysHasTheSameDaysOrIsRefused() {
        List<String> ranges = new ArrayList<>(List.of("*"));
        for (String from : WEEKDAYS) {
            ranges.add(from);
            WEEKDAYS.forEach(to -> ranges.add(from + "-" + to));
        }
        int compared = 0;
        for (String range : ranges) {
            for (String step : List.of("", "/1", "/2", "/3", "/4", "/5", "/6", "/7", "/8")) {
                String cron = "0 0 9 * * " + range + step;
                if (CronExpression.isValidExpression(cron) && isAccepted(cron)) {
                    assertSameTimes(cron, Schedule.every(cron), anyTime());
                    compared++;
                }
            }
        }
        assertThat(compared).isGreaterThan(400);
    }

    private static boolean isAccepted(String cron) {
        try {
            return Schedule.every(cron).cron().equals(cron);
        } catch (IllegalArgumentException refused) {
            return false;
        }
    }

    @Test
    void periodsHaveTheSameTimesWhenTheClocksGoBack() {
        for (int i = 0; i < PROGRAMS / 5; i++) {
            ZoneId zone = ZoneId.of(oneOf(List.of("Europe/Berlin", "America/New_York", "Australia/Sydney")));
            ZoneOffsetTransition change = zone.getRules().nextTransition(anyTime());
            change = change.isOverlap() ? change : zone.getRules().nextTransition(change.getInstant());
            String cron = "0 " + oneOf(List.of("*/15 0-5", "30 1-3", "*/20 1,2", "0 */2", "5 *")) + " * * *";

            assertSameTimes(
                    cron, Schedule.every(cron).in(zone), change.getInstant().minusSeconds(random.nextInt(7_200)));
        }
    }

    /** A job for one time of the day must run once on each day, as it does in cron. */
    @Test
    void springRunsADailyJobTwiceOrNotAtAllWhenTheClocksChange() {
        String cron = "0 30 2 * * *";
        ZoneId zone = ZoneId.of("Europe/Berlin");
        Schedule schedule = Schedule.every(cron).in(zone);
        ZonedDateTime spring = LocalDate.of(2027, 3, 28).atStartOfDay(zone);
        ZonedDateTime autumn = LocalDate.of(2027, 10, 31).atTime(2, 30).atZone(zone);

        assertThat(CronExpression.parse(cron).next(spring).getDayOfMonth()).isEqualTo(29);
        assertThat(schedule.next(spring.toInstant()).atZone(zone).getDayOfMonth())
                .isEqualTo(28);
        assertThat(CronExpression.parse(cron).next(autumn)).isEqualTo(autumn.plusHours(1));
        assertThat(schedule.next(autumn.toInstant()))
                .isEqualTo(autumn.toInstant().plus(Duration.ofHours(25)));
    }

    /** A monthly job must run in each month that has its day, as it does in Quartz, which defines {@code W}. */
    @Test
    void springMissesTheWorkdayNearASundayAtTheEndOfAMonth() {
        String cron = "0 0 0 31W * *";
        ZonedDateTime january = LocalDate.of(2027, 1, 2).atStartOfDay(ZoneOffset.UTC);

        assertThat(Schedule.every(cron)
                        .next(january.toInstant())
                        .atZone(ZoneOffset.UTC)
                        .toLocalDate())
                .isEqualTo("2027-01-29")
                .matches(date -> date.getDayOfWeek() == DayOfWeek.FRIDAY);
        assertThat(CronExpression.parse(cron).next(january).getMonthValue()).isGreaterThan(1);
    }

    /** The answer must not depend on the day on which the search begins. */
    @Test
    void springMissesTheWorkdayNearASaturdayAtTheStartOfAMonth() {
        String cron = "0 0 0 1W * *";
        ZonedDateTime sunday = LocalDate.of(2040, 12, 2).atStartOfDay(ZoneOffset.UTC);
        ZonedDateTime monday = sunday.plusDays(1);

        assertThat(Schedule.every(cron).next(sunday.toInstant())).isEqualTo(monday.toInstant());
        assertThat(CronExpression.parse(cron).next(sunday.minusDays(3))).isEqualTo(monday);
        assertThat(CronExpression.parse(cron).next(sunday)).isAfter(monday);
    }
}
