package io.akkord.cluster.console.run;

import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.graph.growth.NamedTask;
import io.akkord.core.supervisor.event.InlineBatch;
import io.akkord.core.supervisor.state.TaskTable;
import io.akkord.execution.value.ValueCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The way to a value of a graph. It is found while the graph is looked at, and fetched afterwards, because that may take long.
 *
 * @param absence what to say if there are no bytes
 */
public record StoredValue(Function<GraphSource, Optional<byte[]>> bytes, String absence) {
    private static final int MOST_BYTES = 1 << 20;

    public static StoredValue of(byte[] encoded) {
        return encoded.length > MOST_BYTES
                ? tooLarge(encoded.length)
                : new StoredValue(any -> Optional.of(encoded), "");
    }

    public static StoredValue absent(String why) {
        return new StoredValue(any -> Optional.empty(), why);
    }

    private static StoredValue tooLarge(long size) {
        return absent("It has " + HumanFormat.bytes(size) + ", and the console reads values of up to "
                + HumanFormat.bytes(MOST_BYTES) + ".");
    }

    public static StoredValue ofOutput(Run run, String name) {
        return run.history().state().find(name) instanceof NamedTask.Known known
                ? ofTask(run, known.task())
                : unfinished(run);
    }

    private static StoredValue unfinished(Run run) {
        return absent(run.history().state().isEnded() ? "There is no result." : "There is no result yet.");
    }

    public static StoredValue ofTask(Run run, int task) {
        TaskTable tasks = run.history().state().tasks();
        if (!tasks.isRecorded(task)) {
            return unfinished(run);
        } else if (run.history().state().grows(task)) {
            return absent("The task returned further tasks.");
        } else if (!tasks.isDurable(task)) {
            return absent("The result was not stored. Mark its task checkpointed() to keep it.");
        } else if (tasks.size(task) > MOST_BYTES) {
            return tooLarge(tasks.size(task));
        } else if (tasks.place(task) == TaskTable.PLACE_CHECKPOINT) {
            int digest = tasks.digest(task);
            return new StoredValue(
                    source -> source.storedResult(run.id(), task)
                            .filter(found -> ValueCodec.digest(found).crc32c() == digest),
                    "The checkpoint store does not have it.");
        }
        Map<Integer, byte[]> found = new HashMap<>();
        run.events(tasks.eventNumber(task), tasks.eventNumber(task))
                .forEach(stored -> InlineBatch.of(stored.event()).collect(Set.of(task), found));
        return new StoredValue(any -> Optional.ofNullable(found.get(task)), "The journal no longer has it.");
    }

    /** Fetches the value, and adds either its {@code text} or why it is {@code absent}. */
    public Json addTo(Json json, GraphSource source) {
        Optional<byte[]> encoded = bytes.apply(source);
        Optional<String> text = encoded.flatMap(ValueText::of);
        return text.isPresent()
                ? json.put("text", text)
                : json.put(
                        "absent",
                        encoded.isEmpty()
                                ? absence
                                : "It cannot be read without its classes. Use akkord result with --classpath.");
    }
}
