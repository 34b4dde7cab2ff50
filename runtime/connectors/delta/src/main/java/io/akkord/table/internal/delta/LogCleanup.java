package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.delta.files.LogListing;
import io.delta.kernel.internal.TableConfig;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Deletes the log before the last checkpoint that is older than {@code delta.logRetentionDuration}, as the protocol's section
 * "Metadata Cleanup" describes it. Every version within that period stays readable.
 *
 * @param now in milliseconds
 */
record LogCleanup(DeltaLog log, TableAtVersion state, long now) {
    /** The tag of the last checkpoint that says when the log was last cleaned. */
    static final String TAG = "akkord.logCleanedAt";

    /** A cleanup lists the whole log, so it runs only so often in a retention period, which is daily by default. */
    private static final int RUNS_A_PERIOD = 30;

    /** A checkpoint that is being written has no file yet that names its sidecars. */
    private static final Duration MIN_SIDECAR_AGE = Duration.ofDays(1);

    /** Takes a constant number of requests. */
    boolean isDue() throws IOException {
        if (!state.setting(TableConfig.EXPIRED_LOG_CLEANUP_ENABLED)) {
            return false;
        }
        JsonNode cleaned = log.listing().lastCheckpoint().path("tags").path(TAG);
        if (!cleaned.isMissingNode()) {
            return Math.abs(now - cleaned.asLong()) >= retention() / RUNS_A_PERIOD;
        }
        Optional<StoredFile> first = log.storage().find(log.urlOfCommit(0));
        return first.isEmpty() || !log.timeOrFileTimeOf(first.get()).isAfter(Instant.ofEpochMilli(now - retention()));
    }

    /** Returns false if expired files remain. It deletes the oldest first, so that the rest has no gap. */
    boolean run(int maxFiles) throws IOException {
        OptionalLong kept = state.setting(TableConfig.EXPIRED_LOG_CLEANUP_ENABLED)
                ? log.listing().checkpointUpTo(Math.min(state.checkpoint(), log.lastVersionUntil(now - retention())))
                : OptionalLong.empty();
        if (kept.isEmpty()) {
            return true;
        }
        String end = LogListing.prefix(kept.getAsLong());
        List<StoredFile> expired = List.copyOf(
                log.listing().known().subMap(LogListing.prefix(0), end).values());
        delete(expired.stream().limit(maxFiles).toList());
        if (expired.size() > maxFiles) {
            return false;
        }
        delete(unusedSidecars(log.listing().known().tailMap(end).values().stream()
                .filter(LogListing::isCheckpoint)
                .toList()));
        return true;
    }

    private List<StoredFile> unusedSidecars(List<StoredFile> checkpoints) throws IOException {
        List<StoredFile> sidecars = new ArrayList<>();
        for (StoredFile sidecar : log.storage().files(log.urlOf("_sidecars"), 1)) {
            Instant written = log.storage().lastModified(sidecar).orElse(Instant.MAX);
            if (written.isBefore(Instant.ofEpochMilli(now).minus(MIN_SIDECAR_AGE))) {
                sidecars.add(sidecar);
            }
        }
        Set<String> used = new HashSet<>();
        for (StoredFile checkpoint : sidecars.isEmpty() ? List.<StoredFile>of() : checkpoints) {
            state.forEachSidecar(checkpoint, path -> used.add(log.nameOf(path)));
        }
        return sidecars.stream()
                .filter(sidecar -> !used.contains(DeltaLog.nameOf(sidecar)))
                .toList();
    }

    private long retention() {
        return state.setting(TableConfig.LOG_RETENTION);
    }

    private void delete(List<StoredFile> files) throws IOException {
        Concurrently.map(files, log::delete);
    }
}
