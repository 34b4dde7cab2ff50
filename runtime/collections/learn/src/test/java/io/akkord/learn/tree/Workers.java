package io.akkord.learn.tree;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.learn.model.Model;
import java.util.List;

/** Runs a training of an inline session with the memory and the idle slots of a worker. */
final class Workers {

    private Workers() {}

    static Model fit(Session inline, Task<Model> training, long memory, int slots) {
        Provisions.Limits limits = new Provisions.Limits(memory, slots, List.of("*"));
        try (Provisions worker = new Provisions(WorkerEnvironment.current().scratch(), limits, bytes -> {})) {
            return new WorkerEnvironment(worker).bind().call(() -> inline.compute(training));
        }
    }
}
