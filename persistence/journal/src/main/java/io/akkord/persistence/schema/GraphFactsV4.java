package io.akkord.persistence.schema;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Optional;

/** Version 4 of the facts about a graph as a whole: a graph differs from earlier ones of its name. Never change a field here. */
public final class GraphFactsV4 {

    private GraphFactsV4() {}

    static void addTo(SchemaTable<GraphEvent> all) {
        all.writes(4, GraphEvent.GraphSubmitted.class, GraphSubmitted.class, GraphSubmitted::of, GraphSubmitted::event);
    }

    /** Version 3 stores the same options. */
    public record Options(
            String sharding,
            String ordering,
            String durability,
            boolean failFast,
            boolean fuse,
            long seed,
            int weight,
            double speculation) {
        static Options of(GraphOptions o) {
            return new Options(
                    o.sharding().name(),
                    o.ordering().name(),
                    o.durability().name(),
                    o.failFast(),
                    o.fuse(),
                    o.seed(),
                    o.weight(),
                    o.speculation());
        }

        public GraphOptions options() {
            return new GraphOptions(
                    Optional.empty(),
                    Columns.constant(ShardingStrategy.class, sharding),
                    Columns.constant(Ordering.class, ordering),
                    Columns.constant(Durability.class, durability),
                    failFast,
                    fuse,
                    seed,
                    weight,
                    speculation);
        }
    }

    record GraphSubmitted(int parts, long digest, Options options, boolean open, long wallMillis, long life) {
        static GraphSubmitted of(GraphEvent.GraphSubmitted e) {
            return new GraphSubmitted(
                    e.parts(), e.digest(), Options.of(e.options()), e.open(), e.wallMillis(), e.life());
        }

        GraphEvent.GraphSubmitted event() {
            return new GraphEvent.GraphSubmitted(parts, digest, options.options(), open, wallMillis, life);
        }
    }
}
