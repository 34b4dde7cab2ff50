package io.akkord.actors.worker;

import io.akkord.execution.coordination.CoordinationClient;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where a worker's tasks get the places of their limits. Its lease begins with the first, and outlives actor systems. For any thread. */
public final class PermitSource {

    private @Nullable Supplier<CoordinationClient> clients;
    private @Nullable CoordinationClient client;

    /** Told before the first task comes; asked once at most. */
    public synchronized void comeFrom(Supplier<CoordinationClient> node) {
        clients = node;
    }

    synchronized CoordinationClient client() {
        if (client == null) {
            client = Objects.requireNonNull(clients, "this worker does not belong to a node")
                    .get();
        }
        return client;
    }

    synchronized void close() {
        if (client != null) {
            client.close("the worker has ended");
        }
    }
}
