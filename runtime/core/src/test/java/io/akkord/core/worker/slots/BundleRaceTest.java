package io.akkord.core.worker.slots;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.message.Completions;
import io.akkord.core.worker.state.Outcome;
import io.akkord.core.worker.state.TaskRow;
import io.akkord.core.worker.state.WorkerGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.junit.jupiter.api.Test;

/** Slots of a bundle never run a task twice, nor before its inputs, whenever it is closed. */
class BundleRaceTest {

    private static final int ROUNDS = 3_000;
    private static final int SLOTS = 3;

    private static TaskRow row(int task) {
        return new TaskRow(
                new WorkerGraph("g", dirty -> {}),
                task,
                1,
                0,
                TaskOptions.DEFAULT,
                (byte) 0,
                0,
                new int[0],
                new byte[0]);
    }

    /** Each task with some of those before it as its inputs. */
    private static Bundle random(Random random) {
        int size = 1 + random.nextInt(Bundle.MOST);
        TaskRow[] rows = new TaskRow[size];
        long[] inputs = new long[size];
        for (int i = 0; i < size; i++) {
            rows[i] = row(i);
            for (int n = random.nextInt(3); n > 0 && i > 0; n--) {
                inputs[i] |= 1L << Math.max(0, i - 1 - random.nextInt(4));
            }
        }
        return new Bundle(rows, inputs, SLOTS, 0);
    }

    private static void work(Bundle bundle, Bundle.Share share, AtomicIntegerArray runs, AtomicIntegerArray ended) {
        TaskRow row = share.present();
        while (row != null) {
            int task = row.task();
            runs.incrementAndGet(task);
            for (int other = 0; other < task; other++) {
                Object input = share.input(other);
                assertThat(input == Bundle.ABSENT || input.equals(other)).isTrue();
            }
            if (!share.end(new Outcome(0, 1, 0, 1, task, Completions.INLINE, new byte[0]), task)) {
                return;
            }
            ended.incrementAndGet(task);
            row = share.take();
            while (row == null && !share.isOver()) {
                Thread.onSpinWait();
                row = share.take();
            }
        }
        assertThat(bundle.isExhausted()).isTrue();
    }

    @Test
    void eachTaskRunsOnceAfterItsInputsAndWhatEndedInTimeCounts() throws Exception {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        ExecutorService slots = Executors.newFixedThreadPool(SLOTS);
        try {
            for (int round = 0; round < ROUNDS; round++) {
                Bundle bundle = random(random);
                int size = bundle.rows().length;
                AtomicIntegerArray runs = new AtomicIntegerArray(size);
                AtomicIntegerArray ended = new AtomicIntegerArray(size);
                List<Future<?>> working = new ArrayList<>();
                for (Bundle.Share share = bundle.join(); share != null; share = bundle.join()) {
                    Bundle.Share joined = share;
                    working.add(slots.submit(() -> work(bundle, joined, runs, ended)));
                }
                for (int wait = random.nextInt(20_000); wait > 0; wait--) {
                    Thread.onSpinWait();
                }
                long begun = bundle.closeToBegins();
                long over = bundle.closeToEnds();
                for (Future<?> each : working) {
                    each.get();
                }
                for (int task = 0; task < size; task++) {
                    assertThat(runs.get(task))
                            .as("runs of %d, seed %d", task, seed)
                            .isEqualTo((int) (begun >>> task & 1));
                    assertThat(ended.get(task))
                            .as("ends of %d, seed %d", task, seed)
                            .isEqualTo((int) (over >>> task & 1));
                    if ((over >>> task & 1) != 0) {
                        assertThat(bundle.result(task)).isEqualTo(task);
                        assertThat(bundle.outcome(task).digest()).isEqualTo(task);
                    }
                }
            }
        } finally {
            slots.shutdownNow();
        }
    }
}
