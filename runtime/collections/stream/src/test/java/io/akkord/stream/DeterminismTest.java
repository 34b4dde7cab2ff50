package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.StreamFixture.Click;
import io.akkord.stream.process.ListState;
import io.akkord.stream.process.ProcessContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The results of random programs depend only on their records. {@code -Dprograms} sets the number of programs. */
public class DeterminismTest extends StreamFixture {

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("programs", 10));
    }

    /** Every change of order gives another number. */
    public static long chain(long before, long next) {
        return (31 * before + next) % 1_000_003;
    }

    /** The next operator gets other keys. */
    public static Click result(Instant time, long value) {
        return new Click("u" + value % 5, time, value);
    }

    public static Click paired(Optional<Click> left, Optional<Click> right) {
        return result(
                Instant.EPOCH,
                chain(left.map(Click::cents).orElse(1L), right.map(Click::cents).orElse(2L)));
    }

    public static void collect(Click click, ProcessContext<String, Click> context) {
        context.listState("seen").add(click.cents());
        context.setTimer(context.time().plusMillis(click.cents() % 40 - 5));
    }

    public static void report(Instant time, ProcessContext<String, Click> context) {
        ListState<Long> seen = context.listState("seen");
        context.emit(result(time, seen.get().stream().reduce(0L, DeterminismTest::chain)));
        seen.clear();
    }

    private RecordStream<Click> program(int seed, Feed left, Feed right) {
        SplittableRandom random = new SplittableRandom(seed);
        RecordStream<Click> stream = clicks(left);
        RecordStream<Click> other = random.nextInt(4) == 0 ? stream : clicks(right);
        for (int operators = random.nextInt(2, 4); operators > 0; operators--) {
            KeyedStream<String, Click> keyed =
                    (random.nextInt(4) == 0 ? stream.union(other) : stream).keyBy(Click::user);
            Duration span = Duration.ofMillis(random.nextInt(6, 30));
            stream = switch (random.nextInt(7)) {
                case 0 ->
                    keyed.reduce(Windows.sliding(span, Duration.ofMillis(6)), Click::cents, Long::sum)
                            .map(window -> result(window.start(), window.value()));
                case 1 ->
                    keyed.reduce(Windows.sessions(span), Click::cents, Long::sum)
                            .map(window -> result(window.start(), window.value()));
                case 2 ->
                    keyed.reduce(span, Click::cents, DeterminismTest::chain)
                            .map(pair -> result(Instant.EPOCH, pair.second()));
                case 3 -> keyed.process(DeterminismTest::collect, DeterminismTest::report);
                case 4 ->
                    keyed.join(other.keyBy(Click::user), span)
                            .map(pair -> paired(Optional.of(pair.first()), Optional.of(pair.second())));
                case 5 ->
                    keyed.outerJoin(other.keyBy(Click::user), span).map(pair -> paired(pair.first(), pair.second()));
                default ->
                    keyed.joinLatest(other.keyBy(Click::user), span)
                            .map(pair -> paired(Optional.of(pair.first()), pair.second()));
            };
        }
        return stream;
    }

    private static Feed randomFeed(SplittableRandom random) {
        Feed feed = Feed.fresh();
        for (int split = random.nextInt(3); split >= 0; split--) {
            int pace = random.nextInt(2, 9);
            for (long now = 0; now < 150; now += random.nextInt(pace)) {
                feed.add(
                        split,
                        Click.at(
                                "u" + random.nextInt(5),
                                3 * (now - (random.nextInt(4) == 0 ? random.nextInt(12) : 0)),
                                random.nextInt(1_000)));
            }
        }
        return feed;
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void batchesParallelismAndFailuresChangeNoResult(int seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        Feed left = randomFeed(random);
        Feed right = randomFeed(random);
        StreamOptions options = TO_THE_END.withMaxOutOfOrderness(Duration.ofMillis(random.nextInt(3) * 6L));
        Kept expected = Kept.fresh();
        StreamStatus whole = program(seed, left, right)
                .start("whole", expected, options.withParallelism(1))
                .await();

        Kept sink = Kept.fresh();
        for (int failures = 3; failures >= 0; failures--) {
            sink.failAfterNewBatch(failures > 0);
            program(seed, left.inBatchesOf(random.nextInt(5, 30)), right.inBatchesOf(random.nextInt(5, 30)))
                    .start("cut", sink, options.withParallelism(random.nextInt(1, 4)));
            pass(1);
        }
        StreamStatus cut = streams.attach("cut").await();

        assertThat(sorted(sink)).isNotEmpty().isEqualTo(sorted(expected));
        assertThat(List.of(cut.read(), cut.written(), cut.late()))
                .containsExactly(whole.read(), whole.written(), whole.late());
    }

    @Test
    void wideExchangesChangeNoResult() {
        SplittableRandom random = new SplittableRandom(1);
        KeyedStream<String, Click> left = clicks(randomFeed(random)).keyBy(Click::user);
        KeyedStream<String, Click> right = clicks(randomFeed(random)).keyBy(Click::user);
        RecordStream<?> pairs = left.join(right, Duration.ofMillis(20)).union(left.join(left, Duration.ofMillis(5)));
        Kept narrow = Kept.fresh();
        Kept wide = Kept.fresh();

        pairs.start("narrow", narrow, TO_THE_END.withParallelism(1)).await();
        pairs.start("wide", wide, TO_THE_END.withParallelism(17)).await();

        assertThat(sorted(wide)).isNotEmpty().isEqualTo(sorted(narrow));
    }

    private static List<String> sorted(Kept sink) {
        return sink.records().stream().map(String::valueOf).sorted().toList();
    }
}
