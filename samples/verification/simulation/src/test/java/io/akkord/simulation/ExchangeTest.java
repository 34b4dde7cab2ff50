package io.akkord.simulation;

import static io.akkord.simulation.CompiledWork.producer;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.Parts;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.Task;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.simulation.scenario.ClusterSpec;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Bytes that move between simulated workers where inputs name parts. */
class ExchangeTest {

    private static final long MEGA = 1 << 20;

    private static long bytesMoved(Task<?> output, int workers, GraphOptions options) {
        return SimulatedRun.of(
                        CompiledWork.of(output, options), ClusterSpec.of(workers, 1), options, SchedulerSettings.USUAL)
                .checked()
                .run()
                .bytesMoved();
    }

    @ParameterizedTest
    @EnumSource(ShardingStrategy.class)
    void anExchangeMovesEachByteAboutOnce(ShardingStrategy strategy) {
        List<Task<Parts<Integer>>> producers = IntStream.range(0, 32)
                .mapToObj(each -> producer(each, 64 * MEGA))
                .toList();
        long moved =
                bytesMoved(Task.gather(Parts.exchange(producers, 64)), 8, GraphOptions.DEFAULT.withSharding(strategy));
        assertThat(moved / (32.0 * 64 * MEGA)).isLessThan(1.1);
    }

    @Test
    void aSmallPartOfALargeResultGoesToWhereALargerInputIs() {
        Task<Boolean> reader =
                Task.combine(Objects::equals, Task.part(producer(0, 100 * MEGA), 99), producer(1, 10 * MEGA));
        assertThat(bytesMoved(reader, 2, GraphOptions.DEFAULT)).isEqualTo(MEGA);
    }

    @Test
    void morePartsThanOneFetchTakesComeByMore() {
        int count = 2 * PartColumn.MOST_FETCHED + 1;
        List<Task<Integer>> parts = Stream.of(producer(0, count * MEGA), producer(1, count * MEGA))
                .flatMap(whole -> IntStream.range(0, count).mapToObj(index -> Task.part(whole, index)))
                .toList();
        assertThat(bytesMoved(Task.gather(parts), 2, GraphOptions.DEFAULT)).isEqualTo(count * MEGA);
    }
}
