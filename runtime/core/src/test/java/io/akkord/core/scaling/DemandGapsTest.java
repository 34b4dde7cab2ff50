package io.akkord.core.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DemandGapsTest {
    private static final long SECOND = 1_000_000_000L;

    private final DemandGaps<Integer> gaps = new DemandGaps<>();

    @Test
    void anInterruptedGraphIsAwaitedThroughoutAnOutageAndKeepsItsEstimate() {
        gaps.interrupted("wide", 42, 0);
        for (long now = 0; now < 3_600 * SECOND; now += 30 * SECOND) {
            assertThat(gaps.reason(now).orElseThrow()).contains("wide");
            gaps.journalFailed(now);
        }
        assertThat(gaps.estimate("wide")).contains(42);

        gaps.close("wide");

        assertThat(gaps.reason(3_600 * SECOND)).isEmpty();
    }

    @Test
    void aGraphThatHasMovedAwayIsAwaitedForAMinute() {
        gaps.interrupted("moved", 1, 0);

        assertThat(gaps.reason(60 * SECOND)).isPresent();
        assertThat(gaps.reason(61 * SECOND)).isEmpty();
    }

    @Test
    void onlyALongReplayMakesTheDemandUnknown() {
        gaps.replayBegins(this, 0);
        assertThat(gaps.reason(SECOND)).isEmpty();
        assertThat(gaps.reason(3 * SECOND)).contains("a graph is being read from the journal");
        gaps.replayEnds(this);
        assertThat(gaps.reason(4 * SECOND)).isEmpty();
    }
}
