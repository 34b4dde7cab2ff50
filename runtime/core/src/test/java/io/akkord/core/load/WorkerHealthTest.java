package io.akkord.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.liveness.WorkerInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WorkerHealthTest {

    private static final long SECOND = 1_000_000_000;
    private static final String READ = "read";

    private final WorkerHealth health = new WorkerHealth();
    private long now = -3 * SECOND;

    private static WorkerInfo worker(String id) {
        return new WorkerInfo(id, 1, 1, id, Set.of(), 1, Map.of(), 0, "", "", 0);
    }

    private void fail(String id, int tasks) {
        for (int task = 0; task < tasks; task++) {
            health.failed(READ, worker(id), "IOException", now);
        }
    }

    private void complete(String id) {
        now += SECOND;
        health.completed(READ, id, now - SECOND, now);
    }

    private void completeTasksOf(String failed, int tasks) {
        for (int task = 0; task < tasks; task++) {
            complete("healthy");
            health.completedElsewhere(READ, failed, now);
        }
    }

    private List<String> excludedAfter(int seconds) {
        now += seconds * SECOND;
        return health.exclusions(now).stream()
                .map(WorkerHealth.Exclusion::workerId)
                .toList();
    }

    @Test
    void aWorkerIsExcludedWhenOthersHaveCompletedThreeOfItsTasksAndTwiceAsLongTheNextTime() {
        for (int seconds : List.of(60, 120)) {
            fail("a", 3);
            completeTasksOf("a", 2);
            assertThat(excludedAfter(0)).isEmpty();
            completeTasksOf("a", 1);
            assertThat(excludedAfter(seconds - 1)).containsExactly("a");
            assertThat(excludedAfter(1)).isEmpty();
        }
    }

    @Test
    void aCompletionEndsTheExclusion() {
        fail("a", 3);
        completeTasksOf("a", 3);
        complete("a");
        assertThat(excludedAfter(0)).isEmpty();
    }

    @Test
    void twoBrokenWorkersAreFoundWithoutAnyRetry() {
        for (int round = 0; round < 5; round++) {
            assertThat(excludedAfter(0)).isEmpty();
            fail("a", 100);
            fail("b", 100);
            complete("healthy");
        }
        assertThat(excludedAfter(0)).containsExactly("a", "b");
    }

    @Test
    void anOutageExcludesNobodyAlthoughOlderTasksCompleteAndTheRetriesSucceedElsewhere() {
        long before = now - SECOND;
        for (int round = 0; round < 20; round++) {
            fail("a", 1);
            fail("b", 1);
            now += SECOND;
            health.completed(READ, "healthy", before, now);
        }
        now += 60 * SECOND;
        completeTasksOf("a", 20);
        assertThat(excludedAfter(0)).isEmpty();
    }

    @Test
    void badInputThatAlwaysMeetsTheSameWorkerFirstExcludesNobody() {
        for (int round = 0; round < 20; round++) {
            fail("a", 1);
            health.failedAgain(READ, worker("b"), now);
            complete("b");
        }
        assertThat(excludedAfter(0)).isEmpty();
    }

    @Test
    void oldFailuresAreForgotten() {
        fail("a", 1);
        assertThat(excludedAfter(3600)).isEmpty();
        assertThat(health.hasFailures()).isFalse();
    }
}
