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

    /** @param flaw why the stream cannot continue from these histories, if it cannot */
    record Outcome(Map<String, HistoryCopy> histories, long stateBytes, Optional<String> flaw) {}

    private final String stream;
    private final BackupSource cluster;
    private final StateMirror state;
    private final CheckpointStore results;
    private final Path spools;
    private final Map<String, HistoryCopy> histories = new LinkedHashMap<>();

    /** @param spools a folder for the histories, which they are read from until the next stream is copied */
    StreamCopy(String stream, BackupSource cluster, Path checkpoints, Path spools) {
        this.stream = stream;
        this.cluster = cluster;
        this.state = new StateMirror(cluster, checkpoints);
        this.results = new CheckpointStore(StoreLocation.of(checkpoints));
        this.spools = spools;
    }

    Outcome take(Supplier<GraphJournal> journal) throws IOException {
        Optional<String> flawBefore = Optional.empty();
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            Optional<Outcome> outcome = tryOnce(journal);
            if (outcome.isPresent()) {
                // A flaw that comes from a deletion in progress does not appear twice.
                if (outcome.get().flaw().isEmpty() || outcome.get().flaw().equals(flawBefore)) {
                    return outcome.get();
                }
                flawBefore = outcome.get().flaw();
            }
            histories.keySet().forEach(id -> results.delete(GraphHistories.graphOf(id)));
            histories.clear();
        }
        state.update(Set.of());
        return new Outcome(
                Map.of(),
                0,
                Optional.of(
                        "it is left out, because it changes faster than it can be copied; pause it for the backup"));
    }

    /** Returns nothing if the stream has moved on too early. */
    private Optional<Outcome> tryOnce(Supplier<GraphJournal> source) throws IOException {
        try (GraphJournal journal = source.get()) {
            List<GraphStatus> rounds = neededRounds();
            List<String> filesBefore = cluster.stateFiles(stream);
            // The oldest comes first, so that a round which has submitted the next one is never without it.
            rounds.forEach(round -> journal.highestSequenceNumber(GraphHistories.idOf(round.id())));
            Set<String> files = Set.copyOf(cluster.stateFiles(stream));
            if (!files.containsAll(filesBefore) || !whichHaveEnded(rounds).equals(whichHaveEnded(neededRounds()))) {
                return Optional.empty();
            }
            long neededBytes = cluster.stateBytes(rounds);
            List<String> flaws = new ArrayList<>();
            for (GraphStatus round : rounds) {
                copy(journal, round.id()).ifPresent(flaws::add);
            }
            if (!state.update(rounds.isEmpty() ? Set.of() : files)) {
                return Optional.empty();
            }
            if (state.bytes() < neededBytes) {
                flaws.add(
                        "the coordinator does not have all files of its state; check that all nodes share akkord.storage.checkpoints");
            }
            return Optional.of(
                    new Outcome(histories, state.bytes(), flaws.stream().findFirst()));
        } catch (HistoryChangedException | GraphNotFoundException deleted) {
            return Optional.empty();
        }
    }

    /** The stream is about to delete the rounds before the last completed one. */
    private List<GraphStatus> neededRounds() {
        List<GraphStatus> rounds = cluster.rounds(stream);
        int base = rounds.stream().map(GraphStatus::state).toList().lastIndexOf(GraphStatus.State.COMPLETED);
        return rounds.subList(Math.max(0, base), rounds.size());
    }

    private static Map<GraphId, Boolean> whichHaveEnded(List<GraphStatus> rounds) {
        return rounds.stream().collect(Collectors.toMap(GraphStatus::id, round -> round.state()
                .isFinal()));
    }

    /** Returns what is wrong with the copy of the round. */
    private Optional<String> copy(GraphJournal journal, GraphId round) throws IOException {
        String id = GraphHistories.idOf(round);
        HistoryCopy history = HistoryCopy.of(journal, id, spools.resolve("round-" + histories.size()));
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
