package io.akkord.core.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.SchedulerBench;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProfilerTest {

    private static final GraphId ID = new GraphId("g");
    private static final int[] NONE = {};
    private static final long SUBMITTED = 1_000_000;

    private final Profiler profiler = new Profiler();
    private long events;

    private void at(long milli, GraphEvent event) {
        profiler.accept(++events, SUBMITTED + milli, event);
    }

    private void submit(int[]... inputs) {
        byte[] bytes = SegmentCodec.encode(SchedulerBench.segment(0, inputs, NONE, TaskOptions.DEFAULT));
        at(0, new GraphEvent.EpochStarted(1, "here", SUBMITTED));
        at(0, new GraphEvent.GraphPart(0, 0, bytes));
        at(0, new GraphEvent.GraphSubmitted(1, SegmentCodec.digest(bytes), GraphOptions.DEFAULT, false, SUBMITTED, 0));
    }

    private void join(long milli, int worker, int slots) {
        at(milli, new GraphEvent.WorkerSeen(worker, "w" + worker, "node"));
        adopt(milli, worker, slots);
    }

    private void adopt(long milli, int worker, int slots) {
        at(milli, new GraphEvent.WorkerAdopted(worker, "node", List.of(), slots, Map.of(), 0));
    }

    /** Times are milliseconds after the submission. */
    private void run(int task, int worker, int start, int end, long bytes) {
        int[] one = {1};
        at(start, new GraphEvent.TasksDispatched(new int[] {task}, new int[] {worker}, one, new byte[1], one, one));
        Completions done = new Completions(
                new int[] {task},
                one,
                new long[] {(SUBMITTED + start) * 1000},
                new int[] {(end - start) * 1000},
                one,
                new long[] {bytes},
                one,
                new byte[] {Completions.CHECKPOINT},
                new int[1],
                new byte[0]);
        at(end, new GraphEvent.TasksCompleted(new int[] {worker}, done));
    }

    private void end(long milli) {
        at(milli, new GraphEvent.GraphCompleted(GraphStatus.State.COMPLETED, "", SUBMITTED + milli));
    }

    @Test
    void aResultMovesOnceToEachOtherWorkerThatReadsItAndSlotsIdleWhileTheyAreThere() {
        submit(NONE, new int[] {0}, new int[] {0, 0}, new int[] {1, 2});
        join(0, 0, 1);
        run(0, 0, 0, 10, 1000);
        join(10, 1, 2);
        run(1, 1, 10, 30, 200);
        run(2, 1, 10, 80, 30);
        run(3, 0, 80, 100, 4);
        end(100);
        at(5000, new GraphEvent.EpochStarted(2, "here", SUBMITTED + 5000));

        GraphProfile profile = profiler.profile(ID);

        assertThat(profile.wallMicros()).isEqualTo(100_000);
        assertThat(profile.criticalPath().longest())
                .extracting(GraphProfile.Step::runMicros)
                .containsExactly(10_000L, 70_000L, 20_000L);
        assertThat(profile.operations())
                .containsExactly(new GraphProfile.Operation("A.f", 4, 120_000, 70_000, 4, 1234));
        assertThat(profile.workers())
                .containsExactly(
                        new GraphProfile.Worker("w0", "node", 1, 2, 30_000, 70_000, 230),
                        new GraphProfile.Worker("w1", "node", 2, 2, 90_000, 90_000, 1000));
        assertThat(profile.notes()).isEmpty();
    }

    @Test
    void slotsAreNotIdleOnceTheirWorkerIsLostNorWhileThereIsNoSupervisor() {
        submit(NONE, NONE);
        join(0, 0, 1);
        join(0, 1, 1);
        run(0, 0, 0, 10, 1);
        at(20, new GraphEvent.WorkerLost(1, NONE, new byte[0]));
        at(900, new GraphEvent.EpochStarted(2, "here", SUBMITTED + 900));
        adopt(905, 0, 1);
        run(1, 0, 910, 920, 1);

        GraphProfile profile = profiler.profile(ID);

        assertThat(profile.workers())
                .extracting(GraphProfile.Worker::idleMicros)
                .containsExactly(15_000L, 20_000L);
        assertThat(profile.notes()).singleElement().asString().contains("has not ended");
    }

    @Test
    void aGraphOfWhichNothingHasRunHasAnEmptyProfile() {
        submit(NONE);

        GraphProfile profile = profiler.profile(ID);

        assertThat(profile.criticalPath()).isEqualTo(new GraphProfile.Path(0, 0, List.of()));
        assertThat(profile.operations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void theCriticalPathIsTheLongestOfAllPaths(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int[][] inputs = IntStream.range(0, 25)
                .mapToObj(task -> task == 0
                        ? NONE
                        : random.ints(random.nextInt(4), 0, task).toArray())
                .toArray(int[][]::new);
        int[] millis = random.ints(inputs.length, 0, 50).toArray();
        submit(inputs);
        join(0, 0, 1);
        for (int task = 0; task < inputs.length; task++) {
            run(task, 0, 50 * task, 50 * task + millis[task], 1);
        }

        long longest = IntStream.range(0, inputs.length)
                .flatMap(task -> allPathsTo(task, inputs, millis))
                .max()
                .orElseThrow();

        assertThat(profiler.profile(ID).criticalPath().runMicros()).isEqualTo(longest * 1000);
    }

    private static IntStream allPathsTo(int task, int[][] inputs, int[] millis) {
        IntStream before = IntStream.of(inputs[task]).flatMap(input -> allPathsTo(input, inputs, millis));
        return IntStream.concat(IntStream.of(0), before).map(length -> length + millis[task]);
    }
}
