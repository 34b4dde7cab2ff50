package io.akkord.core.supervisor.dispatch;

import static io.akkord.core.message.Completions.HELD;
import static io.akkord.core.message.Completions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.TaskOptions;
import io.akkord.core.quota.SlotShare;
import io.akkord.core.supervisor.SchedulerBench;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SlotShareTest {

    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();
    private final SlotShare share = bench.scheduler.share();

    private int underWay() {
        return IntStream.range(0, bench.view().workers().count())
                .map(bench.view().workers()::inFlight)
                .sum();
    }

    @Test
    void withoutAShareNothingGoesAndTheStatusSaysWhy() {
        share.limit(0);
        bench.submit(NONE, NONE, NONE);
        bench.join("a");

        assertThat(underWay()).isZero();
        assertThat(share.wantsMore()).isTrue();
        assertThat(bench.scheduler.status(new GraphId("g")).message().orElseThrow())
                .contains("slots that its owner may use");
    }

    @Test
    void nothingGoesAheadOfItsInputsNorIsASlotWantedForIt() {
        share.limit(3);
        bench.submit(NONE, new int[] {0}, new int[] {1});
        bench.join("a");

        assertThat(bench.dispatched("a")).containsExactly(0);
        assertThat(share.taken()).isOne();
        assertThat(share.wantsMore()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(ShardingStrategy.class)
    void underAShareThatComesAndGoesEverythingGetsDoneWithinIt(ShardingStrategy strategy) {
        SplittableRandom random = new SplittableRandom(strategy.ordinal());
        int[][] inputs = new int[80][];
        for (int task = 0; task < inputs.length; task++) {
            inputs[task] = task < 12 ? NONE : new int[] {random.nextInt(task), random.nextInt(task)};
        }
        share.limit(0);
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT.withSharding(strategy), false, NONE, inputs);
        bench.join("a");
        bench.join("b");
        for (int step = 0; step < 400 && !bench.scheduler.isEnded(); step++) {
            int slots = random.nextInt(4);
            int before = underWay();
            share.limit(slots);
            if (before == 0) {
                assertThat(share.wantsMore()).isTrue();
                bench.decide();
            } else {
                int task = bench.firstRunnable();
                bench.complete(
                        bench.view().workers().id(bench.view().tasks().worker(task)),
                        step % 3 == 0 ? HELD : INLINE,
                        task);
            }
            assertThat(underWay()).isLessThanOrEqualTo(Math.max(slots, before - 1));
        }

        assertThat(bench.view().counts().recorded()).isEqualTo(inputs.length);
    }
}
