package io.akkord.persistence.manage;

import io.akkord.api.Results;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/** The copies of one stream's state files in a backup. The files never change, so each is fetched once. One thread. */
final class StateMirror {
    private static final int AT_A_TIME = 4;

    private final BackupSource cluster;
    private final Path checkpoints;
    private final Map<String, Long> sizes = new ConcurrentHashMap<>();

    StateMirror(BackupSource cluster, Path checkpoints) {
        this.cluster = cluster;
        this.checkpoints = checkpoints;
    }

    /** Copies these files and deletes the copies of all others. It returns false if the stream has deleted one too early. */
    boolean update(Set<String> files) throws IOException {
        for (String file : List.copyOf(sizes.keySet())) {
            if (!files.contains(file)) {
                Files.delete(checkpoints.resolve(StateFiles.pathOf(file)));
                sizes.remove(file);
            }
        }
        Queue<String> wanted = new ConcurrentLinkedQueue<>(files);
        wanted.removeIf(sizes::containsKey);
        Results.await(CompletableFuture.allOf(Stream.generate(() ->
                        CompletableFuture.runAsync(() -> fetchAll(wanted), DaemonThreads.executor("akkord-backup")))
                .limit(AT_A_TIME)
                .toArray(CompletableFuture<?>[]::new)));
        return sizes.size() == files.size();
    }

    long bytes() {
        return sizes.values().stream().mapToLong(Long::longValue).sum();
    }

    private void fetchAll(Queue<String> wanted) {
        for (String file = wanted.poll(); file != null; file = wanted.poll()) {
            fetch(file);
        }
    }

    private void fetch(String file) {
        Path copy = checkpoints.resolve(StateFiles.pathOf(file));
        try {
            SupportFiles.Parts parts = offset -> cluster.stateFilePart(file, offset);
            new SupportFiles(StoreLocation.of(checkpoints)).write(StateFiles.pathOf(file), parts::writeTo);
            sizes.put(file, Files.size(copy));
        } catch (NoSuchFileException deleted) {
            // The caller finds that the file has no size.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
