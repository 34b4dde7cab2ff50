package io.akkord.core.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdleSupervisorRetentionTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final IdleSupervisorRetention lingering = new IdleSupervisorRetention(MINUTE);

    @Test
    void theLastGraphStaysForTheLongestTimeHoweverLargeItIs() {
        lingering.ended(1000);
        long last = lingering.ended(10_000_000);
        lingering.ended(1000);
        assertThat(lingering.from(last)).isEqualTo(MINUTE);
    }

    @Test
    void graphsBeforeManyTasksThatEndedLaterStayForMomentsOnly() {
        long first = lingering.ended(1000);
        long second = lingering.ended(200_000);
        lingering.ended(100_000);
        assertThat(lingering.from(first)).isLessThanOrEqualTo(MINUTE.dividedBy(60));
        assertThat(lingering.from(second)).isEqualTo(MINUTE);
        assertThat(lingering.longest()).isEqualTo(MINUTE);
    }

    @Test
    void aShorterLongestTimeIsNotMadeLonger() {
        IdleSupervisorRetention brief = new IdleSupervisorRetention(Duration.ofMillis(10));
        long first = brief.ended(1000);
        brief.ended(10_000_000);
        assertThat(brief.from(first)).isEqualTo(brief.longest());
    }
}
