package io.akkord.execution.fetch;

import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.result.ResultStore;
import io.akkord.execution.transfer.ResultSource;
import io.akkord.execution.value.encoded.EncodedValue;
import java.util.List;
import java.util.Optional;

/** What a worker gives to who fetches from it: what it holds, else what is stored. */
public record ServedResults(ResultStore results, CheckpointStore checkpoints) implements ResultSource {

    @Override
    public Optional<EncodedValue> find(String graph, int task) {
        return results.encoded(graph, task).or(() -> new StoredResults(checkpoints).find(graph, task));
    }

    @Override
    public Optional<List<EncodedValue>> findParts(String graph, int task, int[] parts) {
        return results.parts()
                .encoded(graph, task, parts)
                .or(() -> new StoredResults(checkpoints).findParts(graph, task, parts));
    }

    @Override
    public Optional<Held> held(String graph, int task) {
        return results.identity(graph, task)
                .flatMap(identity -> results.size(graph, task).map(size -> new Held(identity, size)));
    }

    @Override
    public Optional<EncodedValue> findCopy(String graph, int task) {
        return results.relayCopies().encoded(graph, task);
    }
}
