package io.akkord.cluster.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.check.Finding.Verdict;
import io.akkord.cluster.settings.HostPort;
import io.akkord.core.message.Build;
import io.akkord.execution.checkpoint.StoreMarker;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What is made of machines and clocks that a test cannot have. */
class VerdictsTest {

    private static final HostPort AT = new HostPort("::1", 2551);
    private static final long GIB = 1L << 30;

    private static Greeting greeting(long millis) {
        StoreMarker marker = new StoreMarker(new UUID(1, 2), new UUID(3, 4));
        return new Greeting(
                "a",
                AT,
                new Build(1, ""),
                millis,
                Optional.of(AT),
                Optional.of(marker.node()),
                Optional.of(marker),
                Optional.of(true));
    }

    private static Finding clock(long theirs, long asked, long heard) {
        ProbeResult visit = new ProbeResult(AT);
        visit.greeted(greeting(theirs), asked, heard);
        return ClockSkewCheck.check(visit);
    }

    @Test
    void aSlowAnswerIsNotTakenForAWrongClock() {
        assertThat(clock(1_000, 0, 90_000).verdict()).isEqualTo(Verdict.OK);
        assertThat(clock(89_000, 0, 90_000).verdict()).isEqualTo(Verdict.OK);
    }

    @Test
    void aWrongClockIsNamedWithItsDirection() {
        assertThat(clock(5_100, 0, 100).verdict()).isEqualTo(Verdict.WARNING);
        assertThat(clock(5_100, 0, 100).text()).contains("5 s ahead");
        assertThat(clock(0, 120_000, 120_100).verdict()).isEqualTo(Verdict.FAILED);
        assertThat(clock(0, 120_000, 120_100).text()).contains("2 minutes behind");
    }

    @Test
    void whoDoesNotGreetIsNotJudged() {
        assertThat(ClockSkewCheck.check(new ProbeResult(AT)).verdict()).isEqualTo(Verdict.SKIPPED);
    }

    @Test
    void theGreetingOfALaterReleaseMaySayMoreAndOneThatIsCutShortIsNone() {
        String line = new String(greeting(7).toLine(), StandardCharsets.UTF_8);
        assertThat(Greeting.parse(line.replace("{", "{\"more\":[1],"))).contains(greeting(7));
        assertThat(Greeting.parse(line.substring(0, line.length() / 2))).isEmpty();
    }

    @Test
    void memoryThatTheMachineLacksIsAWarning() {
        assertThat(MachineCheck.memory(8 * GIB, 4 * GIB, GIB, 2 * GIB).verdict())
                .isEqualTo(Verdict.OK);
        assertThat(MachineCheck.memory(5 * GIB, 4 * GIB, GIB, 2 * GIB).verdict())
                .isEqualTo(Verdict.WARNING);
    }

    @Test
    void fewFileDescriptorsAreAWarningAndVeryFewAFailure() {
        assertThat(LongStream.of(256, 1024, 65_536)
                        .mapToObj(MachineCheck::fileDescriptors)
                        .map(Finding::verdict))
                .containsExactly(Verdict.FAILED, Verdict.WARNING, Verdict.OK);
    }
}
