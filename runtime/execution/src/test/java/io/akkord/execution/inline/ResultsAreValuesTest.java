package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation0;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.execution.log.Logged;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an operation returned is what every reader sees, whatever anybody does to the object afterwards. */
class ResultsAreValuesTest {

    private static final List<Integer> BUFFER = new ArrayList<>();
    private static final List<String> DEFAULTS = new ArrayList<>();
    private static int tries;

    private final InlineSession session = new InlineSession();

    @BeforeEach
    void reset() {
        BUFFER.clear();
        DEFAULTS.clear();
        DEFAULTS.add("default");
        tries = 0;
    }

    static List<Integer> intoBuffer(int value) {
        BUFFER.clear();
        BUFFER.add(value);
        return BUFFER;
    }

    static List<Integer> sumIntoBuffer(List<Integer> a, List<Integer> b) {
        BUFFER.clear();
        BUFFER.add(a.get(0) + b.get(0));
        return BUFFER;
    }

    static int[] numbers() {
        return new int[] {1, 2, 3};
    }

    static int sumAndClear(int[] numbers) {
        int sum = Arrays.stream(numbers).sum();
        Arrays.fill(numbers, 0);
        return sum;
    }

    static int sumAndClearAtTheSecondTry(int[] numbers) {
        int sum = sumAndClear(numbers);
        if (++tries == 1) {
            throw new IllegalStateException("the first try fails");
        }
        return sum;
    }

    static int sumTwice(int[] once, int[] again) {
        return sumAndClear(once) + sumAndClear(again);
    }

    static List<String> defaults() {
        return DEFAULTS;
    }

    static List<String> withOwn(List<String> all) {
        all.add("own");
        return all;
    }

    @Test
    void aBufferThatIsFilledAgainForTheNextCallIsReadAsItWas() {
        List<Task<List<Integer>>> tasks = IntStream.range(0, 5)
                .mapToObj(i -> Task.call(ResultsAreValuesTest::intoBuffer, i))
                .toList();
        assertThat(session.compute(tasks)).containsExactly(List.of(0), List.of(1), List.of(2), List.of(3), List.of(4));
        assertThat(session.compute(Task.reduce(tasks, 8, ResultsAreValuesTest::sumIntoBuffer)))
                .containsExactly(10);
    }

    @Test
    void whatAReaderDoesToItsArgumentNobodyElseSees() {
        Task<int[]> numbers = Task.call(ResultsAreValuesTest::numbers).withKey("numbers");
        Map<String, Task<?>> outputs = new HashMap<>();
        outputs.put("a", numbers.map(ResultsAreValuesTest::sumAndClear).withKey("a"));
        outputs.put("b", numbers.map(ResultsAreValuesTest::sumAndClear).withKey("b"));
        outputs.put("twice", Task.combine(ResultsAreValuesTest::sumTwice, numbers, numbers));
        outputs.put("numbers", numbers);
        GraphHandle<Map<String, Object>> handle = session.submit(new Graph(outputs), GraphOptions.DEFAULT);
        Map<String, Object> all = handle.result().toCompletableFuture().join();
        assertThat(all).containsEntry("a", 6).containsEntry("b", 6).containsEntry("twice", 12);
        Arrays.fill((int[]) all.get("numbers"), 7);
        assertThat(handle.result("numbers").toCompletableFuture().join()).isEqualTo(new int[] {1, 2, 3});
    }

    @Test
    void theNextTryGetsTheArgumentsAsTheyWere() {
        Task<Integer> sum = Task.call(ResultsAreValuesTest::numbers)
                .withKey("numbers")
                .map(ResultsAreValuesTest::sumAndClearAtTheSecondTry)
                .withRetry(RetryPolicy.tries(2));
        assertThat(session.compute(sum)).isEqualTo(6);
    }

    @Test
    void aFunctionThatFollowsInTheSameTaskDoesNotChangeWhatTheOneBeforeHolds() {
        Task<List<String>> all = Task.call(ResultsAreValuesTest::defaults).map(ResultsAreValuesTest::withOwn);
        assertThat(session.compute(all)).containsExactly("default", "own");
        assertThat(session.compute(all)).containsExactly("default", "own");
        assertThat(DEFAULTS).containsExactly("default");
    }

    @Test
    void aTaskKeepsItsValuesAndANewTaskHasThePresentOnes() {
        int[] captured = {1};
        Operation0<Integer> read = () -> captured[0];
        List<String> words = new ArrayList<>(List.of("x".repeat(2_000)));
        Task<List<String>> literal = Task.literal(words);
        try (OpenGraph graph = session.open(GraphOptions.DEFAULT)) {
            assertThat(resultOf(graph, Task.call(read))).isEqualTo(1);
            assertThat(resultOf(graph, sizeOf(literal))).isEqualTo(1);
            assertThat(resultOf(graph, literal)).hasSize(1);
            captured[0] = 2;
            words.add("y");
            assertThat(resultOf(graph, Task.call(read))).isEqualTo(2);
            assertThat(resultOf(graph, sizeOf(literal))).isEqualTo(1);
            assertThat(resultOf(graph, sizeOf(Task.literal(words)))).isEqualTo(2);
        }
    }

    private static Task<Integer> sizeOf(Task<List<String>> list) {
        return list.map(List::size);
    }

    private static <T> T resultOf(OpenGraph graph, Task<T> task) {
        return graph.submit(task).result().toCompletableFuture().join();
    }

    @Test
    void eachCallGetsWhatAFunctionCapturedAsItWasWhenItWasSubmitted() {
        List<Integer> seen = new ArrayList<>(List.of(0));
        int[] counter = {0};
        List<Task<Integer>> tasks = IntStream.range(0, 3)
                .mapToObj(i -> Task.call(
                        x -> {
                            seen.add(x);
                            return seen.size() + ++counter[0];
                        },
                        i))
                .toList();
        assertThat(session.compute(tasks)).containsExactly(3, 3, 3);
        assertThat(seen).containsExactly(0);
    }

    @Test
    void aFirstStateWithTwoReferencesToOneMutableObjectIsWarnedOf() {
        try (OpenGraph graph = session.open()) {
            assertThat(Logged.during(() -> graph.statefulOf("apart", List.of(BUFFER, DEFAULTS))))
                    .isEmpty();
            assertThat(Logged.during(() -> graph.statefulOf("shared", List.of(BUFFER, BUFFER))))
                    .singleElement()
                    .asString()
                    .contains("stateful object shared", "would become two objects");
        }
    }
}
