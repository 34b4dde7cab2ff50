package io.akkord.persistence.manage;

import io.akkord.api.internal.ClusterFeature;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.StoredName;
import io.akkord.storage.store.Concurrently;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * <p>The moment is that of the latest event that was read. A graph that has since deleted events or results cannot be copied up to
 * it, and the caller then tries a later one. One thread.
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

    HistoryDownloads(Path spools, Optional<Backup.ResultSource> results, CheckpointStore checkpoints, CodeCopies code) {
        this.spools = spools;
        this.results = results;
        this.checkpoints = checkpoints;
        this.code = code;
    }

    /** Begins an attempt, by copying the new and the active histories to their ends. */
    void advance(GraphJournal journal, Set<String> ids) throws IOException {
        unaligned.clear();
        List<HistoryDownload> active = new ArrayList<>(list(ids));
        active.removeIf(each -> each.history().isPresent() && !each.isActive());
        update(journal, active, HistoryDownload.NO_LIMIT);
    }

    /** Chooses a moment that includes all copies, the ends of the graphs of which only the name is left, and a further time. */
    void chooseMoment(GraphJournal journal, long millis) {
        moment = downloads.values().stream()
                .mapToLong(HistoryDownload::lastMillis)
                .reduce(Math.max(moment, millis), Math::max);
        journal.forEachName(name -> moment = Math.max(moment, HistoryCopy.credible(name.endedMillis())));
    }

    /** Brings all copies to the chosen moment. Those that are likeliest to move on come first. */
    void align(GraphJournal journal, Set<String> ids) throws IOException {
        List<HistoryDownload> all = new ArrayList<>(list(ids));
        all.sort(Comparator.comparing((HistoryDownload each) -> each.history().isPresent())
                .thenComparing(each -> !each.isUnfinished())
                .thenComparingLong(each -> -each.lastMillis()));
        update(
                journal,
                all,
                ClusterFeature.COMMIT_TIMES.isIn(journal.clusterVersion()) ? moment : HistoryDownload.NO_LIMIT);
        for (HistoryDownload each : all) {
            if (each.lastMillis() > moment
                    || each.hasChangedAtUnknownTime()
                    || (each.failure().isPresent() && each.history().isPresent())) {
                unaligned.add(each.id);
            }
        }
    }

    private Collection<HistoryDownload> list(Set<String> ids) {
        for (HistoryDownload each : List.copyOf(downloads.values())) {
            if (!ids.contains(each.id)) {
                downloads.remove(each.id);
                deleteResults(each);
                if (each.isUnfinished()) {
                    unaligned.add(each.id);
                }
            }
        }
        for (String id : ids) {
            downloads.computeIfAbsent(
                    id, first -> new HistoryDownload(id, spools.resolve("history-" + begun++), results, checkpoints));
        }
        return downloads.values();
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
            if (each.hasVanished()) {
                unaligned.add(each.id);
            }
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
        return HistoryCopy.credible(name.endedMillis()) <= moment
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
