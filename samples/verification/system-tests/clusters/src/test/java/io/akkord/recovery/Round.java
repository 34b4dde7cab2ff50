package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The programs of all features, each in a thread of its own, and one fault that strikes while they wait at their gates. */
final class Round {

    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final ProcessCluster cluster;
    private final Fault fault;
    private final Path directory;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Feature, Future<?>> programs = new EnumMap<>(Feature.class);
    private Session session;
    private Instant deadline = Instant.now().plus(PATIENCE);

    Round(ProcessCluster cluster, Fault fault, Path directory) {
        this.cluster = cluster;
        this.fault = fault;
        this.directory = directory;
    }

    void strike() throws IOException {
        session = cluster.connect();
        try {
            // The training cannot be held, only watched, so it starts when all others wait.
            for (Feature feature : Feature.values()) {
                if (feature == Feature.NETWORK) {
                    programs.keySet().forEach(this::awaitArrival);
                }
                start(feature, false);
            }
            awaitArrival(Feature.NETWORK);
            assertThat(programs)
                    .allSatisfy((feature, program) ->
                            assertThat(program).as("the program of %s", feature).isNotDone());
            fault.strike(cluster, this::awaitLossOfWorker);
            if (fault == Fault.KILL_ALL) {
                restartPrograms();
            }
        } finally {
            programs.keySet().forEach(feature -> gate(feature).open());
            deadline = Instant.now().plus(PATIENCE);
        }
    }

    /** Throws what the program has thrown. */
    void awaitEnd(Feature feature) throws Throwable {
        try {
            programs.get(feature).get(Duration.between(Instant.now(), deadline).toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }

    void close() throws InterruptedException {
        session.close();
        threads.shutdownNow();
        assertThat(threads.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    private void restartPrograms() throws IOException {
        session.close();
        session = cluster.connect();
        for (Feature feature : Feature.values()) {
            start(feature, true);
        }
    }

    private void start(Feature feature, boolean isRestart) throws IOException {
        Files.createDirectories(Path.of(gate(feature).folder()));
        Run run = new Run(session, name(feature), gate(feature), fault, isRestart);
        programs.put(feature, threads.submit(() -> {
            feature.program.run(run);
            return null;
        }));
    }

    /** Also returns if the program has ended, which it only does by failing. */
    private void awaitArrival(Feature feature) {
        while (!gate(feature).hasArrived() && !programs.get(feature).isDone()) {
            assertThat(Instant.now())
                    .withFailMessage(
                            () -> "these have not reached their gates: " + missing() + "\n" + ClusterDump.of(cluster))
                    .isBefore(deadline);
            LockSupport.parkNanos(10_000_000);
        }
    }

    private List<Feature> missing() {
        return programs.keySet().stream()
                .filter(feature -> !gate(feature).hasArrived())
                .toList();
    }

    private void awaitLossOfWorker() {
        CompletableFuture<GraphStatus> lost = new CompletableFuture<>();
        session.attach(name(Feature.GRAPH)).onProgress(status -> {
            if (status.workers() == 1 && status.attemptsLost() > 0) {
                lost.complete(status);
            }
        });
        assertThat(lost).as("a status that shows the loss").succeedsWithin(PATIENCE);
    }

    private String name(Feature feature) {
        return (feature + "-" + fault).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private Gate gate(Feature feature) {
        return new Gate(directory.resolve(name(feature)).toString());
    }
}
