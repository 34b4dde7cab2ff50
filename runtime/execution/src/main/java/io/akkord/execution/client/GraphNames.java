package io.akkord.execution.client;

import io.akkord.api.Durability;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Ids for the graphs of one session: the user's name, or one that no other submission has anywhere. */
final class GraphNames {

    private final LongSupplier random;
    private final String session;
    private final AtomicLong graphs = new AtomicLong();

    GraphNames(LongSupplier random) {
        this.random = random;
        this.session = Long.toString(random.getAsLong() & Long.MAX_VALUE, Character.MAX_RADIX);
    }

    /**
     * That of a new graph; see {@link io.akkord.core.graph.GraphIncarnation}. A graph of this session that is begun again, because the
     * journal has lost it, has the one that it had.
     */
    long life(GraphId id) {
        return id.value().contains(session) ? 0 : random.getAsLong();
    }

    GraphId of(GraphOptions options, String prefix) {
        GraphId id = options.id().orElseGet(() -> new GraphId(prefix + session + "-" + graphs.incrementAndGet()));
        if (id.isTransient() && options.durability() != Durability.NONE) {
            throw new IllegalArgumentException(
                    "the name " + id + " begins with ~, which marks a graph without a journal;"
                            + " add a prefix, or use Durability.NONE");
        }
        // A graph without a journal has an id that says so.
        return options.durability() == Durability.NONE && !id.isTransient() ? new GraphId("~" + id.value()) : id;
    }
}
