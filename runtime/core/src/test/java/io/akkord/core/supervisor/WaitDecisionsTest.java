package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Schedule;
import io.akkord.api.Task;
import io.akkord.core.await.Arrival;
import io.akkord.core.await.Given;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.LiteralBlock;
import io.akkord.core.graph.compiler.FakeEncoder;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.core.supervisor.state.TaskTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WaitDecisionsTest {

    private static final List<String> TEXT = List.of("java.lang.String", "java.lang.Object");
    private static final long MINUTE = 60_000;

    private SchedulerBench bench = new SchedulerBench();

    private void submit(boolean open, List<? extends Task<?>> outputs) {
        GraphSegment segment = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT)
                .extend(Graph.of(outputs).outputs());
        bench.submit(segment, GraphOptions.DEFAULT, open).join("a");
    }

    private List<Integer> dispatchedAt(long wallMillis) {
        bench.wallMillis = wallMillis;
        bench.decide();
        return bench.dispatched("a");
    }

    private Optional<String> signal(int id) {
        GraphEvent.SignalReceived signal =
                new GraphEvent.SignalReceived(id, "go", Given.of(new byte[] {(byte) id}), bench.wallMillis);
        return bench.scheduler.waits().signal(signal, TEXT);
    }

    private Arrival arrivalOf(int task) {
        return Arrival.in(LiteralBlock.decode(bench.view().waits().literals(task)))
                .orElseThrow();
    }

    private void restart() {
        bench.crash();
        bench.inventory("a", new int[0], new int[0], new int[0]);
    }

    @Test
    void aDelayCountsFromTheRecordOfItsInputWhoeverSupervises() {
        submit(false, List.of(Task.call(() -> 1L).delayedBy(Duration.ofSeconds(10))));
        assertThat(bench.dispatched("a")).containsExactly(0);
        bench.wallMillis = 5_000;
        bench.complete("a", Completions.INLINE, 0);

        bench.wallMillis = 9_000;
        restart();

        assertThat(bench.scheduler.waits().nextDueMillis()).isEqualTo(15_000);
        assertThat(dispatchedAt(14_999)).isEmpty();
        assertThat(dispatchedAt(15_000)).containsExactly(1);
    }

    @Test
    void aGraphThatOnlyWaitsIsPassivatedAndGoesOnWithoutItsOldWorker() {
        submit(false, List.of(Task.call(() -> 1L).delayedBy(Duration.ofHours(1))));
        assertThat(passivates()).as("while a task runs").isFalse();
        bench.complete("a", Completions.INLINE, 0);

        assertThat(passivates()).isTrue();

        assertThat(bench.sent("a", ToWorker.CloseGraph.class)).hasSize(1);
        assertThat(GraphState.fromSnapshot(bench.state.toSnapshot())
                        .view()
                        .passivation()
                        .orElseThrow()
                        .untilMillis())
                .isEqualTo(60 * MINUTE);
        bench.present.clear();
        bench.wallMillis = 60 * MINUTE;
        bench.crash();
        bench.join("b");
        assertThat(bench.scheduler.missingWorkers()).isEmpty();
        assertThat(bench.dispatched("b")).containsExactly(1);
    }

    @Test
    void aGraphStaysThatWouldLoseAResultOrHasToAskOrIsSoonDue() {
        submit(false, List.of(Task.call(() -> 1L).delayedBy(Duration.ofHours(1))));
        bench.complete("a", Completions.HELD, 0);
        assertThat(passivates()).isFalse();
        for (Task<?> task : List.of(Task.of(new GraphId("other"), "model"), Task.after(Duration.ofMinutes(1)))) {
            bench = new SchedulerBench();
            submit(false, List.of(task));
            assertThat(passivates()).isFalse();
        }
    }

    private boolean passivates() {
        bench.scheduler.passivation().propose(MINUTE);
        bench.decide();
        return bench.view().passivation().isPresent();
    }

    @Test
    void aCancelledTaskTakesNoSignalUntilItIsRetried() {
        submit(true, List.of(Task.awaiting("go", String.class).withKey("first"), Task.awaiting("go", String.class)));
        bench.scheduler.futures().cancel("first");
        signal(1);
        signal(2);
        assertThat(dispatchedAt(0)).containsExactly(1);
        bench.complete("a", Completions.INLINE, 1);

        bench.scheduler.futures().retry("first");

        assertThat(dispatchedAt(0)).containsExactly(0);
        assertThat(arrivalOf(0).given().inline()).containsExactly(2);
    }

    @Test
    void aCheckpointedResultWithAKeyOutlastsCompactionsForOtherGraphsToRead() {
        Task<Long> kept = Task.call(() -> 1L).withKey("kept").checkpointed();
        submit(true, List.of(kept.map(value -> value)));
        bench.complete("a", Completions.INLINE, 0, 1);
        bench.scheduler.compaction().record(Map.of(), 0);
        bench.decide();

        assertThat(bench.scheduler.compaction().wanted()).contains(0);
    }

    @Test
    void eachLifeAsksForAResultUntilOneHasTakenIt() {
        submit(false, List.of(Task.of(new GraphId("other"), "model")));
        bench.crash();
        assertThat(bench.instructions).hasAtLeastOneElementOfType(Instruction.TakeResult.class);
        int number = bench.scheduler.waits().numberToStore();
        bench.scheduler.waits().taken(0, Given.inStore(number, 7));
        bench.decide();

        bench.crash();

        assertThat(bench.instructions).doesNotHaveAnyElementsOfTypes(Instruction.TakeResult.class);
        assertThat(bench.state.checkpointed()).isEqualTo(Map.of(number, 7));
        assertThat(bench.scheduler.waits().numberToStore()).isGreaterThan(number);
    }

    @Test
    void aRunIsSubmittedInEachLifeUntilThatIsRecordedAndOfMissedOnesTheLast() {
        submit(false, List.of(Task.awaiting("never", String.class)));
        bench.scheduler.runs().set(Schedule.every("* * * * *"), new byte[] {1}, 0);
        dispatchedAt(MINUTE);
        assertThat(runs()).containsExactly(MINUTE);

        bench.wallMillis = 10 * MINUTE + 5;
        bench.crash();
        assertThat(runs()).containsExactly(MINUTE);
        bench.scheduler.runs().submitted("");
        bench.decide();
        assertThat(runs()).containsExactly(10 * MINUTE);
        bench.scheduler.runs().submitted("");
        bench.decide();

        bench.wallMillis = 9 * MINUTE;
        bench.crash();
        assertThat(runs()).isEmpty();
        assertThat(GraphState.fromSnapshot(bench.state.toSnapshot())
                        .view()
                        .schedule()
                        .nextDueMillis())
                .isEqualTo(11 * MINUTE);
    }

    private List<Long> runs() {
        return bench.instructions.stream()
                .flatMap(
                        each -> each instanceof Instruction.SubmitRun run ? Stream.of(run.dueMillis()) : Stream.empty())
                .toList();
    }

    @Test
    void whateverDiesNoTimerIsEarlyAndEachSignalIsTakenOnceInItsOrder() {
        for (int seed = 0; seed < 60; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            bench = new SchedulerBench();
            List<Task<?>> tasks =
                    Stream.<Task<?>>generate(() -> draw(random)).limit(12).toList();
            submit(false, tasks);
            int acknowledged = 0;
            for (int step = 0; step < 5_000 && !bench.view().isEnded(); step++) {
                acknowledged = step(random, acknowledged);
                assertThat(tasks().filter(task -> bench.view().tasks().attempt(task) > 0)
                                .mapToObj(this::arrivalOf))
                        .as("seed %d", seed)
                        .allMatch(arrival -> arrival.given().hasValue() || arrival.dueMillis() <= bench.wallMillis);
                assertThat(GraphState.fromSnapshot(bench.state.toSnapshot()).toSnapshot())
                        .as("seed %d", seed)
                        .isEqualTo(bench.state.toSnapshot());
            }
            int[] taken = tasks().mapToObj(task -> arrivalOf(task).given())
                    .filter(Given::hasValue)
                    .mapToInt(given -> given.inline()[0])
                    .toArray();
            assertThat(bench.view().outcome()).as("seed %d", seed).isEqualTo(GraphStatus.State.COMPLETED);
            assertThat(taken)
                    .as("seed %d", seed)
                    .isEqualTo(IntStream.rangeClosed(
                                    1, acknowledged - bench.view().waits().untakenSignals())
                            .toArray());
        }
    }

    private IntStream tasks() {
        return IntStream.range(0, bench.view().tasks().count());
    }

    private static Task<?> draw(SplittableRandom random) {
        Duration time = Duration.ofMillis(random.nextInt(1000));
        return switch (random.nextInt(4)) {
            case 0 -> Task.after(time);
            case 1 -> Task.awaiting("go", String.class, time);
            case 2 -> Task.awaiting("go", String.class).delayedBy(time);
            default -> Task.awaiting("go", String.class);
        };
    }

    /** Gives the number of the last signal that was acknowledged. */
    private int step(SplittableRandom random, int acknowledged) {
        switch (random.nextInt(6)) {
            case 0 -> {
                int id = Math.max(1, acknowledged + random.nextInt(2));
                assertThat(signal(id)).isEmpty();
                bench.decide();
                return id;
            }
            case 1 -> {
                signal(acknowledged + 1);
                restart();
            }
            case 2 -> dispatchedAt(bench.wallMillis + random.nextInt(200));
            case 3 -> {
                bench.leave("a");
                bench.join("a");
            }
            default ->
                tasks().filter(task -> bench.view().tasks().has(task, TaskTable.DISPATCHED))
                        .findFirst()
                        .ifPresent(task -> bench.complete("a", Completions.INLINE, task));
        }
        return acknowledged;
    }
}
