package io.akkord.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.StoredCron;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTimesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 3 * * *         | Z             | 2027-01-01T03:00:00Z | 2027-01-02T03:00:00Z
            */20 * * * * *    | Z             | 2027-01-01T00:00:41Z | 2027-01-01T00:01:00Z
            5/30 8-9 * * *    | Z             | 2027-01-01T09:05:00Z | 2027-01-01T09:35:00Z
            0 9 * * mon-FRI   | Z             | 2027-01-01T10:00:00Z | 2027-01-04T09:00:00Z
            0 9 ? * SAT-SUN   | Z             | 2027-01-02T10:00:00Z | 2027-01-03T09:00:00Z
            0 0 * * 7         | Z             | 2027-01-01T10:00:00Z | 2027-01-03T00:00:00Z
            0 0 13 * FRI      | Z             | 2027-01-08T00:00:00Z | 2027-01-13T00:00:00Z
            0 0 29 FEB *      | Z             | 2096-03-01T00:00:00Z | 2104-02-29T00:00:00Z
            @monthly          | Asia/Kolkata  | 2027-01-01T00:00:00Z | 2027-01-31T18:30:00Z
            30 2 * * *        | Europe/Berlin | 2027-03-27T12:00:00Z | 2027-03-28T01:00:00Z
            30 2 * * *        | Europe/Berlin | 2027-03-28T01:00:00Z | 2027-03-29T00:30:00Z
            30 2 * * *        | Europe/Berlin | 2027-10-31T00:30:00Z | 2027-11-01T01:30:00Z
            */15 0-5 * * *    | Europe/Berlin | 2027-10-31T00:45:00Z | 2027-10-31T01:00:00Z
            0 0-5 * * * once  | Europe/Berlin | 2027-10-31T00:00:00Z | 2027-10-31T02:00:00Z
            0 9 * * */2       | Z             | 2027-01-03T10:00:00Z | 2027-01-05T09:00:00Z
            30 * * * *        | Europe/Berlin | 2027-10-31T00:30:00Z | 2027-10-31T01:30:00Z
            """)
    void theNextTimeIsThatOfACrontab(String cron, ZoneId zone, Instant after, Instant next) {
        assertThat(Schedule.every(cron).in(zone).next(after)).isEqualTo(next);
    }

    @Test
    @Timeout(60)
    void anItemThatIsRepeatedVeryOftenDoesNotStallTheSearch() {
        Schedule schedule = Schedule.every("0 0 * FEB " + "MON#5,".repeat(200_000) + "MON#5")
                .in(ZoneId.of("Europe/Berlin"));

        assertThat(schedule.next(Instant.parse("2073-01-01T00:00:00Z"))).isEqualTo("2112-02-28T23:00:00Z");
    }

    @Test
    void theLastTimeIsTheOneThatStepsFromThePastReach() {
        SplittableRandom random = new SplittableRandom(7);
        for (String cron : List.of("*/7 2,3 * * *", "0 0 1 * *", "15 * * * SUN", "30 2 * * *")) {
            Schedule schedule = Schedule.every(cron).in(ZoneId.of("Europe/Berlin"));
            Instant due = schedule.next(Instant.parse("2027-03-20T00:00:00Z"));
            for (int i = 0; i < 300; i++) {
                Instant next = schedule.next(due);
                assertThat(schedule.last(due)).isEqualTo(due);
                assertThat(schedule.last(due.plusMillis(
                                random.nextLong(Duration.between(due, next).toMillis()))))
                        .isEqualTo(due);
                due = next;
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 3 * *      | use five fields
            60 * * * *   | its minute has "60"
            */90 * * * * | its minute has "*/90"
            */0 * * * *  | its minute has "*/0"
            0 9-5 * * *  | its hour has "9-5"
            0 0 L-31 * * | its day has "L-31"
            0 0 32W * *  | its day has "32"
            0 0 * * L    | MON#1, FRIL
            0 0 * * 1#6  | its weekday has "1#6"
            0 0 * * XYZL | its weekday has "XYZ"
            0 L * * *    | its hour has "L"
            0 0 L-29 2 * | there is no such day
            @reboot      | one of @annually
            0 0 * * 1,   | its weekday has ""
            0 0 8 1-7 * SAT | write &SAT for both
            0 8 */2 * SAT   | write &SAT for both
            0 0 9 * * */2   | list the days
            0 0 30 2 *   | there is no such day
            """)
    void whatIsNoScheduleIsRefusedByItsField(String cron, String message) {
        assertThatThrownBy(() -> Schedule.every(cron))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cron)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 0 L * *       | 2028-02-01 | 2028-02-29
            0 0 L-30 * *    | 2027-01-02 | 2027-03-01
            0 0 1W * *      | 2027-04-02 | 2027-05-03
            0 0 31W * *     | 2027-01-01 | 2027-01-29
            0 0 31W * *     | 2027-04-01 | 2027-05-31
            0 0 L-1W * *    | 2027-01-01 | 2027-01-29
            0 0 * 2 MON#5   | 2027-01-01 | 2044-02-29
            0 0 L * MON#1   | 2027-01-05 | 2027-01-31
            0 0 L * MON#1   | 2027-01-31 | 2027-02-01
            0 0 * JUL FRIL  | 2027-01-01 | 2027-07-30
            """)
    void daysThatDependOnTheMonthStayInIt(String cron, String after, String due) {
        assertThat(Schedule.every(cron).next(Instant.parse(after + "T00:00:00Z")))
                .isEqualTo(due + "T00:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({"0 0 8 1-7 * &SAT, 12", "0 0 8 1-7 * |SAT, 124", "0 8 1-7 * &SAT, 12", "0 8 1-7 * SAT, 124"})
    void aSignSaysWhetherBothTheDayAndTheWeekdayMustMatch(String cron, int runs) {
        Schedule schedule = Schedule.every(cron);

        assertThat(Stream.iterate(schedule.next(Instant.parse("2027-01-01T00:00:00Z")), schedule::next)
                        .takeWhile(Instant.parse("2028-01-01T00:00:00Z")::isAfter))
                .hasSize(runs);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0 0 8 1-7 * SAT   ; Z             ; 0 0 8 1-7 * |SAT
            0 8 */2 * SAT     ; Z             ; 0 8 */2 * &SAT
            0 0 9 * * */2     ; Z             ; 0 0 9 * * 0-7/2
            0 0 9 1 * SUN/3,1 ; Z             ; 0 0 9 1 * |0-7/3,1
            0 0 9 * * SUN-SUN ; Z             ; 0 0 9 * * SUN
            */15 0-5 * * *    ; Europe/Berlin ; */15 0-5 * * * once
            */15 0-5 * * *    ; Z             ; */15 0-5 * * *
            */15 9-17 * * *   ; Europe/Berlin ; */15 9-17 * * *
            @daily            ; Europe/Berlin ; @daily
            """)
    void aStoredExpressionKeepsItsMeaningInExplicitWords(String stored, ZoneId zone, String explicit) {
        assertThat(StoredCron.read(stored, zone))
                .isEqualTo(Schedule.every(explicit).cron());
        assertThat(StoredCron.read(StoredCron.write(explicit, zone), zone)).isEqualTo(explicit);
    }

    @Test
    void aNewExpressionIsStoredWithItsOwnMeaning() {
        ZoneId zone = ZoneId.of("Europe/Berlin");

        assertThat(StoredCron.read(StoredCron.write("*/15 0-5 * * *", zone), zone))
                .isEqualTo("*/15 0-5 * * *");
    }
}
