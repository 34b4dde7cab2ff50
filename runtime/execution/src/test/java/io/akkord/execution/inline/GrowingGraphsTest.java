package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Parts;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskFuture;
import io.akkord.execution.loop.EventLoop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a task returned becomes part of its graph; the same programs run on clusters. */
class GrowingGraphsTest {

    private final Session session = new InlineSession();

    @AfterEach
    void close() {
        session.close();
    }

    static Task<Long> fibonacci(int n) {
        return n < 2
                ? Task.literal((long) n)
                : Task.combine(
                        Long::sum,
                        Task.literal(n - 1).flatMap(GrowingGraphsTest::fibonacci),
                        Task.literal(n - 2).flatMap(GrowingGraphsTest::fibonacci));
    }

    @Test
    void aTaskThatReturnsTasksHasTheResultOfWhatItReturned() {
        assertThat(session.compute(Task.literal(15).flatMap(GrowingGraphsTest::fibonacci)))
                .isEqualTo(610);
    }

    static Task<Integer> countDown(int n) {
        return n == 0 ? Task.literal(0) : Task.literal(n - 1).flatMap(GrowingGraphsTest::countDown);
    }

    static Task<Integer> countUp(int n) {
        return n == 0
                ? Task.literal(0)
                : Task.literal(n - 1).flatMap(GrowingGraphsTest::countUp).map(GrowingGraphsTest::next);
    }

    static int next(int n) {
        return n + 1;
    }

    @Test
    void recursionMayBeTenThousandDeepBeforeAndBehindTheCall() {
        assertThat(session.compute(Task.literal(10_000).flatMap(GrowingGraphsTest::countDown)))
                .isZero();
        assertThat(session.compute(Task.literal(10_000).flatMap(GrowingGraphsTest::countUp)))
                .isEqualTo(10_000);
    }

    static Task<List<Integer>> squares(int n) {
        return Task.gather(IntStream.range(0, n)
                .mapToObj(i -> Task.call(GrowingGraphsTest::square, i))
                .toList());
    }

    static int square(int i) {
        return i * i;
    }

    static int sum(List<Integer> all) {
        return all.stream().mapToInt(i -> i).sum();
    }

    @Test
    void whatReadsSeveralOfThemWaitsForAll() {
        Task<List<Integer>> three = Task.call(GrowingGraphsTest::next, 2).flatMap(GrowingGraphsTest::squares);
        Task<List<Integer>> two = Task.call(GrowingGraphsTest::next, 1).flatMap(GrowingGraphsTest::squares);

        assertThat(session.compute(
                        Task.combine(Integer::sum, three.map(GrowingGraphsTest::sum), two.map(GrowingGraphsTest::sum))))
                .isEqualTo(6);
        assertThat(session.compute(List.of(three, two))).containsExactly(List.of(0, 1, 4), List.of(0, 1));
    }

    static Task<Integer> fail(int n) {
        throw new IllegalStateException("no tasks for " + n);
    }

