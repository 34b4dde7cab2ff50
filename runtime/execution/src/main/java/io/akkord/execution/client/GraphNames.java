package io.akkord.execution.client;

import io.akkord.api.Durability;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/** Ids for the graphs of one session: the user's name, or one that no other submission has anywhere. */
public final class GraphNames {
    private static final Pattern GENERATED = Pattern.compile("~?(g|open)-[0-9a-z]{1,13}-\\d+");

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

    /** Whether an id has the form that a session gives to a graph without a name. */
    public static boolean isGenerated(String id) {
        return GENERATED.matcher(id).matches();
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
