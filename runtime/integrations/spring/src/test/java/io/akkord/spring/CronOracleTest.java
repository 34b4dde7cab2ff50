package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Schedule;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.scheduling.support.CronExpression;

/** Schedules are due when Spring says that their expressions are. */
class CronOracleTest {
    private static final List<String> WEEKDAYS = List.of("0", "1", "5", "7", "MON", "wed", "FRI", "SAT");

    private final long seed = Long.getLong("seed", 33);
    private final Random random = new Random(seed);

    private String oneOf(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Spring's {@code W} may leave the month or skip it when the day is the month's last, so that case has a test in the API. */
    private String day() {
        return oneOf(List.of(
                "L", "LW", "L-" + random.nextInt(1, 28), random.nextInt(1, 28) + "W", "" + random.nextInt(1, 29)));
    }

    private String weekday() {
        return oneOf(WEEKDAYS) + oneOf(List.of("L", "#" + random.nextInt(1, 5), ""));
    }

    private String list(Supplier<String> item) {
        return Stream.generate(item).limit(random.nextInt(1, 3)).collect(Collectors.joining(","));
    }

    /** Never with both a day and a weekday: Spring then wants both, and a crontab either. */
    private String expression() {
        if (random.nextInt(20) == 0) {
            return oneOf(
                    List.of("@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly", "@Daily"));
        }
        boolean byDay = random.nextBoolean();
        return String.join(
                " ",
                oneOf(List.of("0", "30")),
                oneOf(List.of("0", "*/20", "59")),
                oneOf(List.of("0", "9-11", "23")),
                byDay ? list(this::day) : "?",
                oneOf(List.of("*", "*", "FEB", "JUL,DEC", "*/3")),
                byDay ? "*" : list(this::weekday));
    }

    @Test
    void randomExpressionsAreDueAtTheSameTimes() {
        for (int i = 0; i < 1_000; i++) {
            String cron = expression();
            CronExpression oracle = CronExpression.parse(cron);
            Schedule schedule = Schedule.every(cron);
            Instant time = Instant.ofEpochSecond(random.nextLong(1_500_000_000L, 2_500_000_000L));
            for (int run = 0; run < 10; run++) {
                Instant due = schedule.next(time);
                assertThat(due)
                        .as("%s after %s, with seed %d", cron, time, seed)
                        .isEqualTo(oracle.next(time.atZone(ZoneOffset.UTC)).toInstant());
                time = due;
            }
        }
    }
}
