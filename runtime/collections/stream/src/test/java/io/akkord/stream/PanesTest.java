package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.internal.round.StoredEntries;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a day that slides by five minutes costs, in bytes of state and in calls of the function. */
public class PanesTest extends StreamFixture {
    private static final Duration SLIDE = Duration.ofMinutes(5);
    static final Windows DAYS = Windows.sliding(Duration.ofDays(1), SLIDE);
    private static final StreamOptions NIGHTLY = TOLERANT.availableNow().withParallelism(1);
    static final AtomicLong CALLS = new AtomicLong();

    private final Feed feed = Feed.fresh();
    private final Kept sink = Kept.fresh();

    public static long add(long first, long second) {
        CALLS.incrementAndGet();
        return first + second;
    }

    private StreamHandle start(String name, Windows windows, StreamOptions options) {
        CALLS.set(0);
        return sums(windows).start(name, sink, options);
    }

    private RecordStream<?> sums(Windows windows) {
        return clicks(feed).keyBy(Click::user).reduce(windows, Click::cents, PanesTest::add);
    }

    private void fillPanes(int panes, int users) {
        IntStream.range(0, panes * users)
                .forEach(n -> feed.add(0, Click.at("user " + n % users, n / users * SLIDE.toMillis(), 1)));
    }

    @Test
    void aRecordUpdatesOnePaneWhichIsStoredLikeATumblingWindow() {
        fillPanes(1, 100);
        fillPanes(1, 100);
        long tumbling =
                start("tumbling", Windows.tumbling(SLIDE), NIGHTLY).await().stateBytes();

        long sliding = start("sliding", DAYS, NIGHTLY).await().stateBytes();

        assertThat(CALLS).hasValue(100);
        assertThat(sliding).isBetween(tumbling, tumbling + 100 * 5);
    }

    @Test
    void aWindowCombinesFarFewerValuesThanItHasPanes() {
        fillPanes(600, 1);

        start("dense", DAYS, TO_THE_END).await();

        assertThat(sink.records())
                .hasSize(600 + 287)
                .anyMatch(each -> ((Window<?, ?>) each).value().equals(288L));
        assertThat(CALLS.get() / sink.records().size()).isLessThan(30);
    }

    @Test
    void aKeyHasItsPanesAndOneTimerAndNothingOnceTheyHaveExpired() throws IOException {
        Windows kept = DAYS.withAllowedLateness(SLIDE.multipliedBy(3));
        fillPanes(20, 10);
        feed.add(0, Click.at("user 0", 0, 1));
        start("counted", kept, NIGHTLY).await();
        assertThat(StoredEntries.count(session, "counted")).isEqualTo(10 * (20 + 1));

        feed.add(0, Click.at("other", Duration.ofDays(2).toMillis(), 1));
        start("counted", kept, NIGHTLY).await();

        assertThat(StoredEntries.count(session, "counted")).isEqualTo(1);
    }
}
