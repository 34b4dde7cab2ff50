package io.akkord.persistence.manage;

import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.HistoryChangedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The copy of one history and its stored results in a backup, which is brought forward until all fit together. One thread at a time. */
final class HistoryDownload {
    static final long NO_LIMIT = Long.MAX_VALUE;

    final String id;
    private final Path spool;
    private final ResultCopies copies;
    private final Optional<Backup.ResultSource> results;
    private @Nullable HistoryCopy history;
    private @Nullable RuntimeException failure;
    private int versions;
    private long highest;
    private boolean hasChanged;
    private long limit;
    private boolean hasMissed;

    /** @param spool the prefix of the files for its events */
    HistoryDownload(String id, Path spool, Optional<Backup.ResultSource> results, CheckpointStore target) {
        this.id = id;
        this.spool = spool;
        this.results = results;
        this.copies = new ResultCopies(id, target);
    }

    /** Copies the history up to a time, or to its end if that state can no longer be had. After a failure, the former copy stays. */
    void update(GraphJournal histories, long untilMillis) {
        // Without a first copy, the time may be earlier than what was acknowledged before the backup.
        limit = history == null && failure != null ? NO_LIMIT : untilMillis;
        hasMissed = false;
        failure = null;
        try {
            hasChanged = history == null
                    || (history.damage().isEmpty()
                            && (history.isCut() || histories.highestSequenceNumber(id) != highest));
            if (hasChanged) {
                histories.readAgainIfChanged(id, () -> read(histories));
            }
        } catch (RuntimeException e) {
            failure = e;
        }
    }

    private void read(GraphJournal histories) {
        try {
            HistoryCopy copy = HistoryCopy.until(limit, histories, id, spoolOf(versions + 1));
            boolean isCompacted = copy.first() != (history == null ? 1 : history.first());
            // A graph that had ended and is deleted after the moment was still as its copy shows it.
            if (limit != NO_LIMIT && copy.events().size() == 0 && !isUnfinished()) {
                hasChanged = false;
                return;
            }
            if (copy.isCut() && ((isCompacted && !copy.isSelfContained()) || lacksResults(copy))) {
                limit = NO_LIMIT;
                throw new HistoryChangedException(id, copy.end().number());
            }
            // A result goes when its graph ends or is deleted, so it is missing only if a later reading still names it.
            if (lacksResults(copy) && !hasMissed) {
                hasMissed = true;
                throw new HistoryChangedException(id, copy.end().number());
            }
            highest = histories.highestSequenceNumber(id);
            history = copy;
            Files.deleteIfExists(spoolOf(versions++));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean lacksResults(HistoryCopy copy) {
        return results.isPresent()
                && isUsable(copy)
                && !copies.fetch(results.get(), copy).isEmpty();
    }

    private static boolean isUsable(HistoryCopy copy) {
        return copy.damage().isEmpty() && !copy.isEmpty();
    }

    private Path spoolOf(int version) {
        return spool.resolveSibling(spool.getFileName() + "." + version);
    }

    Optional<HistoryCopy> history() {
        return Optional.ofNullable(history);
    }

    /** Returns the failure of the last update. */
    Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    void fail(RuntimeException cause) {
        failure = cause;
    }

    long lastMillis() {
        return history == null ? 0 : history.lastMillis();
    }

    /** Whether the last update has found new events, and their times do not tell on which side of the moment they are. */
    boolean hasChangedAtUnknownTime() {
        return hasChanged && history != null && !history.hasCredibleEnd();
    }

    /** Whether the graph may have sent something that this copy does not show. */
    boolean isUnfinished() {
        return history == null
                || history.isCut()
                || (isUsable(history) && history.outcome().isEmpty());
    }

    /** Whether it is likely to change soon. */
    boolean isActive() {
        return history == null || (hasChanged && isUnfinished());
    }

    /** Whether the last update has found that it was deleted, and nothing tells when. */
    boolean hasVanished() {
        return hasChanged && history != null && history.first() == 0;
    }

    /** Returns the hashes of the sent code that the graph may still run. */
    List<String> programs() {
        return history != null && isUsable(history) ? history.programs() : List.of();
    }

    /** Returns the tasks whose stored results are missing. */
    List<Integer> lacking() {
        return results.isPresent() && history != null && isUsable(history) ? copies.lacking(history) : List.of();
    }
}
