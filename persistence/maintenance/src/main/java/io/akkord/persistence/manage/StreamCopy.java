package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.HistoryChangedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Copies the rounds and the state files of a stream so that they fit together, although the stream goes on and deletes both.
 *
 * <p>It fixes the ends of the rounds' histories in a moment in which no round begins or ends and no file is deleted. A file is written
 * before the journal names it, so these histories and the files of that moment are what a crash would have left. If any of that is
 * deleted before it is copied, a later moment is taken, for which only the new files have to be fetched. One thread.
 */
final class StreamCopy {
    private static final int MOST_TRIES = 30;

    private final String stream;
    private final BackupSource cluster;
    private final StateMirror state;
    private final CheckpointStore results;
    private final Path spools;
    private final Map<String, HistoryCopy> histories = new LinkedHashMap<>();
    private Optional<String> revision = Optional.empty();
    private Optional<String> flaw = Optional.empty();
    private boolean isUnread = true;

    /** @param spools the prefix of the files for its histories */
    StreamCopy(String stream, BackupSource cluster, Path checkpoints, Path spools) {
        this.stream = stream;
        this.cluster = cluster;
        this.state = new StateMirror(cluster, checkpoints);
        this.results = new CheckpointStore(StoreLocation.of(checkpoints));
        this.spools = spools;
    }

    /** Copies the stream and its code, unless there is a copy that is not outdated. */
    void update(Supplier<GraphJournal> journal, CodeCopies code) throws IOException {
        if (!isUnread && !isOutdated()) {
            return;
        }
        try {
            take(journal);
            for (HistoryCopy round : histories.values()) {
                for (String program : round.programs()) {
                    code.fetch(program);
                }
            }
            isUnread = false;
        } catch (RuntimeException e) {
            flaw = Optional.of("it is left out: " + Backup.reasonToLeaveOut(e));
            isUnread = true;
            discardRounds();
        }
    }

    /**
     * Whether the stream may have stopped, started or changed its program since it was copied. A workflow that has caused or
     * awaited that would not do so again after a restore.
     */
    boolean isOutdated() {
        for (int tries = 1; revision.isPresent(); tries++) {
            try {
                return !revision.get().equals(cluster.revision(neededRounds()));
            } catch (RuntimeException e) {
                if (Backup.isFatal(e)) {
                    throw e;
                }
                if (!(e instanceof GraphNotFoundException) || tries == MOST_TRIES) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether the last update could not read it. */
    boolean isUnread() {
        return isUnread;
    }

    Map<String, HistoryCopy> histories() {
        return histories;
    }

    long stateBytes() {
        return state.bytes();
    }

    /** Returns why the stream cannot continue from this copy, if it cannot. */
    Optional<String> flaw() {
        return flaw;
    }

    private void take(Supplier<GraphJournal> journal) throws IOException {
        Optional<String> flawBefore = Optional.empty();
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            discardRounds();
            if (tryOnce(journal)) {
                // A flaw that comes from a deletion in progress does not appear twice.
                if (flaw.isEmpty() || flaw.equals(flawBefore)) {
                    return;
                }
                flawBefore = flaw;
            }
        }
        discardRounds();
        state.update(Set.of());
        flaw = Optional.of("it is left out, because it changes faster than it can be copied; pause it for the backup");
    }

    private void discardRounds() {
        histories.keySet().forEach(id -> results.delete(GraphHistories.graphOf(id)));
        histories.clear();
        revision = Optional.empty();
    }

    /** Returns false if the stream has moved on too early. */
    private boolean tryOnce(Supplier<GraphJournal> source) throws IOException {
        try (GraphJournal journal = source.get()) {
            List<GraphStatus> rounds = neededRounds();
            List<String> filesBefore = cluster.stateFiles(stream);
            // The oldest comes first, so that a round which has submitted the next one is never without it.
            rounds.forEach(round -> journal.highestSequenceNumber(GraphHistories.idOf(round.id())));
            Set<String> files = Set.copyOf(cluster.stateFiles(stream));
            if (!files.containsAll(filesBefore) || !whichHaveEnded(rounds).equals(whichHaveEnded(neededRounds()))) {
                return false;
            }
            long neededBytes = cluster.stateBytes(rounds);
            revision = Optional.of(cluster.revision(rounds));
            List<String> flaws = new ArrayList<>();
            for (GraphStatus round : rounds) {
                copy(journal, round.id()).ifPresent(flaws::add);
            }
            if (!state.update(rounds.isEmpty() ? Set.of() : files)) {
                return false;
            }
            if (state.bytes() < neededBytes) {
                flaws.add(
                        "the coordinator does not have all files of its state; check that all nodes share akkord.storage.checkpoints");
            }
            flaw = flaws.stream().findFirst();
            return true;
        } catch (HistoryChangedException | GraphNotFoundException deleted) {
            return false;
        }
    }

    /** The stream is about to delete the rounds before the last completed one. */
    private List<GraphStatus> neededRounds() {
        List<GraphStatus> rounds = cluster.rounds(stream);
        int base = rounds.stream().map(GraphStatus::state).toList().lastIndexOf(GraphStatus.State.COMPLETED);
        return rounds.subList(Math.max(0, base), rounds.size());
    }

    private static Map<GraphId, Boolean> whichHaveEnded(List<GraphStatus> rounds) {
        return rounds.stream()
                .collect(
                        Collectors.toMap(GraphStatus::id, round -> round.state().isFinal()));
    }

    /** Returns what is wrong with the copy of the round. */
    private Optional<String> copy(GraphJournal journal, GraphId round) throws IOException {
        String id = GraphHistories.idOf(round);
        HistoryCopy history =
                HistoryCopy.of(journal, id, spools.resolveSibling(spools.getFileName() + "." + histories.size()));
        histories.put(id, history);
        if (history.damage().isPresent() || history.isEmpty()) {
            return Optional.of("the history of " + round + " cannot be read");
        }
        return new ResultCopies(id, results)
                .fetch(cluster, history).stream()
                        .findFirst()
                        .map(task -> "the stored result of task " + task + " of graph " + round + " is missing");
    }
}
