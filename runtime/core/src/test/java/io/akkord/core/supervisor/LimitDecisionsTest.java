package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How many tasks with limits go to a worker that holds them all back. */
class LimitDecisionsTest {
    private static final int TASKS = 400;

    private final SchedulerBench bench = new SchedulerBench();
    private final List<Integer> dispatched = new ArrayList<>();

    private void submit(IntFunction<TaskOptions> options) {
        bench.submitRows(
                IntStream.range(0, TASKS).mapToObj(options).toList(),
                IntStream.range(0, TASKS).toArray(),
                new int[TASKS][0]);
        bench.join("a");
        holdBack();
    }

    private void holdBack() {
        while (dispatched.addAll(bench.dispatched("a"))) {
            int[] tasks = dispatched.stream().mapToInt(Integer::intValue).toArray();
            bench.scheduler.received(
                    bench.number("a"),
                    new ToSupervisor.HeldBack(
                            tasks, Arrays.stream(tasks).map(task -> 1).toArray()));
            bench.decide();
        }
    }

    private static TaskOptions ofCustomer(int customer) {
        return TaskOptions.DEFAULT.withLimit("customer-" + customer, 1);
    }

    @Test
    void thoseWithTheSameLimitsShareTheirRoomWhateverTheirOtherOptions() {
        submit(task -> ofCustomer(0).withPriority(task));

        assertThat(dispatched).hasSize(2);
    }

    @Test
    void thoseWithLimitsOfTheirOwnAreBoundedAndFollowAsOthersEnd() {
        submit(LimitDecisionsTest::ofCustomer);
        assertThat(dispatched).hasSize(64);

        for (int next = 0; next < TASKS; next++) {
            bench.complete("a", Completions.INLINE, dispatched.get(next));
            holdBack();
        }
        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Test
    void aFewMoreFollowAfterASecondInWhichNoneHasEnded() {
        submit(LimitDecisionsTest::ofCustomer);
        bench.now += Duration.ofSeconds(1).toNanos();
        bench.decide();
        holdBack();

        assertThat(dispatched).hasSize(66);
    }

    @Test
    void whatABodyCallsForIsNotBehindThem() {
        submit(LimitDecisionsTest::ofCustomer);
        byte[] tasks = SegmentCodec.encode(SchedulerBench.segment(0, new int[1][0], new int[] {0}, ofCustomer(TASKS)));
        bench.scheduler.received(
                bench.number("a"), new ToSupervisor.Called(new CallId(dispatched.get(0), 1, 2, 0), 1, tasks));
        bench.decide();
        holdBack();

        assertThat(dispatched).contains(TASKS);
    }
}
