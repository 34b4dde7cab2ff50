package io.akkord.samples.nexmark;

import io.akkord.api.AkkordException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Place;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.file.Folder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Generates the events, and runs the queries to their end. */
final class NexmarkRun {

    private static final long MAX_BATCH_BYTES = 2 << 20;
    private static final long MIN_BATCHES_BETWEEN_KILLS = 5;
    private static final long POLL_MILLIS = 50;

    private final Path directory;
    private final int kills;
    private final Folder source;
    private final StreamOptions options;
    private final long batches;

    NexmarkRun(Path directory, int events, int kills) throws IOException {
        this.directory = directory.toAbsolutePath();
        this.kills = kills;
        EventFiles files = new EventFiles(events);
        long bytes = files.writeTo(events());
        long batchBytes = Math.min(MAX_BATCH_BYTES, 1 + bytes / (MIN_BATCHES_BETWEEN_KILLS * (kills + 1)));
        this.batches = bytes / batchBytes;
        this.source = Folder.of(events().toString()).withBatchBytes(batchBytes);
        this.options = StreamOptions.DEFAULT
                .withMaxOutOfOrderness(files.maxOutOfOrderness())
                .untilEnd()
                .usingWatermarks()
                .failingOnLate();
    }

    Path events() {
        return directory.resolve("events");
    }

    Path results() {
        return directory.resolve("queries");
    }

    StreamStatus in(Session session) {
        return Nexmark.start(session, source, results(), options).await();
    }

    /** Kills the workers in turn, at even distances in the input, and replaces each at once. */
    StreamStatus onProcesses(int workers, Consumer<String> listener) throws InterruptedException {
        ProcessCluster.Plan plan = ProcessCluster.Plan.of(directory, workers)
                .withFlags(JvmFlags.AS_LAUNCHED)
                // A busy machine must not lose more workers than are killed.
                .withSetting("akkord.coordinator.lease=10s")
                .withSetting("akkord.worker.orphan-after=1m")
                .withSetting(Place.ALL_FILES);
        try (ProcessCluster cluster = ProcessCluster.start(plan);
                Session session = cluster.connect()) {
            StreamHandle stream = Nexmark.start(session, source, results(), options.withParallelism(workers));
            CompletableFuture<StreamStatus> end = CompletableFuture.supplyAsync(stream::await);
            for (int kill = 0; kill < kills; kill++) {
                while (writtenBatches() < batches * (kill + 1) / (kills + 1) && !end.isDone()) {
                    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                }
                cluster.workers().get(kill % workers).awaitReady();
                if (end.isDone()) {
                    Results.await(end);
                    throw new AkkordException(
                            "the queries have ended after " + kill + " kills; give more --events or fewer --kills");
                }
                cluster.relaunchWorker(kill % workers);
                listener.accept("killed a worker after " + writtenBatches() + " of about " + batches + " batches");
            }
            return Results.await(end);
        }
    }

    private int writtenBatches() {
        String[] files = results().resolve("q0").toFile().list();
        return files == null ? 0 : files.length;
    }
}
