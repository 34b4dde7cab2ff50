package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.stream.value.WindowResult;
import io.akkord.stream.value.WindowResult.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Random windows beside {@link WindowModel}. {@code -Dprograms} sets their number. */
public class RandomWindowsTest extends StreamFixture {

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("programs", 4));
    }

    private RecordStream<WindowResult<String, List<Long>>> timed(Feed feed, Windows windows) {
        return clicks(feed).keyBy(Click::user).reduceWithTiming(windows, WindowModel::listOf, WindowModel::merge);
    }

    /** Each early result must have a part of the records of the next result. */
    private static void removeEarlyResults(List<Object> results) {
        while (((WindowResult<?, ?>) results.get(0)).timing() == Timing.EARLY) {
            WindowResult<?, ?> early = (WindowResult<?, ?>) results.remove(0);
            WindowResult<?, ?> next = (WindowResult<?, ?>) results.get(0);
            assertThat(List.<Object>copyOf((List<?>) next.value())).containsAll((List<?>) early.value());
            assertThat(next.count()).isGreaterThanOrEqualTo(early.count() + (next.timing() == Timing.EARLY ? 1 : 0));
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void batchesParallelismFailuresAndEarlyResultsChangeNoUpdate(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        WindowModel model = WindowModel.random(random, seed % 3 > 0, seed % 4 != 2);
        Feed feed = Feed.fresh();
        Kept sink = Kept.fresh();

        for (int part = 0; part < 3; part++) {
            model.fill(feed, 20 * part, 20 * part + 20);
            sink.failAfterNewBatch(random.nextBoolean());
            Windows windows =
                    random.nextBoolean() ? model.windows().withEarlyResults(Duration.ofMillis(1)) : model.windows();
            timed(feed.inBatchesOf(random.nextInt(5, 30)), windows)
                    .start("cut", sink, model.options().withParallelism(random.nextInt(1, 4)));
            pass(1);
        }
        sink.failAfterNewBatch(false);
        StreamStatus end = timed(feed, model.windows())
                .start("cut", sink, model.options().untilEnd())
                .await();

        Map<String, List<Object>> windows = WindowModel.byWindow(sink.records());
        windows.values().forEach(RandomWindowsTest::removeEarlyResults);
        assertThat(windows).isEqualTo(WindowModel.byWindow(model.results()));
        assertThat(end.late()).isEqualTo(model.late());
    }
}
