package io.akkord.stream.internal.round;

import io.akkord.api.Operation1;
import io.akkord.storage.internal.store.Unavailable;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.internal.SkipIds;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.job.Layout;
import io.akkord.stream.internal.job.Stage;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.StateMapping;
import io.akkord.stream.internal.state.Partition;
import io.akkord.stream.internal.state.StateScan;
import io.akkord.stream.internal.state.StateSchema;
import io.akkord.stream.internal.store.PartitionId;
import io.akkord.stream.internal.store.StateVersion;
import io.akkord.stream.internal.task.LookupTables;
import io.akkord.stream.internal.task.Receipt;
import io.akkord.stream.value.StreamException;
import java.nio.file.FileSystemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that a program can continue a stream's state and sinks. It remembers its verdicts, because a takeover asks several times. */
public final class FitCheck {

    /** Compares a stored schema with the running code, and returns the schema that this code has. */
    record Compare(KeyedOperator operator) implements Operation1<StateSchema, StateSchema> {
        @Override
        public StateSchema apply(StateSchema stored) {
            if (operator.unordered() instanceof StateMapping mapping
                    && !stored.sample().isEmpty()) {
                mapping.requireAccepts(stored.sample());
            }
            return stored.current();
        }
    }

    private final Series series;
    private final Map<List<?>, StateSchema> passed = new HashMap<>();

    FitCheck(Series series) {
        this.series = series;
    }

    /** Returns the checkpoint from which the job starts, or throws a {@link StreamException}. */
    Checkpoint adapt(Checkpoint stored, Job job) {
        Layout layout = stored.layout().matching(job);
        requireSinks(stored.receipt(), job);
        LookupTables.missing(series.session(), job.tables()).forEach(name -> {
            throw new StreamException(
                    "the lookup table " + name + " is not published, or its graph has failed; publish it first");
        });
        Map<Integer, StateSchema> schemas = new TreeMap<>();
        job.stages(Stage.Keyed.class).forEach((index, stage) -> {
            int id = layout.id(index);
            if (stored.state().getOrDefault(id, List.of()).stream()
                    .anyMatch(partition -> !partition.version().isEmpty())) {
                schemas.put(
                        id,
                        passed.computeIfAbsent(
                                List.of(id, stored.schema(id).classes()), unchecked -> check(stored, id, stage)));
                requireSameKeys(stored.layout().find(id).orElseThrow(), stage, job);
            }
        });
        return stored.adaptedTo(job, layout, schemas);
    }

    /** One identifier stands for all key functions of the program, whatever their order is. */
    private static void requireSameKeys(Layout.Node stored, Stage.Keyed stage, Job job) {
        if (stored.code().isEmpty()
                || stage.code().isEmpty()
                || stored.code().get().keys().equals(stage.code().get().keys())) {
            return;
        }
        String id = SkipIds.of(job.stages(Stage.Keyed.class).values().stream()
                .flatMap(each -> each.code().stream())
                .map(code -> code.keys().toString())
                .sorted()
                .collect(Collectors.joining()));
        if (!job.settings().acceptedKeys().equals(Optional.of(id))) {
            throw new StreamException("the key function of its operator \""
                    + stage.operator().shape()
                    + "\" has changed, and a key with another value would start with empty state. Rewind the stream to compute"
                    + " its state again, or keep the state with StreamOptions.acceptingKeyChange(\"" + id + "\")");
        }
    }

    private StateSchema check(Checkpoint stored, int id, Stage.Keyed stage) {
        StateSchema before = stored.schema(id);
        try {
            StateSchema now = before.isEmpty() ? before : series.onWorker(new Compare(stage.operator()), before);
            if (!now.equals(before.withSample(List.of()))
                    || !stored.layout().find(id).orElseThrow().declared().equals(stage.declared())) {
                List<StateVersion> versions = stored.state().getOrDefault(id, List.of()).stream()
                        .map(Partition::version)
                        .toList();
                series.onWorkers(
                        new StateScan(new PartitionId(stored.life().folder(), id, 0), stage.declared()), versions);
            }
            return now;
        } catch (StreamException e) {
            if (isCausedByStorage(e)
                    && series.rounds().stream().anyMatch(round -> !round.state().isFinal())) {
                throw new StreamException(
                        "it has replaced files of its state while they were checked against this program; pause it first",
                        e);
            }
            throw unfit(stage, e);
        }
    }

    private static boolean isCausedByStorage(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof FileSystemException || cause instanceof Unavailable);
    }

    public static StreamException unfit(Stage.Keyed stage, Exception cause) {
        return new StreamException(
                "the state of its operator \"" + stage.operator().shape() + "\" does not fit this program: "
                        + cause.getMessage()
                        + ". Keep the former types, or rewind the stream to compute its state again",
                cause);
    }

    private static void requireSinks(Receipt receipt, Job job) {
        receipt.sinks().forEach((output, last) -> {
            boolean isKept = job.allOutputs().stream()
                    .anyMatch(each -> each.name().equals(output)
                            && each.sink() instanceof StatefulSink<Object> sink
                            && sink.name().equals(last.name()));
            if (!isKept && last.state().flushAt().isPresent()) {
                throw new StreamException("its sink " + last.name()
                        + " holds records that it has not published, and this program does not have that"
                        + " sink; first run the stream with it and with StreamOptions.availableNow()");
            }
        });
    }
}
