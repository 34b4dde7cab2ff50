package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.legacy.stream.Release02;
import io.akkord.stream.internal.job.Pipeline;
import io.akkord.stream.value.Window;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams that began in release 0.2. */
public class ConversionTest extends StreamFixture {
    private final Kept sink = Kept.fresh();

    private RecordStream<Long> everyOperator(Feed feed) {
        RecordStream<Click> clicks = clicks(feed);
        KeyedStream<String, Click> byUser = clicks.keyBy(Click::user);
        return windowSums(clicks, 70)
                .union(runningSums(clicks))
                .union(byUser.reduce(Windows.sessions(Duration.ofMillis(25)), Click::cents, Long::sum)
                        .map(Window::value))
                .union(byUser.mapWithState(Duration.ofDays(1), WindowsTest::append)
                        .map(list -> (long) list.hashCode()))
                .union(byUser.join(byUser, Duration.ofMillis(30))
                        .map(pair ->
                                1_000 * pair.first().cents() + pair.second().cents()));
    }

    private static void addStretch(Feed feed, int stretch) {
        SplittableRandom random = new SplittableRandom(stretch);
        LongStream.range(20L * stretch, 20L * stretch + 20)
                .forEach(n -> feed.add(0, Click.at("u" + random.nextInt(3), 10 * n, n)));
    }

    @ParameterizedTest(name = "paused: {0}")
    @ValueSource(booleans = {false, true})
    void everyOperatorKeepsItsStateAndNoRecordIsDoubled(boolean isPaused) {
        StreamOptions options = TOLERANT.every(Duration.ofSeconds(2)).withMaxOutOfOrderness(Duration.ofMillis(90));
        Feed feed = Feed.fresh();
        Pipeline former = options.pipeline(everyOperator(feed).target("", sink));
        addStretch(feed, 0);
        Release02.completeRound(session, "s", former);
        addStretch(feed, 1);
        Release02.beginRound(session, "s", former);
        StreamHandle stream = streams.attach("s");
        pass(5);
        if (isPaused) {
            stream.pause();
        }
        pass(10);
        assertThat(stream.status().stateBytes() == 0).isEqualTo(isPaused);
        addStretch(feed, 2);
        everyOperator(feed)
                .start("s", sink, options.withParallelism(3).untilEnd())
                .await();

        assertThat(sink.records()).containsExactlyInAnyOrderElementsOf(all(everyOperator(feed), options));
    }

    @Test
    void aRecordedBatchIsRepeatedUnderItsOwnRuleOfLateness() {
        Feed feed = Feed.of(Click.at("a", 500, 1));
        Pipeline former = TOLERANT.pipeline(windowSums(clicks(feed), 1_000).target("", sink));
        Release02.completeRound(session, "s", former);
        feed.add(0, Click.at("a", 100, 2));
        Release02.beginRound(session, "s", former);
        pass(1);
        streams.attach("s").pause();
        feed.add(0, Click.at("a", 100, 4));

        assertThat(windowSums(clicks(feed), 1_000)
                        .start("s", sink, TO_THE_END)
                        .await()
                        .late())
                .isEqualTo(1);
        assertThat(sink.records()).containsExactly(5L);
    }

    @Test
    void anotherProgramIsRefusedUntilTheFormerOneHasConvertedTheStream() {
        Feed feed = Feed.of(Click.at("a", 500, 1));
        Release02.completeRound(
                session, "s", TOLERANT.pipeline(windowSums(clicks(feed), 1_000).target("", sink)));

        assertThatThrownBy(() -> runningSums(clicks(feed)).start("s", sink, TOLERANT))
                .hasMessageContainingAll("release 0.2", "its former program");
    }
}
