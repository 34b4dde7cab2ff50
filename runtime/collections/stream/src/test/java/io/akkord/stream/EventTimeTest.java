package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphStatus;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.stream.value.Window;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When windows close, which records are late, and in which order state sees records. */
public class EventTimeTest extends StreamFixture {
    private final Kept sink = Kept.fresh();

    @Test
    void recordsThatAreOutOfOrderCountWhileTheirWindowIsOpenEvenInANewSplit() {
        Feed feed = Feed.of(Click.at("a", 900, 1), Click.at("a", 10, 2));
        StreamHandle stream = windowSums(clicks(feed), 1_000).start("s", sink, TOLERANT);
        feed.add(1, Click.at("a", 5, 4), Click.at("a", 1_000, 0))
                .add(0, Click.at("a", 1_000, 0), Click.at("a", 999, 8));
        pass(11);

        assertThat(sink.records()).containsExactly(7L);
        assertThat(stream.status().late()).isEqualTo(1);
    }

    @Test
    void aRecordOfAClosedSessionIsSetAsideWithItsOffsetAndOneOfAnOpenSessionCounts() {
        Feed feed = Feed.of(
                Click.at("a", 0, 1),
                Click.at("a", 12, 2),
                Click.at("a", 9, 4),
                Click.at("a", 20, 8),
                Click.at("a", 29, 16),
                Click.at("a", 11, 32));
        Kept aside = Kept.fresh();

        assertThat(all(
                        clicks(feed)
                                .keyBy(Click::user)
                                .reduce(Windows.sessions(Duration.ofMillis(10)), Click::cents, Long::sum)
                                .map(Window::value),
                        TO_THE_END.withDeadLetterSink(aside)))
                .containsExactly(1L, 58L);
        assertThat(aside.records()).singleElement().asString().contains("LATE", "offset=2", "\"cents\":4");
    }

    @Test
    void stateWaitsForTheSlowestSplitUntilThatIsIdle() {
        Feed feed = Feed.of(Click.at("a", 30, 100)).add(1, Click.at("a", 10, 1));
        runningSums(clicks(feed)).start("s", sink, TOLERANT);
        feed.add(1, Click.at("a", 20, 10));
        pass(29);
        assertThat(sink.records()).containsExactly(1L, 11L);

        pass(3);
        assertThat(sink.records()).containsExactly(1L, 11L, 111L);
    }

    @Test
    void aQuietStreamGivesStateTheRecordsThatTheWatermarkHasNotReached() {
        runningSums(clicks(Feed.of(Click.at("a", 30, 10), Click.at("a", 10, 1))))
                .start("s", sink, TOLERANT.withMaxOutOfOrderness(Duration.ofMinutes(1)));
        pass(58);
        assertThat(sink.records()).isEmpty();
        pass(6);

        assertThat(sink.records()).containsExactly(1L, 11L);
    }

    @Test
    void recordsWaitForTheNextNightAsFarAsTheyMayBeOutOfOrder() {
        Feed feed = Feed.of(Click.at("a", 10, 1), Click.at("a", 100, 100));
        StreamHandle stream = runningSums(clicks(feed))
                .start("s", sink, TOLERANT.availableNow().withMaxOutOfOrderness(Duration.ofSeconds(5)));
        stream.await();
        cluster.advance(Duration.ofDays(1));
        feed.add(0, Click.at("a", 90, 10), Click.at("a", 10_000, 0));
        stream.resume();
        stream.await();

        assertThat(sink.records()).containsExactly(1L, 11L, 111L);
    }

    @Test
    void aBlockedSplitIsNeverIdle() {
        Feed feed = Feed.of(Click.at("a", 0, 1), Click.at("a", 5_000, 0))
                .add(1, Click.at("a", 1, 2), Click.at("a", 5_000, 0));
        feed.content().blocked.add("1");
        windowSums(clicks(feed), 1_000).start("s", sink, TOLERANT);
        pass(100);
        feed.content().blocked.clear();
        pass(2);

        assertThat(sink.records()).containsExactly(3L);
    }

    @Test
    void aSourceThatIsAwayShowsInTheStatusAndItsSplitsAreNotIdleWhenItIsBack() {
        Feed feed = Feed.of(Click.at("a", 0, 1)).add(1, Click.at("a", 0, 2));
        StreamHandle stream = windowSums(clicks(feed), 1_000).start("s", sink, TOLERANT);
        feed.content().isAway = true;
        pass(100);
        assertThat(stream.status().message().orElseThrow()).contains("waits for", "the feed is away");

        feed.add(0, Click.at("a", 5_000, 0)).content().isAway = false;
        pass(5);
        feed.add(1, Click.at("a", 1, 4), Click.at("a", 5_000, 0));
        pass(10);
        assertThat(sink.records()).containsExactly(7L);
        assertThat(stream.status().message()).isEmpty();
    }

    @Test
    void windowsByTheClockCloseInAQuietStreamEvenBesideOnesByEventTime() {
        windowSums(streams.json(Feed.of(Click.at("a", 0, 1), Click.at("a", 0, 2)), Click.class), 60_000)
                .union(windowSums(clicks(Feed.of(Click.at("a", 0, 4))), 60_000))
                .start("s", sink, TOLERANT);
        pass(59);
        assertThat(sink.records()).isEmpty();

        pass(3);
        assertThat(sink.records()).containsExactly(3L);
    }

    @Test
    void aWatermarkThatFollowsTheClockClosesWindowsButPassesNoUnreadRecord() {
        long now = session.now().toEpochMilli();
        Feed feed = Feed.of(Click.at("a", 0, 1), Click.at("a", 1, 2), Click.at("a", now, 4))
                .inBatchesOf(1);
        windowSums(clicks(feed), 1_000).start("s", sink, TOLERANT.withMaxWatermarkLag(Duration.ofSeconds(5)));
        pass(5);
        assertThat(sink.records()).containsExactly(3L);

        pass(2);
        assertThat(sink.records()).containsExactly(3L, 4L);
    }

    @Test
    void anIdleStreamRunsFewSmallRoundsAndStillReadsTheNextRecord() {
        Feed feed = Feed.of(Click.at("a", 0, 1));
        runningSums(clicks(feed)).start("s", sink, TOLERANT);
        pass(1_200);

        GraphStatus last = StandingGraphs.rounds(session, "s").get(1);
        assertThat(last.id().value()).isLessThan("stream.s.0000000010");
        assertThat(last.tasks()).isLessThan(30);
        assertThat(feed.content().surveys).isLessThan(600);
        feed.add(0, Click.at("a", 1, 2));
        pass(1);
        assertThat(sink.records()).containsExactly(1L, 3L);
    }
}
