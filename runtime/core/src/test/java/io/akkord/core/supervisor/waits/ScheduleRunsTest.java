package io.akkord.core.supervisor.waits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ScheduleRunsTest {
    @Test
    void onlyWhatTheOldestClusterVersionReadsIsOfTheFirstSyntax() {
        assertThat(List.of("@daily", " @yearly ", "0 0 * jul WED", "*/5 * ? JUN-JUL MON-WED"))
                .allMatch(ScheduleRuns::isOfFirstSyntax);
        assertThat(List.of("@midnight", "@Daily", "0 0 l * *", "0 0 15W * *", "0 0 * * WEDL", "0 0 * * 1#1"))
                .noneMatch(ScheduleRuns::isOfFirstSyntax);
    }
}