    @Test
    void whatWaitsForTasksThatNeverComeFailsWithTheReason() {
        Task<Integer> grown = Task.literal(7).flatMap(GrowingGraphsTest::fail).map(GrowingGraphsTest::next);

        assertThatThrownBy(() -> session.compute(grown))
                .isInstanceOf(TaskFailedException.class)
                .hasMessageContaining("no tasks for 7");
        GraphHandle<Integer> handle = session.submit(grown.withKey("behind"), GraphOptions.DEFAULT);
        assertThat(handle.result("behind").toCompletableFuture())
                .failsWithin(java.time.Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("no tasks for 7");
        assertThat(handle.result("other").toCompletableFuture())
                .failsWithin(java.time.Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(GraphNotFoundException.class);
    }

    static Task<Integer> keyed(int n) {
        return Task.call(GrowingGraphsTest::next, n).withKey("one");
    }

    @Test
    void keysOfReturnedTasksAreKnownInTheWholeGraphAndMayNotBeTaken() {
        Task<Integer> grown = Task.literal(1).flatMap(GrowingGraphsTest::keyed);
        assertThat(session.submit(grown, GraphOptions.DEFAULT).result("one").toCompletableFuture())
                .isCompletedWithValue(2);

        Task<Integer> twice = Task.combine(Integer::sum, grown, Task.literal(2).flatMap(GrowingGraphsTest::keyed));
        assertThatThrownBy(() -> session.compute(twice))
                .isInstanceOf(TaskFailedException.class)
                .hasMessageContaining("has a task with the key \"one\" already");
    }

    static int[] numbers(int n) {
        return IntStream.range(0, n).toArray();
    }

    static Task<Integer> countAll(int[] large) {
        Task<int[]> same = Task.literal(large);
        return Task.combine(Integer::sum, same.map(GrowingGraphsTest::length), same.map(GrowingGraphsTest::first));
    }

    static Task<Integer> countChanged(int[] large) {
        large[0] = 5;
        return countAll(large);
    }

    static Task<int[]> itself(int[] large) {
        return Task.literal(large);
    }

    static int length(int[] all) {
        return all.length;
    }

    static int first(int[] all) {
        return all[0];
    }

    @Test
    void aLargeInputIsPassedOnAsItWasUnlessTheOperationChangedIt() {
        Task<int[]> large = Task.call(GrowingGraphsTest::numbers, 1_000_000);

        assertThat(session.compute(large.flatMap(GrowingGraphsTest::countAll))).isEqualTo(1_000_000);
        assertThat(session.compute(large.flatMap(GrowingGraphsTest::itself))).hasSize(1_000_000);
        assertThat(session.compute(large.flatMap(GrowingGraphsTest::countChanged)))
                .isEqualTo(1_000_005);
        assertThat(session.compute(
                        Task.call(GrowingGraphsTest::numbers, 1_000).flatMap(GrowingGraphsTest::countChanged)))
                .isEqualTo(1_005);
    }

    @Test
    void aLargeLiteralIsPassedOnLikeAResult() {
        assertThat(session.compute(Task.literal(numbers(1_000_000)).flatMap(GrowingGraphsTest::countAll)))
                .isEqualTo(1_000_000);
    }

    static Parts<Integer> labelled(int number) {
        return Parts.of(List.of(number % 2, number));
    }

    static Task<Integer> sumOfTheOdd(List<Integer> labels, List<Task<Parts<Integer>>> results) {
        return Task.reduce(
                IntStream.range(0, labels.size())
                        .filter(i -> labels.get(i) == 1)
                        .mapToObj(i -> Task.part(results.get(i), 1))
                        .toList(),
                8,
                Integer::sum);
    }

    @Test
    void theFirstPartsOfResultsDecideWhichOtherPartsAreRead() {
        List<Task<Parts<Integer>>> producers = IntStream.range(0, 100)
                .mapToObj(i -> Task.call(GrowingGraphsTest::labelled, i))
                .toList();

        assertThat(session.compute(Parts.flatMap(GrowingGraphsTest::sumOfTheOdd, producers)))
                .isEqualTo(2500);
    }

    static Task<Integer> nothing(int n) {
        return null;
    }

    static Task<Integer> large(int n) {
        return Task.call(Integer::parseInt, "1".repeat(n));
    }

    @Test
    void whatIsNoTaskOrTooMuchIsRefusedWithAdvice() {
        assertThatThrownBy(() -> session.compute(Task.literal(1).flatMap(GrowingGraphsTest::nothing)))
                .hasMessageContaining("Task.literal(value)");
        assertThatThrownBy(() -> session.compute(Task.literal(68_000_000).flatMap(GrowingGraphsTest::large)))
                .hasMessageContaining("at most 67108864 can be added at once");
    }

    @Test
    void anOpenGraphGoesOnBesideWhatHasGrownInIt() {
        try (OpenGraph open = session.open(GraphOptions.DEFAULT)) {
            TaskFuture<Long> first = open.submit(Task.literal(10).flatMap(GrowingGraphsTest::fibonacci));
            TaskFuture<Long> second = open.submit(Task.combine(Long::sum, first.task(), Task.literal(1L)));
            TaskFuture<Integer> third = open.submit(Task.call(GrowingGraphsTest::square, 9));
            assertThat(first.result().toCompletableFuture()).isCompletedWithValue(55L);
            assertThat(second.result().toCompletableFuture()).isCompletedWithValue(56L);
            assertThat(third.result().toCompletableFuture()).isCompletedWithValue(81);
        }
    }

    static Task<Boolean> approval(String order) {
        return Task.awaiting("approval", Boolean.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void mergedTasksThatShareOneSignalAreReportedButOneTaskInTwoPlacesIsNot(boolean areDistinct) {
        List<String> log = new CopyOnWriteArrayList<>();
        InlineCluster cluster = new InlineCluster(
                EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START),
                getClass().getClassLoader(),
                InlineCodecs.NONE,
                true);
        cluster.listen(new ClusterListener() {
            @Override
            public void log(System.Logger.Level level, String message) {
                log.add(message);
            }
        });
        Task<Boolean> first =
                Task.literal("order").flatMap(GrowingGraphsTest::approval).mergeable();
        Task<Boolean> second = areDistinct
                ? Task.literal("order").flatMap(GrowingGraphsTest::approval).mergeable()
                : first;
        try (Session listened = new InlineSession(cluster)) {
            GraphHandle<Boolean> graph = listened.submit("approvals", Task.combine(Boolean::logicalAnd, first, second));
            listened.signal("approvals", "approval", true);

            assertThat(graph.await()).isTrue();
        }
        assertThat(log).filteredOn(line -> line.contains("share the signal")).hasSize(areDistinct ? 1 : 0);
    }
}
