package io.akkord.core.await;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleTimesCountTest {
    @Test
    void theCountEqualsTheEnumerationAcrossChangesOfTheClocks() {
        for (String zone : List.of("Z", "Europe/Berlin", "Australia/Lord_Howe", "Asia/Kathmandu")) {
            for (String cron : List.of("*/20 * * * *", "15,45 1-3 * * *", "30 2 * * *", "0 * * * SUN")) {
                ScheduleTimes times = new ScheduleTimes(new Schedule(cron, ZoneId.of(zone)));
                for (String start : List.of(
                        "2027-03-26T10:20:00Z",
                        "2027-04-02T01:07:00Z",
                        "2027-10-01T00:00:00Z",
                        "2027-10-29T23:59:59Z")) {
                    long from = Instant.parse(start).toEpochMilli();
                    long to = from + Duration.ofHours(80).toMillis();

                    assertThat(times.count(from, to))
                            .as("%s in %s from %s", cron, zone, start)
                            .isEqualTo(times.between(from, to).count());
                }
            }
        }
    }

    @Test
    void everySecondOfAYearIsCounted() {
        ScheduleTimes times = new ScheduleTimes(Schedule.every("* * * * * *"));

        assertThat(times.count(1, Duration.ofDays(365).toMillis())).isEqualTo(365L * 86_400);
    }
}
