package io.akkord.persistence.verify;

import io.akkord.api.GraphStatus;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.replay.StoredEvent;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.ReadFailures;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks the state files of streams. A backup lists them in its manifest. Elsewhere the files must have their own checksums, and
 * together at least the size that the last completed round has recorded.
 *
 * @param decoder decodes the results in which a round describes its stream
 */
record StreamCheck(GraphJournal histories, StoreLocation checkpoints, Function<byte[], @Nullable Object> decoder) {

    /** @param listed the checksums of the state files of all streams, as far as they are known */
    void run(Predicate<String> wanted, Map<String, Long> listed, Consumer<Finding> findings) {
        Map<String, List<String>> streams = new TreeMap<>();
        histories.persistenceIds().stream()
                .filter(GraphHistories::isGraph)
                .sorted(Comparator.reverseOrder())
                .forEach(id -> StandingGraphs.streamOf(GraphHistories.keyOf(id))
                        .ifPresent(stream -> streams.computeIfAbsent(stream, any -> new ArrayList<>())
                                .add(id)));
        streams.forEach((stream, rounds) -> {
            if (rounds.stream().anyMatch(wanted)) {
                findings.accept(new Finding.Support("stream", stream, problem(stream, rounds, listed)));
            }
        });
    }

    private Optional<String> problem(String stream, List<String> rounds, Map<String, Long> listed) {
        long neededBytes;
        try {
            neededBytes = recordedBytes(rounds);
        } catch (RuntimeException e) {
            ReadFailures.rethrowUnlessDamage(e);
            return Optional.of("its state was not checked, because its events cannot be interpreted: " + e);
        }
        return problem(stream, neededBytes, listed);
    }

    private Optional<String> problem(String stream, long neededBytes, Map<String, Long> listed) {
        StateFiles state = new StateFiles(checkpoints);
        SupportFiles store = new SupportFiles(checkpoints);
        try {
            Set<String> files = new TreeSet<>(state.of(stream));
            listed.keySet().stream()
                    .filter(file -> file.startsWith(stream + "."))
                    .forEach(files::add);
            long bytes = 0;
            for (String file : files) {
                String path = StateFiles.pathOf(file);
                Long checksum = listed.get(file);
                try {
                    if (checksum == null ? state.isDamaged(file) : checksum != store.checksum(path)) {
                        return Optional.of(path + " is damaged");
                    }
                    bytes += store.size(path);
                } catch (NoSuchFileException gone) {
                    // A running stream deletes the files that it has replaced.
                    if (checksum != null) {
                        return Optional.of(path + " is missing");
                    }
                }
            }
            return bytes < neededBytes
                    ? Optional.of(
                            "files of its state are missing in " + checkpoints.resolve(CheckpointStore.STATE_FOLDER))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.of("its state cannot be read: " + e);
        }
    }

    /** A stream that has ended has deleted its state. A history that has lost its beginning does not name its outputs. */
    private long recordedBytes(List<String> newestFirst) {
        for (String id : newestFirst) {
            List<StoredEvent<GraphEvent>> events = new ArrayList<>();
            boolean isDamaged = histories
                    .forEach(id, GraphEventSchema.INSTANCE, events::add)
                    .isPresent();
            if (isDamaged || events.stream().noneMatch(stored -> stored.event() instanceof GraphEvent.GraphSubmitted)) {
                return 0;
            }
            RunRecord round = new RunRecord();
            events.forEach(round::apply);
            if (round.outcome().equals(GraphStatus.State.COMPLETED.name())) {
                return output(round, StreamFigures.OUTPUT) instanceof StreamFigures figures
                                && figures.left() != StreamFigures.State.ENDED
                                && output(round, StreamDetails.OUTPUT) instanceof Map<?, ?> details
                        ? StreamDetails.of(details).stateBytes()
                        : 0;
            }
        }
        return 0;
    }

    private @Nullable Object output(RunRecord round, String name) {
        Optional<byte[]> bytes = round.inline(round.graph().findOutput(name));
        return bytes.isPresent() ? decoder.apply(bytes.get()) : null;
    }
}
