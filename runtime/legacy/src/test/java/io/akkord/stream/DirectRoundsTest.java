package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.stream.internal.round.Release03;
import io.akkord.stream.value.WindowResult;
import io.akkord.stream.value.WindowResult.Timing;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Rounds of release 0.3 run to their end, or are taken over. */
public class DirectRoundsTest extends StreamFixture {
    private final Feed feed = Feed.fresh();
    private int sent;

    private void send(int count) {
        IntStream.range(0, count).forEach(any -> feed.add(0, Click.at("a", sent, sent++)));
    }

    /** Gives each record a batch of its own. */
    private void sendEachSecond(int count) {
        for (int i = 0; i < count; i++) {
            send(1);
            pass(1);
        }
    }

    private RecordStream<WindowResult<String, List<Long>>> plain(Feed feed, Windows windows) {
        return clicks(feed)
                .keyBy(Click::user)
                .reduce(windows, WindowModel::listOf, WindowModel::merge)
                .map(each -> new WindowResult<>(
                        each.key(), each.start(), each.end(), each.count(), each.value(), Timing.ON_TIME));
    }

    @Test
    void aRunningStreamOfRelease03UsesPanesFromItsNextRound() {
        send(1);
        send(1);
        PanesTest.CALLS.set(0);
        Release03.start(
                session,
                "old",
                TOLERANT.pipeline(clicks(feed)
                        .keyBy(Click::user)
                        .reduce(PanesTest.DAYS, Click::cents, PanesTest::add)
                        .target("", Kept.fresh())));
        pass(1);
        assertThat(PanesTest.CALLS.getAndSet(0)).isEqualTo(288);

        pass(20);
        send(1);
        send(1);
        pass(5);

        assertThat(PanesTest.CALLS).hasValue(1);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void wholeWindowsOfRelease03AndLaterPanesAddUp(int seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        WindowModel model = WindowModel.random(random, seed % 3 > 0, false);
        Feed feed = Feed.fresh().inBatchesOf(random.nextInt(10, 30));
        Kept sink = Kept.fresh();

        int former = 15 * (1 + seed % 3);
        RecordStream<?> whole = plain(model.fill(feed, 0, former), model.windows());
        StreamOptions options = model.options().withParallelism(random.nextInt(1, 4));
        Release03.start(session, "mixed", options.availableNow().pipeline(whole.target("", sink)));
        streams.attach("mixed").await();

        clicks(model.fill(feed, former, 60))
                .keyBy(Click::user)
                .reduceWithTiming(model.windows(), WindowModel::listOf, WindowModel::merge)
                .start(
                        "mixed",
                        sink,
                        options.withParallelism(random.nextInt(1, 4)).untilEnd())
                .await();

        assertThat(WindowModel.byWindow(sink.records())).isEqualTo(WindowModel.byWindow(model.results()));
    }

    @Test
    void aRunningStreamOfRelease03SwitchesToPanesAndGivesTheSameResultsInTheSameOrder() {
        WindowModel model = WindowModel.random(new SplittableRandom(3), true, false);
        Kept whole = Kept.fresh();
        Release03.start(
                session,
                "whole",
                model.options()
                        .untilEnd()
                        .pipeline(plain(model.fill(Feed.fresh(), 0, 60), model.windows())
                                .target("", whole)));
        streams.attach("whole").await();
        Feed feed = model.fill(Feed.fresh(), 0, 30);
        Kept sink = Kept.fresh();
        Release03.start(
                session,
                "raised",
                model.options()
                        .withIdleness(Duration.ofHours(1))
                        .pipeline(plain(feed, model.windows()).target("", sink)));
        StreamHandle stream = streams.attach("raised");
        pass(21);
        model.fill(feed, 30, 60);
        pass(5);
        assertThat(stream.status().state()).isEqualTo(StreamStatus.State.RUNNING);
        plain(feed, model.windows())
                .start("raised", sink, model.options().untilEnd())
                .await();

        assertThat(sink.records()).hasSameSizeAs(model.results()).isEqualTo(whole.records());
    }

    @Test
    void aRecordThatHasFailedItsSinkInRelease03CanBeSkipped() {
        StreamOptions options = TOLERANT.availableNow().skippingPoison();
        Target approved = Target.fresh();
        send(3);
        approved.content().rejects = cents -> cents.equals(1L);
        Release03.start(
                session, "s", options.pipeline(clicks(feed).map(Click::cents).target("", approved)));
        assertThatThrownBy(streams.attach("s")::await).hasMessageContaining("unlucky");

        assertThat(clicks(feed)
                        .map(Click::cents)
                        .start("s", approved, options)
                        .await()
                        .poison())
                .isEqualTo(1);
        assertThat(approved.records()).containsExactly(0L, 2L);
    }

    @Test
    void aBatchInDoubtOfRelease03IsDeliveredOnce() {
        Kept sink = Kept.fresh();
        Release03.start(
                session, "s", TOLERANT.pipeline(runningSums(clicks(feed)).target("", sink)));
        StreamHandle stream = streams.attach("s");
        sendEachSecond(2);
        sink.failAfterNewBatch(true);
        sendEachSecond(1);
        assertThatThrownBy(stream::await).hasMessageContaining("after its commit");

        stream.resume();
        sendEachSecond(2);

        assertThat(sink.records()).containsExactly(0L, 1L, 3L, 6L, 10L);
    }

    static IntStream seeds() {
        return IntStream.range(0, 4);
    }
}
