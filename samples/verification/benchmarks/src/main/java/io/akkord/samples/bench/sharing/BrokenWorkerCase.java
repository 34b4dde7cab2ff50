package io.akkord.samples.bench.sharing;

import io.akkord.api.OpenGraph;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

/** Runs the tasks of one open graph while one worker throws at once in every task. */
final class BrokenWorkerCase {

    private static final int TRIES = 3;

    /**
     * @param tasks the number of tasks that ended without a result
     * @param tries the number of tries on the broken worker, which shows that the fault was met at all
     */
    record Failures(long tasks, long tries) {}

    private BrokenWorkerCase() {}

    /** @param kind the options of a pure task or of an effect */
    static Failures measure(Path directory, int tasks, TaskOptions kind)
            throws IOException, InterruptedException, ExecutionException {
        TaskOptions options = kind.withRetry(RetryPolicy.tries(TRIES));
        try (SharedCluster cluster = new SharedCluster(directory);
                OpenGraph graph = cluster.warmSession().open()) {
            Path log = cluster.log("broken");
            long pid = cluster.pidOfOneWorker();
            List<CompletableFuture<Boolean>> outcomes = IntStream.range(0, tasks)
                    .mapToObj(number -> Task.call(Sleepers::sleepUnlessBroken, number, pid, log.toString()))
                    .map(task -> fails(graph, task.withOptions(options)))
                    .toList();
            long failed = outcomes.stream().filter(CompletableFuture::join).count();
            return new Failures(failed, Starts.read(log).millis().size());
        }
    }

    private static CompletableFuture<Boolean> fails(OpenGraph graph, Task<Integer> task) {
        return graph.submit(task)
                .result()
                .handle((value, failure) -> failure != null)
                .toCompletableFuture();
    }
}
