package io.akkord.core.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.SchedulerBench;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RunHistoryTest {

    private static final GraphId ID = new GraphId("g");
    private static final int[] NONE = {};
    private static final int TASKS = 40;

    private final SchedulerBench bench = new SchedulerBench();
    private final RunHistory history = new RunHistory(ID, Stages.NONE);

    static IntStream seeds() {
        return IntStream.range(0, 30);
    }

    private void read(List<GraphEvent> events) {
        events.forEach(event -> history.accept(Math.max(0, history.lastEvent()) + 1, 0, event));
    }

    private void runWithMishaps(SplittableRandom random) {
        int[][] inputs = IntStream.range(0, TASKS)
                .mapToObj(task -> task < 10 ? NONE : new int[] {random.nextInt(task), random.nextInt(task)})
                .toArray(int[][]::new);
        bench.submit(
                TaskOptions.DEFAULT,
                GraphOptions.DEFAULT,
                true,
                IntStream.range(0, TASKS).toArray(),
                inputs);
        bench.join("first");
        for (int step = 0; step < 60; step++) {
            String worker = bench.present.keySet().iterator().next();
            int what = random.nextInt(20);
            if (what == 0) {
                bench.leave(worker);
                bench.join("w" + step);
            } else if (what == 1) {
                bench.scheduler.futures().cancel(random.nextInt(TASKS));
                bench.decide();
            } else if (what < 5) {
                bench.scheduler.futures().retry("0-" + random.nextInt(TASKS));
                bench.decide();
            } else if (bench.scheduler.status(ID).dispatched() > 0 && what == 5) {
                bench.fail(worker, bench.firstRunnable());
            } else if (bench.scheduler.status(ID).dispatched() > 0) {
                bench.complete(worker, Completions.INLINE, bench.firstRunnable());
            }
        }
        bench.scheduler.interventions().cancel("enough", 0);
        bench.decide();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void eachMomentIsWhatAReplayUpToItsEventGives(int seed) {
        runWithMishaps(new SplittableRandom(seed));
        read(bench.journal);

        GraphState replayed = new GraphState();
        for (int event = 1; event <= bench.journal.size(); event++) {
            replayed.apply(bench.journal.get(event - 1));
            RunHistory.Moment moment = history.after(event);
            assertThat(moment.status()).isEqualTo(replayed.status(ID, 1));
            assertThat(IntStream.range(0, moment.phases().length)
                            .mapToObj(task -> Phase.values()[moment.phases()[task]]))
                    .as("after %s", bench.journal.get(event - 1))
                    .containsExactlyElementsOf(IntStream.range(0, replayed.taskCount())
                            .mapToObj(task -> Phase.of(replayed.view(), task))
                            .toList());
        }
    }

    /** Tasks without inputs that one worker has run, each from the first of two numbers to the second. */
    private void ran(int... micros) {
        int[] tasks = IntStream.range(0, micros.length / 2).toArray();
        bench.submit(IntStream.of(tasks).mapToObj(task -> NONE).toArray(int[][]::new));
        bench.join("a");
        Completions done = SchedulerBench.completions(
                Completions.INLINE, IntStream.of(tasks).map(task -> 1).toArray(), tasks);
        int[] lengths = IntStream.of(tasks)
                .map(task -> micros[2 * task + 1] - micros[2 * task])
                .toArray();
        long[] starts = IntStream.of(tasks).mapToLong(task -> micros[2 * task]).toArray();
        read(bench.journal);
        read(List.of(new GraphEvent.TasksCompleted(
                new int[tasks.length],
                new Completions(
                        tasks,
                        done.attempts(),
                        starts,
                        lengths,
                        done.waitMicros(),
                        done.sizes(),
                        done.digests(),
                        done.places(),
                        done.inlineLengths(),
                        done.inline()))));
    }

    @Test
    void runsTakeTheLowestFreeLaneInTheOrderOfTheirStarts() {
        ran(30, 40, 0, 30, 10, 50);
        List<List<Integer>> lanes = new ArrayList<>();

        history.runs().forEach(run -> lanes.add(List.of(run.task(), run.lane())));

        assertThat(lanes).containsExactly(List.of(1, 0), List.of(2, 1), List.of(0, 0));
        assertThat(new Speedups(history, history.lastEvent()).pathMicrosWithHalfOf(0))
                .isEqualTo(20);
    }

    @Test
    void runsThatAreNarrowerThanAStepAreOneBar() {
        ran(0, 2, 3, 5, 6, 9, 20, 90);

        assertThat(Bars.of(history.runs(), 0, 100, 10))
                .extracting(bar -> List.of((long) bar.count(), bar.endMicros()))
                .containsExactly(List.of(3L, 9L), List.of(1L, 90L));
        assertThat(Bars.of(history.runs(), 4, 10, 10))
                .extracting(bar -> bar.first().task())
                .containsExactly(1, 2);
    }

    @Test
    void ofALargeGraphTheNearestTasksAreShown() {
        bench.submit(IntStream.range(0, 9)
                .mapToObj(task -> task == 0 ? NONE : new int[] {task - 1})
                .toArray(int[][]::new));
        read(bench.journal);

        assertThat(history.shape().around(4, 3)).containsExactly(3, 4, 5);
        assertThat(history.shape().depthOf(8)).isEqualTo(8);
    }
}
