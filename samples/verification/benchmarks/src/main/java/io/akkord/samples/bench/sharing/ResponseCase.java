package io.akkord.samples.bench.sharing;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Replays a trace with one graph for each job. A job's time counts from its arrival in the trace, and each waiting job
 * has its own thread, so a slow submission neither escapes the measurement nor delays later arrivals.
 */
final class ResponseCase {

    private ResponseCase() {}

    /** Returns the mean response time in seconds with the default settings and without hints. */
    static double withDefaults(Path directory, Trace trace)
            throws IOException, InterruptedException, ExecutionException {
        try (SharedCluster cluster = new SharedCluster(directory)) {
            return replay(cluster.warmSession(), trace, job -> TaskOptions.DEFAULT);
        }
    }

    /** Returns the mean response time in seconds if each task states its run time and short jobs are preferred. */
    static double withShortestJobFirst(Path directory, Trace trace)
            throws IOException, InterruptedException, ExecutionException {
        try (SharedCluster cluster = new SharedCluster(directory, "akkord.worker.graph-ordering=shortest-job")) {
            return replay(
                    cluster.warmSession(),
                    trace,
                    job -> TaskOptions.DEFAULT.withExpectedRun(Duration.ofMillis(job.runMillis())));
        }
    }

    private static double replay(Session session, Trace trace, Function<Trace.Job, TaskOptions> options)
            throws InterruptedException, ExecutionException {
        ExecutorService clients = Executors.newCachedThreadPool();
        try {
            List<Future<Double>> responses = new ArrayList<>();
            long began = System.nanoTime();
            for (Trace.Job job : trace.jobs()) {
                Task<Integer> task = Task.call(Sleepers::sleep, responses.size(), job.runMillis())
                        .withOptions(options.apply(job));
                long arrival = began + TimeUnit.MILLISECONDS.toNanos(job.arrivalMillis());
                TimeUnit.NANOSECONDS.sleep(arrival - System.nanoTime());
                responses.add(clients.submit(() -> secondsUntilResult(session, task, arrival)));
            }
            return mean(responses);
        } finally {
            clients.shutdownNow();
        }
    }

    private static double secondsUntilResult(Session session, Task<Integer> task, long arrivalNanos) {
        session.submit(task).await();
        return (System.nanoTime() - arrivalNanos) / 1e9;
    }

    private static double mean(List<Future<Double>> values) throws InterruptedException, ExecutionException {
        double total = 0;
        for (Future<Double> value : values) {
            total += value.get();
        }
        return total / values.size();
    }
}
