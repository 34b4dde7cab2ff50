package io.akkord.samples.support;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.persistence.replay.GraphJournal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Processes that are all killed at once in the middle of a graph, and started again. For one thread. */
public final class KilledCluster implements AutoCloseable {
    private static final double NANOS_A_SECOND = 1e9;

    /** Between two questions for the status: short enough to hit a query, long enough to leave it the processors. */
    private static final Duration PAUSE = Duration.ofMillis(5);

    private final ProcessCluster cluster;
    private final List<String> killed = new ArrayList<>();
    private Session session;
    private double cpuOfKilled;

    public KilledCluster(ProcessCluster cluster) {
        this.cluster = cluster;
        this.session = cluster.connect();
    }

    /** Until the next kill. */
    public Session session() {
        return session;
    }

    /**
     * Computes a graph, and kills at each of the moments in turn, unless it has ended by then.
     *
     * @param options with the name under which it goes on
     */
    public <T> T despiteKills(Task<T> task, GraphOptions options, List<Predicate<GraphStatus>> moments) {
        GraphHandle<T> handle = session.submit(task, options);
        for (Predicate<GraphStatus> moment : moments) {
            if (!reaches(handle, moment)) {
                break;
            }
            killAndStartAgain(handle.id().value());
            handle = session.submit(task, options);
        }
        return handle.await();
    }

    private static boolean reaches(GraphHandle<?> handle, Predicate<GraphStatus> moment) {
        GraphStatus status = Results.await(handle.status());
        while (!status.state().isFinal() && !moment.test(status)) {
            LockSupport.parkNanos(PAUSE.toNanos());
            status = Results.await(handle.status());
        }
        return !status.state().isFinal();
    }

    private void killAndStartAgain(String graph) {
        cpuOfKilled += cpuOfNodes();
        close();
        if (!read(graph).hasEnded()) {
            killed.add(graph);
        }
        cluster.startAgain();
        session = cluster.connect();
    }

    /** Those that have hit a graph. */
    public int kills() {
        return killed.size();
    }

    /** Of each graph that was hit; once this is closed. */
    public List<Repeats> repeats() {
        return killed.stream().distinct().map(this::read).toList();
    }

    private Repeats read(String graph) {
        try (GraphJournal journal = GraphJournal.open(cluster.directory().resolve("journal"))) {
            return Repeats.read(journal, graph);
        }
    }

    /** Of all threads of all processes so far, this one included. */
    public double cpuSeconds() {
        return Load.cpuSeconds() + cpuOfKilled + cpuOfNodes();
    }

    private double cpuOfNodes() {
        return Stream.concat(cluster.coordinators().stream(), cluster.workers().stream())
                .mapToDouble(node -> ProcessHandle.of(node.pid())
                        .flatMap(process -> process.info().totalCpuDuration())
                        .map(time -> time.toNanos() / NANOS_A_SECOND)
                        .orElse(Double.NaN))
                .sum();
    }

    @Override
    public void close() {
        cluster.killAll();
        session.close();
    }
}
