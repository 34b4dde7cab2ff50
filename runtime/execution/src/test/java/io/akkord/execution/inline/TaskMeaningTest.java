package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation0;
import io.akkord.api.Operation1;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.Workflow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which tasks a program has built, and with which values. */
class TaskMeaningTest {

    private static final AtomicInteger CALLS = new AtomicInteger();
    private static final List<String> UNDONE = new CopyOnWriteArrayList<>();

    @AutoClose
    private final Session session = new InlineSession();

    private static int count(int unused) {
        return CALLS.incrementAndGet();
    }

    private static int sum(int[] values) {
        return Arrays.stream(values).sum();
    }

    @Test
    void equalCallsOfARandomFunctionGiveAsManySamples() {
        assertThat(session.compute(Stream.generate(() -> Task.call(UUID::randomUUID))
                        .limit(50)
                        .toList()))
                .doesNotHaveDuplicates();
        assertThat(session.compute(Stream.generate(() -> Task.call(TaskMeaningTest::count, 0))
                        .limit(50)
                        .toList()))
                .doesNotHaveDuplicates();
    }

    @Test
    void anArgumentThatCouldNotBeSerializedWhenItsTaskWasBuiltMustNotChange() {
        List<Object> values = new ArrayList<>(List.of(Thread.currentThread()));
        Task<Integer> size = Task.call(List::size, values);
        values.clear();

        assertThatThrownBy(() -> session.compute(size))
                .hasMessageContainingAll("has changed since its task was built", "a copy");
    }

    private static Task<Integer> fibonacci(int n) {
        return n < 2
                ? Task.literal(n)
                : Task.combine(TaskMeaningTest::add, fibonacci(n - 1), fibonacci(n - 2))
                        .mergeable()
                        .withPriority(1);
    }

    private static int add(int one, int other) {
        CALLS.incrementAndGet();
        return one + other;
    }

    @Test
    void aRecursionOfMergeableTasksRunsEachCallOnce() {
        CALLS.set(0);

        assertThat(session.compute(fibonacci(12))).isEqualTo(144);
        assertThat(CALLS).hasValue(11);
    }

    @Test
    void equalTasksWithOneKeyAreOneTask() {
        List<Task<Integer>> both = Stream.generate(
                        () -> Task.call(TaskMeaningTest::count, 0).withKey("draw"))
                .limit(2)
                .toList();

        assertThat(session.compute(both).stream().distinct()).hasSize(1);
    }

    private static Task<Integer> chain(Operation1<Integer, Integer> first) {
        return Task.call(first, 3).map(Math::abs);
    }

    private static Operation1<Integer, Integer> times(int factor) {
        return n -> n * factor;
    }

    @Test
    void aNameIsRefusedIfOnlyAStepOfAFusedChainDiffers() {
        assertThat(session.compute("chain", chain(times(2)))).isEqualTo(6);

        assertThatThrownBy(() -> session.compute("chain", chain(times(5))))
                .hasMessageContaining("has captured different values");
        assertThatThrownBy(() -> session.compute("chain", chain(Math::negateExact)))
                .hasMessageContaining("calls Math.negateExact");
    }

    @Test
    void twoEqualWaitsNeedTwoSignals() {
        GraphHandle<List<String>> both = session.submit(
                "four-eyes",
                Task.gather(Stream.generate(
                                () -> Task.literal("order").flatMap(_ -> Task.awaiting("approved", String.class)))
                        .limit(2)
                        .toList()));

        session.signal("four-eyes", "approved", "Ada");
        assertThat(both.result().toCompletableFuture()).isNotDone();
        session.signal("four-eyes", "approved", "Bob");
        assertThat(both.await()).containsExactlyInAnyOrder("Ada", "Bob");
    }

    @Test
    void oneTaskObjectHasOneResultInAllSubmissionsToAnOpenGraph() {
        Task<Integer> draw = Task.call(TaskMeaningTest::count, 0);
        try (OpenGraph graph = session.open()) {
            int first = graph.submit(draw.map(n -> n + 1)).await();

            assertThat(graph.submit(draw.map(n -> n - 1)).await()).isEqualTo(first - 2);
            assertThat(graph.submit(Task.call(TaskMeaningTest::count, 0)).await())
                    .isEqualTo(first);
        }
    }

