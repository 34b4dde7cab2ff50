package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.ResultBytes;
import io.akkord.persistence.store.GraphHistories;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** The copies of one graph's stored results in a backup. One thread. */
final class ResultCopies {
    private final String history;
    private final CheckpointStore target;
    private final Map<Integer, Integer> copied = new HashMap<>();

    /** @param history the persistence id of the graph */
    ResultCopies(String history, CheckpointStore target) {
        this.history = history;
        this.target = target;
    }

    /** Copies the results that a history names, and returns the tasks whose results the source does not have intact. */
    List<Integer> fetch(Backup.ResultSource from, HistoryCopy events) {
        events.stored().forEach((task, digest) -> fetch(from, task, digest));
        return lacking(events);
    }

    /** Returns the tasks whose results a history names, but which were not copied. */
    List<Integer> lacking(HistoryCopy events) {
        return events.stored().entrySet().stream()
                .filter(result -> !result.getValue().equals(copied.get(result.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    private void fetch(Backup.ResultSource from, int task, Integer digest) {
        if (!digest.equals(copied.get(task))) {
            GraphId graph = GraphHistories.graphOf(history);
            try {
                from.read(graph, task, (in, size) -> store(from, task, digest, in, size))
                        .ifPresent(stored -> copied.put(task, stored));
            } catch (MismatchException e) {
                // The result counts as lacking.
            }
        }
    }

    /** The copy becomes visible only if it has the digest. If a bucket repeats the upload, the source is read again. */
    private int store(Backup.ResultSource from, int task, int digest, InputStream in, long size) {
        GraphId graph = GraphHistories.graphOf(history);
        AtomicBoolean isConsumed = new AtomicBoolean();
        ResultBytes bytes = new ResultBytes(size, digest, out -> {
            Optional<Integer> written = isConsumed.getAndSet(true)
                    ? from.read(graph, task, (again, length) -> copy(again, size, out))
                    : Optional.of(ScratchFile.copy(in, size, out));
            if (!written.equals(Optional.of(digest))) {
                throw new MismatchException();
            }
        });
        return target.store(graph, task, bytes, () -> {});
    }

    /** Throws unchecked, so that the source does not take a failure of the target for a missing result. */
    private static int copy(InputStream in, long size, OutputStream out) {
        try {
            return ScratchFile.copy(in, size, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The source has other bytes than the history records. */
    private static final class MismatchException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
