package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.StreamStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class StreamSoakTest {

    @Test
    void noWindowOfADayIsWrongAndFewGraphsAreKept() {
        assertSoakPasses(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    @Tag("release")
    void noWindowIsWrongWithOtherSeeds(long seed) {
        assertSoakPasses(seed);
    }

    private static void assertSoakPasses(long seed) {
        StreamSoak.Outcome outcome = StreamSoak.run(seed, 30_000, Duration.ofMinutes(8));

        assertThat(outcome.wrong()).isZero();
        assertThat(List.of(
                        outcome.restarts(),
                        outcome.repeats(),
                        outcome.end().late(),
                        outcome.end().poison()))
                .allMatch(count -> count > 0);
        assertThat(outcome.levels()).allMatch(level -> level.graphs() < 15);
    }

    @Test
    void theLedgerNoticesWindowsThatAreMissing() {
        try (Ledger ledger = new Ledger(new Day(1, 10_000, 0, 1))) {
            assertThat(ledger.wrong(new StreamStatus(
                            StreamStatus.State.ENDED,
                            0,
                            0,
                            0,
                            0,
                            0,
                            0,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty())))
                    .isGreaterThan(5_000);
        }
    }
}
