package io.akkord.persistence.manage;

import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.StoredName;
import io.akkord.storage.internal.store.Concurrently;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Copies histories up to one moment. A graph records that it has signalled or started another only after that one's commit, so
 * the commits up to one time contain no message that was sent but never received.
 *
 * <p>The moment is the cluster's time when it lists the histories. A graph that has since deleted events or results cannot be copied up
 * to it, and the caller then tries a later one. If the cluster tells no credible time, no history is cut, and the moment is that of the latest event
 * that was read. One thread.
 */
final class HistoryDownloads {
    private final Path spools;
    private final Optional<Backup.ResultSource> results;
    private final CheckpointStore checkpoints;
    private final CodeCopies code;
    private final Map<String, HistoryDownload> downloads = new TreeMap<>();
    private final Set<String> unaligned = new TreeSet<>();
    private int begun;
    private long moment;
    private boolean cuts;

    HistoryDownloads(Path spools, Optional<Backup.ResultSource> results, CheckpointStore checkpoints, CodeCopies code) {
        this.spools = spools;
        this.results = results;
        this.checkpoints = checkpoints;
        this.code = code;
    }

    /** Copies the new and the active histories to their ends. */
    void advance(GraphJournal journal, Set<String> ids) throws IOException {
        list(ids);
        update(journal, active(), HistoryDownload.NO_LIMIT);
    }

    /** Whether the last attempt could cut histories at the cluster's time, so that the next one needs no {@link #advance}. */
    boolean cuts() {
        return cuts;
    }

    private static Optional<Long> clockOf(GraphJournal journal) {
        return journal.listedMillis().filter(millis -> HistoryCopy.credible(millis) == millis);
    }

    /** Those that are likeliest to move on come first. */
    private List<HistoryDownload> active() {
        return downloads.values().stream()
                .filter(HistoryDownload::isActive)
                .sorted(Comparator.comparing(
                                (HistoryDownload each) -> each.history().isPresent())
                        .thenComparingLong(each -> -each.lastMillis()))
                .toList();
    }

    /**
     * Brings all copies to one moment, which is not before a given time.
     *
     * @param mayStop whether to leave the idle histories as they are if an active one has already missed the moment
     */
    void align(GraphJournal journal, Set<String> ids, long earliestMillis, boolean mayStop) throws IOException {
        unaligned.clear();
        Optional<Long> now = clockOf(journal);
        cuts = now.isPresent();
        moment = downloads.values().stream()
                .mapToLong(HistoryDownload::lastMillis)
                .reduce(Math.max(earliestMillis, now.orElse(0L)), Math::max);
        list(ids);
        List<HistoryDownload> idle = downloads.values().stream()
                .filter(each -> !each.isActive())
                .sorted(Comparator.comparing(each -> !each.isUnfinished()))
                .toList();
        align(journal, active());
        if (unaligned.isEmpty() || !mayStop) {
            align(journal, idle);
        }
    }

    private void align(GraphJournal journal, List<HistoryDownload> some) throws IOException {
        update(journal, some, cuts ? moment : HistoryDownload.NO_LIMIT);
        for (HistoryDownload each : some) {
            if (each.lastMillis() > moment
                    || each.hasChangedAtUnknownTime()
                    || each.hasVanished()
                    || (each.failure().isPresent() && each.history().isPresent())) {
                unaligned.add(each.id);
            }
        }
    }

    /** A graph that is missing from the listing has done all its work before the moment. */
    private void list(Set<String> ids) {
        for (HistoryDownload each : List.copyOf(downloads.values())) {
            if (!ids.contains(each.id)) {
                downloads.remove(each.id);
                deleteResults(each);
            }
        }
        for (String id : ids) {
            downloads.computeIfAbsent(
                    id, first -> new HistoryDownload(id, spools.resolve("history-" + begun++), results, checkpoints));
        }
    }

    /** Each history takes several round trips, which overlap. No thread throws, so that all end before a failed backup is deleted. */
    private void update(GraphJournal journal, List<HistoryDownload> some, long untilMillis) throws IOException {
        AtomicReference<RuntimeException> fatal = new AtomicReference<>();
        Concurrently.Request<HistoryDownload, HistoryDownload> request = each -> {
            if (fatal.get() == null) {
                each.update(journal, untilMillis);
                each.failure().filter(Backup::isFatal).ifPresent(fatal::set);
            }
            return each;
        };
        if (journal.isThreadSafe()) {
            Concurrently.map(some, request);
        } else {
            for (HistoryDownload each : some) {
                request.apply(each);
            }
        }
        RuntimeException failure = fatal.get();
        if (failure != null) {
            throw failure;
        }
        for (HistoryDownload each : some) {
            copyCode(each);
        }
    }

    private void copyCode(HistoryDownload download) throws IOException {
        try {
            for (String program : download.programs()) {
                code.fetch(program);
            }
        } catch (RuntimeException e) {
            if (Backup.isFatal(e)) {
                throw e;
            }
            download.fail(e);
        }
    }

    /** Deletes what was copied for a graph that is not part of the backup. */
    void deleteResults(HistoryDownload download) {
        if (results.isPresent() && GraphHistories.isGraph(download.id)) {
            checkpoints.delete(GraphHistories.graphOf(download.id));
        }
    }

    /** Whether a name belongs in the backup: its graph had ended by the moment, or is lost to it anyway. */
    boolean keeps(StoredName name) {
        return !cuts
                || HistoryCopy.credible(name.endedMillis()) <= moment
                || unaligned.contains(GraphHistories.idOfKey(name.key()));
    }

    boolean hasFailures() {
        return downloads.values().stream().anyMatch(each -> each.failure().isPresent());
    }

    /** Returns the ids that the last attempt could not copy up to the same moment as the others. */
    Set<String> unaligned() {
        return unaligned;
    }

    Collection<HistoryDownload> all() {
        return downloads.values();
    }
}
