package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.stream.value.Window;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No record is dropped or processed out of order unless the program has chosen that. {@code -Dprograms} sets the number of seeds. */
class LateRecordsTest extends StreamFixture {
    private static final StreamOptions ENDLESS = StreamOptions.DEFAULT;
    private static final long MINUTE = 60_000;

    private final Kept sink = Kept.fresh();

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("programs", 6));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void completeInputGivesTheSameResultsInAnyOrderAsSorted(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Click> clicks = IntStream.range(0, 200)
                .mapToObj(i -> Click.at("u" + random.nextInt(4), random.nextInt(40) * 200 + i, random.nextInt(100)))
                .toList();
        Feed shuffled = Feed.fresh().inBatchesOf(random.nextInt(10, 80));
        clicks.forEach(click -> shuffled.add(random.nextInt(3), click));
        Feed sorted = Feed.of(
                clicks.stream().sorted(Comparator.comparing(Click::time)).toArray(Click[]::new));
        Duration span = Duration.ofMillis(random.nextInt(50, 500));
        Function<RecordStream<Click>, RecordStream<?>> program = input -> switch (seed % 6) {
            case 0 ->
                windowSums(
                        windows(input, Windows.tumbling(span)).map(w -> new Click(w.key(), w.start(), w.value())),
                        1_000);
            case 1 -> windows(input, Windows.sliding(span.multipliedBy(3), span).withAllowedLateness(span));
            case 2 -> windows(input, Windows.sessions(span));
            case 3 -> runningSums(input);
            case 4 -> small(input).outerJoin(large(input), span);
            default -> small(input).joinLatest(large(input), span);
        };

        List<Object> results = all(program.apply(clicks(shuffled)), ENDLESS.withParallelism(random.nextInt(1, 4)));

        assertThat(results)
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(all(
                        program.apply(clicks(sorted)), ENDLESS.usingWatermarks().failingOnLate()));
    }

    private static RecordStream<Window<String, Long>> windows(RecordStream<Click> clicks, Windows windows) {
        return clicks.keyBy(Click::user).reduce(windows, Click::cents, Long::sum);
    }

    private static KeyedStream<String, Click> small(RecordStream<Click> clicks) {
        return clicks.filter(click -> click.cents() < 50).keyBy(Click::user);
    }

    private static KeyedStream<String, Click> large(RecordStream<Click> clicks) {
        return clicks.filter(click -> click.cents() >= 50).keyBy(Click::user);
    }

    @Test
    void anEndlessStreamByEventTimeDoesNotStartWithoutAChoice() {
        RecordStream<Click> clicks = clicks(Feed.fresh());

        for (StreamOptions silent :
                List.of(ENDLESS, ENDLESS.availableNow(), ENDLESS.untilEnd().usingWatermarks())) {
            assertThatThrownBy(() -> windowSums(clicks, 10).start("s", sink, silent.acceptingDisorder()))
                    .hasMessageContainingAll(
                            "is not started", "withDeadLetterSink", "droppingLate()", "failingOnLate()");
            assertThatThrownBy(() -> runningSums(clicks).start("s", sink, silent.droppingLate()))
                    .hasMessageContainingAll("is not started", "acceptingDisorder()", "failingOnLate()");
        }
    }

    @Test
    void aStreamWithoutLateRecordsNeedsNoChoice() {
        Feed feed = Feed.of(Click.at("a", 9, 1), Click.at("a", 0, 2));

        clicks(feed)
                .map(Click::cents)
                .union(runningSums(streams.json(feed, Click.class)))
                .union(clicks(feed)
                        .keyBy(Click::user)
                        .inArrivalOrder()
                        .reduce(Duration.ofDays(1), Click::cents, Long::sum)
                        .map(sum -> sum.second()))
                .start("s", sink, ENDLESS.availableNow())
                .await();

        assertThat(sink.records()).containsExactlyInAnyOrder(1L, 2L, 1L, 3L, 1L, 3L);
    }

    @Test
    void aRecordForAWindowThatAnEarlierRunHasClosedFailsTheLastRunUntilItIsSkipped() {
        Feed feed = Feed.of(Click.at("a", 0, 1), Click.at("a", 10, 2));
        RecordStream<Long> sums = windowSums(clicks(feed), 10);
        sums.start("s", sink, ENDLESS.availableNow().failingOnLate()).await();
        feed.add(0, Click.at("a", 5, 4), Click.at("a", 15, 8));

        StreamHandle stream = sums.start("s", sink, ENDLESS.untilEnd().skippingPoison());
        String failure = catchThrowable(stream::await).getMessage();
        stream.resumeSkipping(failure.replaceAll("(?s).*--skip (\\w+).*", "$1"));

        assertThat(failure).contains("a record is late", "offset 2", "droppingLate()");
        assertThat(stream.await().late()).isEqualTo(1);
        assertThat(sink.records()).containsExactly(1L, 10L);
    }

    @Test
    void aRecordThatWouldReachAFunctionOutOfOrderFailsTheStreamUntilThatIsAccepted() {
        RecordStream<Long> sums = runningSums(clicks(Feed.of(Click.at("a", 90, 1), Click.at("a", 50, 2))));

        assertThatThrownBy(() -> sums.start("s", sink, ENDLESS.availableNow().failingOnLate())
                        .await())
                .hasMessageContainingAll("40 ms out of order", "acceptingDisorder()");
        sums.start("s", sink, ENDLESS.availableNow().acceptingDisorder()).await();

        assertThat(sink.records()).containsExactly(1L, 3L);
    }

    @Test
    void oneFastClockMakesNoOtherRecordLateAndItsOwnRecordCounts() {
        long now = session.now().toEpochMilli();
        Feed feed = Feed.of(Click.at("fast", now + 50 * MINUTE, 100));
        RecordStream<Long> sums = windowSums(clicks(feed), MINUTE);
        sums.start("s", sink, ENDLESS.failingOnLate());
        pass(60);
        for (int minute = -3; minute < 0; minute++) {
            feed.add(0, Click.at("fast", now + 51 * MINUTE, 100), Click.at("a", now + minute * MINUTE, 1));
        }
        pass(5);
        List<Object> closed = new ArrayList<>(sink.records());

        sums.start("s", sink, ENDLESS.untilEnd()).await();

        assertThat(closed).containsExactly(1L, 1L);
        assertThat(sink.records()).containsExactly(1L, 1L, 1L, 100L, 300L);
    }

    @Test
    void aSplitThatHasOnlyFastClocksFollowsTheWallClock() {
        long start = session.now().toEpochMilli();
        Feed feed = Feed.fresh();
        windowSums(clicks(feed), MINUTE).start("s", sink, ENDLESS.failingOnLate());

        for (int second = 0; second <= 80; second += 10) {
            feed.add(0, Click.at("a", start + (second + 15) * 1_000L, 1));
            pass(10);
        }

        assertThat(sink.records()).containsExactly(5L);
    }

    @Test
    void trustedClocksCloseWindowsInTheFuture() {
        long now = session.now().toEpochMilli();
        Feed feed = Feed.of(Click.at("a", now + MINUTE, 1), Click.at("a", now + 2 * MINUTE, 2));

        windowSums(clicks(feed), MINUTE)
                .start("s", sink, ENDLESS.availableNow().failingOnLate().trustingClocks())
                .await();

        assertThat(sink.records()).containsExactly(1L);
    }
}
