package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.stream.PauseFence;
import io.akkord.bag.value.Pair;
import io.akkord.stream.internal.round.Series;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Streams that are paused, resumed, run each night, or started with another program. */
public class RestartTest extends StreamFixture {
    private static final StreamOptions NIGHTLY = TOLERANT.availableNow();
    private static final Duration DAY = Duration.ofDays(1);
    private static final AtomicInteger OUTAGES = new AtomicInteger();

    private final Kept sink = Kept.fresh();
    private final Feed feed = Feed.of(Click.at("a", 0, 1));

    @Test
    void aNightlyRunReadsWhatIsNewAndKeepsItsOpenWindows() {
        StreamHandle stream = windowSums(clicks(feed), 1_000).start("s", sink, NIGHTLY);
        assertThat(stream.await().state()).isEqualTo(StreamStatus.State.PAUSED);
        cluster.advance(DAY);
        feed.add(0, Click.at("a", 1, 2), Click.at("a", 1_000, 4));
        stream.resume();

        assertThat(stream.await().read()).isEqualTo(3);
        assertThat(sink.records()).containsExactly(3L);
    }

    @Test
    void aStreamThatHasEndedIsRefusedIfItHasUnreadInputAndCanBeRewoundWithoutItsProgram() {
        StreamHandle stream = runningSums(clicks(feed)).start("s", sink, TO_THE_END);
        stream.await();
        feed.add(0, Click.at("a", 1, 2));
        assertThatThrownBy(() -> runningSums(clicks(feed)).start("s", sink, TO_THE_END))
                .hasMessageContainingAll("unread records", "availableNow");

        stream.rewind(Instant.ofEpochMilli(1));
        stream.await();
        assertThat(sink.records()).containsExactlyInAnyOrder(1L, 3L);
    }

    @Test
    void whatWasWrittenBeforeAPauseIsNotReadAgain() {
        StreamHandle stream = runningSums(clicks(feed)).start("s", sink, TOLERANT);
        feed.add(0, Click.at("a", 1, 2));
        pass(1);
        stream.pause();
        feed.add(0, Click.at("a", 2, 4)).content().firstKept = 2;
        stream.resume();
        pass(1);

        assertThat(sink.records()).containsExactly(1L, 3L, 7L);
    }

    @Test
    void aStreamWhoseProgramDiedWithinAPauseIsPausedAndCanBeResumed() {
        StreamHandle stream = runningSums(clicks(feed)).start("s", sink, TOLERANT);
        feed.add(0, Click.at("a", 1, 2));
        pass(1);
        stream.pause();
        Series series = Series.of(session, "s");
        assertThat(series.claim(series.next(series.rounds()), PauseFence.graph()))
                .isTrue();

        assertThat(stream.status().state()).hasToString("PAUSED");
        assertThat(stream.status().message()).hasValue("the stream is paused");
        assertThatThrownBy(stream::await).hasMessageContaining("is paused");
        feed.add(0, Click.at("a", 2, 4));
        stream.resume();
        pass(1);
        assertThat(sink.records()).containsExactly(1L, 3L, 7L);
    }

    @Test
    void anOperatorAcceptsOneLossAndKeepsTheState() {
        StreamHandle stream = runningSums(clicks(feed)).start("s", sink, TOLERANT);
        feed.add(0, Click.at("a", 1, 2), Click.at("a", 2, 4)).content().firstKept = 2;
        assertThatThrownBy(stream::await).hasMessageContainingAll("the feed was trimmed", "--accept-data-loss");

        stream.resumeAcceptingDataLoss();
        assertThat(stream.awaitRound().losses()).isEqualTo(1);
        assertThat(sink.records()).containsExactly(1L, 5L);
        feed.add(0, Click.at("a", 3, 8)).content().firstKept = 4;
        assertThatThrownBy(stream::await).hasMessageContaining("the feed was trimmed");
    }

    public static String decode(byte[] value) throws IOException {
        if (OUTAGES.getAndDecrement() > 0) {
            throw OUTAGES.get() == 0 ? new IOException("the registry answers 503") : new ConnectException();
        }
        if (value != null && value.length == 0) {
            throw new EOFException();
        }
        return value == null ? "deleted" : new String(value, StandardCharsets.UTF_8);
    }

    @Test
    void aDecoderGetsTombstonesAndIsRetriedAfterAnOutageButNotAfterAMalformedRecord() {
        OUTAGES.set(3);
        RecordStream<String> decoded =
                streams.read(Feed.fresh().addText(0, "a", null, "", "b"), RestartTest::decode, text -> Instant.EPOCH);

        assertThat(all(decoded, TO_THE_END.skippingPoison())).containsExactly("a", "deleted", "b");
    }

