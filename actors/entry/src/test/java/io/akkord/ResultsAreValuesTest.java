package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operation returned is what every reader sees, on every kind of session and whatever the size. */
class ResultsAreValuesTest {

    private static final int SMALL = 3;
    private static final int LARGE = 100_000;

    private static final ThreadLocal<long[]> BUFFER = ThreadLocal.withInitial(() -> new long[LARGE]);
    private static final Map<String, Integer> TRIES = new ConcurrentHashMap<>();

    /** Fills the thread's buffer again for each call. */
    static long[] filled(long value) {
        long[] buffer = BUFFER.get();
        Arrays.fill(buffer, value);
        return buffer;
    }

    static Map<String, Integer> counts(int size) {
        Map<String, Integer> counts = new HashMap<>();
        for (int i = 0; i < size; i++) {
            counts.put("word " + i, 1);
        }
        return counts;
    }

    static int emptied(Map<String, Integer> counts, int reader) {
        int size = counts.size();
        counts.clear();
        return size + reader;
    }

    static int emptiedAtTheSecondTry(Map<String, Integer> counts, String run) {
        int size = emptied(counts, 0);
        if (TRIES.merge(run, 1, Integer::sum) == 1) {
            throw new IllegalStateException("the first try fails");
        }
        return size;
    }

    @Test
    void inline() {
        try (Session session = Akkord.inline()) {
            assertValues(session, "inline");
        }
    }

    @Test
    void local(@TempDir Path directory) {
        try (Session session = Akkord.local(directory)) {
            assertValues(session, "local");
        }
    }

    private static void assertValues(Session session, String run) {
        List<Task<long[]>> buffers = IntStream.range(0, 20)
                .mapToObj(i -> Task.call(ResultsAreValuesTest::filled, (long) i))
                .toList();
        List<long[]> filled = session.compute(buffers);
        for (int i = 0; i < filled.size(); i++) {
            assertThat(Arrays.stream(filled.get(i)).distinct()).containsExactly((long) i);
        }
        for (int size : new int[] {SMALL, LARGE}) {
            assertUntouched(session, size, run + size);
        }
    }

    private static void assertUntouched(Session session, int size, String run) {
        Task<Map<String, Integer>> counts =
                Task.call(ResultsAreValuesTest::counts, size).withKey("counts");
        Map<String, Task<?>> outputs = new HashMap<>();
        List<String> readers = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            readers.add("reader " + i);
            outputs.put(readers.get(i), Task.combine(ResultsAreValuesTest::emptied, counts, Task.literal(i)));
        }
        outputs.put(
                "tried again",
                Task.combine(ResultsAreValuesTest::emptiedAtTheSecondTry, counts, Task.literal(run))
                        .withRetry(RetryPolicy.tries(2)));
        GraphHandle<Map<String, Object>> handle = session.submit(new Graph(outputs), GraphOptions.DEFAULT);
        Map<String, Object> all = handle.result().toCompletableFuture().join();
        for (int i = 0; i < readers.size(); i++) {
            assertThat(all).containsEntry(readers.get(i), size + i);
        }
        assertThat(all).containsEntry("tried again", size);
    }
}
