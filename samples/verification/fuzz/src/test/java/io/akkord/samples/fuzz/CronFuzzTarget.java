package io.akkord.samples.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Schedule;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;

/** An input is a cron expression. A schedule that is accepted must have a next time, also where clocks change. */
final class CronFuzzTarget implements FuzzTarget {
    private static final List<ZoneId> ZONES = List.of(ZoneId.of("UTC"), ZoneId.of("Europe/Berlin"));

    /** The year 2100 has no 29 February, so the gaps of rare schedules are longest after this time. */
    private static final Instant START = Instant.parse("2088-03-27T23:59:59Z");

    @Override
    public List<byte[]> seeds() {
        return Stream.of(
                        "@daily",
                        "* * * * *",
                        "30 */5 1-3,22 ? JAN-MAR,12 MON-FRI",
                        "30 2 L,L-3,LW,15W * ?",
                        "0 0 * FEB MON#5",
                        "0 12 1/7 * FRIL,6-0")
                .map(cron -> cron.getBytes(UTF_8))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        Outcome<Schedule> parsed =
                Outcome.of(() -> Schedule.every(new String(input, UTF_8)), IllegalArgumentException.class);
        if (parsed.isAccepted()) {
            ZONES.forEach(zone -> requireNextTime(parsed.value().in(zone)));
        }
        return parsed.isAccepted();
    }

    private static void requireNextTime(Schedule schedule) {
        Instant due = schedule.next(START);
        assertThat(due).isAfter(START);
        assertThat(schedule.next(due.minusSeconds(1))).isEqualTo(due);
    }
}
