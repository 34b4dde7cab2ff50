package io.akkord.stream.internal.outbox;

import io.akkord.stream.internal.task.Outputs;
import io.akkord.stream.internal.task.Receipt;
import java.util.Map;
import java.util.Optional;

/**
 * The output of a batch. Once this is recorded, the batch is never computed again.
 *
 * @param receipt see {@link Outputs#computed}
 * @param entries by the name of their output
 */
public record StoredBatch(Receipt receipt, Map<String, Entry> entries) {

    public Optional<Entry> entry(String output) {
        return Optional.ofNullable(entries.get(output));
    }
}