    private record Scale(int[] factors) implements Operation1<Integer, Integer> {
        @Override
        public Integer apply(Integer value) {
            return value * sum(factors);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100_000})
    void aReusedBufferHasInEachTaskTheValuesThatItHadThen(int size) {
        int[] buffer = new int[size];
        List<Integer> list = new ArrayList<>();
        List<Task<Integer>> tasks = new ArrayList<>();
        for (int round = 1; round <= 2; round++) {
            Arrays.fill(buffer, round);
            list.add(round);
            tasks.add(Task.call(TaskMeaningTest::sum, buffer));
            tasks.add(Task.literal(buffer).map(TaskMeaningTest::sum));
            tasks.add(Task.call(() -> sum(buffer) + list.size()));
            tasks.add(Task.call(new Scale(buffer), 1));
        }
        Arrays.fill(buffer, 0);
        list.clear();

        assertThat(session.compute(tasks))
                .containsExactly(size, size, size + 1, size, 2 * size, 2 * size, 2 * size + 2, 2 * size);
    }

    private static Task<List<Integer>> moves(int[] board) {
        List<Task<Integer>> tasks = new ArrayList<>();
        for (int move = 1; move <= 3; move++) {
            board[0] = move;
            tasks.add(Task.call(TaskMeaningTest::sum, board));
            board[0] = 0;
        }
        return Task.gather(tasks);
    }

    @Test
    void aLargeInputThatIsChangedAndChangedBackIsNotTakenForTheInput() {
        assertThat(session.compute(Task.call(int[]::new, 10_000).flatMap(TaskMeaningTest::moves)))
                .containsExactly(1, 2, 3);
    }

    @Test
    void oneFunctionHasInEachTaskTheLargeCapturedValueThatItHadThen() {
        int[] large = new int[10_000];
        Operation0<Integer> total = () -> sum(large);
        List<Task<Integer>> tasks = new ArrayList<>();
        for (int step = 0; step < 4; step++) {
            large[0] = step;
            tasks.add(Task.call(total));
            large[0] = 0;
        }
        large[1] = 9;

        assertThat(session.compute(tasks)).containsExactly(0, 1, 2, 3);
    }

    @Test
    void aFunctionWhoseLargeCapturedValueChangesAfterManyTasksHaveSharedItIsRefused() {
        int[] large = new int[500_000];
        Operation1<Integer, Integer> lookUp = index -> large[index];
        List<Task<Integer>> tasks = IntStream.range(0, 50)
                .mapToObj(index -> Task.call(lookUp, index))
                .toList();
        large[0] = 1;

        assertThatThrownBy(() -> session.compute(tasks))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("pass it as an argument");
    }

    @Test
    void aViewOfAListOutlivesTheList() {
        List<Integer> batch = new ArrayList<>(List.of(1, 2));
        Task<Integer> size = Task.call((List<Integer> values) -> values.size(), batch.subList(0, 1));
        batch.clear();

        assertThat(session.compute(size)).isOne();
    }

    private static void book(List<String> items) {}

    private static void release(List<String> items) {
        UNDONE.addAll(items);
    }

    @Workflow("meaning-batches")
    static void batches() {
        Saga.run(saga -> {
            List<String> batch = new ArrayList<>();
            for (String item : List.of("a", "b")) {
                batch.add(item);
                saga.step(Task.run(TaskMeaningTest::book, batch), Task.run(TaskMeaningTest::release, batch));
                batch.clear();
            }
            throw new IllegalStateException("sold out");
        });
    }

    @Test
    void anUndoGetsTheListThatItsStepHad() {
        assertThatThrownBy(() -> session.compute(Task.run(TaskMeaningTest::batches)))
                .isInstanceOf(TaskFailedException.class);

        assertThat(UNDONE).containsExactly("b", "a");
    }
}
