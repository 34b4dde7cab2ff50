package io.akkord.core.supervisor;

import io.akkord.core.graph.InstanceReferences;
import io.akkord.core.supervisor.state.GraphView;
import java.util.BitSet;
import java.util.Optional;

/** Words the status of a graph whose tasks wait because the workers lack the beans or instances of their operations. */
final class MissingInstances {
    private MissingInstances() {}

    /** @param rows the operations that no worker runs */
    static Optional<String> message(GraphView state, WorkerSessions sessions, BitSet rows) {
        return rows.stream()
                .filter(row -> sessions.used().stream()
                        .anyMatch(session -> session.changedCode.getOrDefault(row, 0L) == InstanceReferences.MISSING))
                .mapToObj(row -> state.graph().operationAt(row))
                .findFirst()
                .map(operation -> "waits for a worker that has the bean or instance \""
                        + String.join("\" and \"", InstanceReferences.in(operation)) + "\", which "
                        + operation.displayName() + " needs. Start an application that defines it under that name");
    }
}
