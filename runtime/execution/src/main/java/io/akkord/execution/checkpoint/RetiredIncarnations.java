package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The incarnations of deleted graphs whose attempts may still run, on a worker that stood still for example. What such
 * an attempt stored would pass for a result of the next graph of that name. Each has a small file in the store, which
 * holds the time at which it was made.
 *
 * <p>A writer looks for that file after it has written its temporary file, and before it renames it. Deleting a graph
 * makes the file first, and then deletes results and temporary files. So either the writer sees the file, or what it
 * wrote is deleted, however long it pauses in between.
 */
final class RetiredIncarnations {

    private static final String FOLDER = ".retired";

    /** No worker is expected to stand still for longer than a week. Only the endurance run shortens this time. */
    private static final Duration KEPT = Duration.ofMinutes(Long.getLong(
            "io.akkord.internal.keepRetiredMinutes", Duration.ofDays(7).toMinutes()));

    private static final Duration BETWEEN_SWEEPS = KEPT.dividedBy(28);

    /** Each check is a request to the store, for which the deletion of a graph waits, so a sweep is spread over many deletions. */
    private static final int CHECKED_PER_FILE = 16;

    private final ResultFiles files;
    private final Queue<String> unchecked = new ConcurrentLinkedQueue<>();
    private final AtomicLong sweptMillis = new AtomicLong();

    RetiredIncarnations(ResultFiles files) {
        this.files = files;
    }

    static String fileOf(GraphId graph, long life) {
        return FOLDER + "/" + graph.key() + "~" + Long.toUnsignedString(life, Character.MAX_RADIX);
    }

    void add(GraphId graph, long life, long nowMillis) throws IOException {
        ResultBytes time = ResultBytes.of(
                ByteBuffer.allocate(Long.BYTES).putLong(nowMillis).array());
        files.write(
                fileOf(graph, life), new ResultFiles.Draft(CheckpointHeader.of(graph, 0, time), time, () -> {}), true);
        long swept = sweptMillis.get();
        if (unchecked.isEmpty()
                && nowMillis - swept > BETWEEN_SWEEPS.toMillis()
                && sweptMillis.compareAndSet(swept, nowMillis)) {
            unchecked.addAll(files.names(FOLDER));
        }
        deleteOlderThan(nowMillis - KEPT.toMillis());
    }

    private void deleteOlderThan(long millis) throws IOException {
        for (int checked = 0; checked < CHECKED_PER_FILE; checked++) {
            String name = unchecked.poll();
            if (name == null) {
                return;
            }
            try {
                byte[] bytes = files.head(FOLDER + "/" + name, CheckpointHeader.LENGTH + Long.BYTES);
                if (bytes.length == CheckpointHeader.LENGTH + Long.BYTES
                        && CheckpointHeader.read(bytes).isPresent()
                        && ByteBuffer.wrap(bytes).getLong(CheckpointHeader.LENGTH) < millis) {
                    files.delete(FOLDER + "/" + name);
                }
            } catch (NoSuchFileException goneMeanwhile) {
                // Another coordinator has deleted or renamed it.
            }
        }
    }

    void remove(GraphId graph, long life) throws IOException {
        // Each named graph asks, and a deletion that finds nothing costs the JDK an exception.
        ResultFiles plain = files instanceof MountedResults mounted ? mounted.disk() : files;
        if (!(plain instanceof DiskResults disk)
                || Files.isDirectory(disk.directory().resolve(FOLDER))) {
            files.delete(fileOf(graph, life));
        }
    }

    boolean contains(GraphId graph, long life) throws IOException {
        return files.has(fileOf(graph, life));
    }
}