    @Test
    void aSourceAnOperatorAndASinkAreAddedWhileABatchIsInDoubt() {
        sink.failAfterNewBatch(true);
        assertThatThrownBy(runningSums(clicks(feed)).start("s", sink, TOLERANT)::await)
                .hasMessageContaining("after its commit");
        RecordStream<Click> both = clicks(Feed.of(Click.at("a", 5, 10))).union(clicks(feed));
        Kept second = Kept.fresh();
        runningSums(both)
                .start(
                        "s",
                        sink,
                        TO_THE_END
                                .withParallelism(3)
                                .withSink("large", runningSums(both.filter(click -> click.cents() > 1)), second))
                .await();

        assertThat(sink.records()).containsExactly(1L, 11L);
        assertThat(second.records()).containsExactly(10L);
    }

    @Test
    void stateThatTwoOperatorsCouldContinueGoesByItsName() {
        RecordStream<Click> clicks = clicks(feed);
        RecordStream<Long> named = clicks.keyBy(Click::user)
                .withStateName("sums")
                .reduce(DAY, Click::cents, Long::sum)
                .map(pair -> -pair.second());
        runningSums(clicks).start("s", sink, TOLERANT);
        assertThatThrownBy(() -> runningSums(clicks).union(runningSums(clicks)).start("s", sink, TOLERANT))
                .hasMessageContaining("withStateName");

        named.start("s", sink, TOLERANT);
        feed.add(0, Click.at("a", 1, 2));
        runningSums(clicks).union(named).start("s", sink, TOLERANT);
        assertThat(sink.records()).containsExactly(1L, 2L, -3L);
    }

    @Test
    void stateIsOnlyDroppedWhenTheProgramSaysSo() {
        runningSums(clicks(feed)).start("s", sink, TOLERANT);
        feed.add(0, Click.at("a", 1, 2));
        assertThatThrownBy(() -> windowSums(clicks(feed), 10).start("s", sink, TOLERANT))
                .hasMessageContaining("droppingUnusedState");

        windowSums(clicks(feed), 10)
                .start("s", sink, TO_THE_END.droppingUnusedState())
                .await();
        assertThat(sink.records()).containsExactly(1L, 2L);
    }

    @Test
    void anotherTypeOfKeyValueOrStateIsRefusedAndTheStreamRunsOn() {
        RecordStream<Click> clicks = clicks(feed);
        StreamHandle sums = runningSums(clicks).start("sums", sink, TOLERANT);
        clicks.keyBy(Click::user)
                .<Long, Long>mapWithState(DAY, (sum, click) -> new Pair<>(sum.orElse(0L) + 1, null))
                .start("state", sink, TOLERANT);

        assertThatThrownBy(() -> clicks.keyBy(Click::cents)
                        .reduce(DAY, Click::cents, Long::sum)
                        .start("sums", sink, TOLERANT))
                .hasMessageContaining("a stored key is a java.lang.String, but the program now has java.lang.Long");
        assertThatThrownBy(() -> clicks.keyBy(Click::user)
                        .<Double>reduce(DAY, click -> 1.0, Double::sum)
                        .start("sums", sink, TOLERANT))
                .hasMessageContaining("a stored value is a java.lang.Long");
        assertThatThrownBy(() -> clicks.keyBy(Click::user)
                        .<Double, Long>mapWithState(DAY, (sum, click) -> new Pair<>(sum.orElse(0.0) + 1, null))
                        .start("state", sink, TOLERANT))
                .hasMessageContaining("the stored state is a java.lang.Long");
        assertThat(sums.status().state()).isEqualTo(StreamStatus.State.RUNNING);
    }

    @Test
    void aNumberInsideAKeyMayBecomeWider() {
        clicks(feed)
                .keyBy(click -> List.of(7))
                .reduce(DAY, Click::cents, Long::sum)
                .map(Pair::second)
                .start("s", sink, TOLERANT);
        feed.add(0, Click.at("a", 1, 2));
        clicks(feed)
                .keyBy(click -> List.of(7L))
                .reduce(DAY, Click::cents, Long::sum)
                .map(Pair::second)
                .start("s", sink, TOLERANT);

        assertThat(sink.records()).containsExactly(1L, 3L);
    }

    @Test
    void aBlockedSplitHoldsRecordsBackInANightlyRunAndKeepsAStreamFromEnding() {
        Feed prices = Feed.of(Click.at("a", -1, 7));
        prices.content().blocked.add("0");
        RecordStream<Boolean> hasPrice = clicks(feed)
                .keyBy(Click::user)
                .joinLatest(clicks(prices).keyBy(Click::user), DAY)
                .map(pair -> pair.second().isPresent());
        hasPrice.start("s", sink, NIGHTLY).await();
        StreamHandle stream = hasPrice.start("s", sink, TO_THE_END);
        pass(60);
        prices.content().blocked.clear();
        stream.await();

        assertThat(sink.records()).containsExactly(true);
    }
}
