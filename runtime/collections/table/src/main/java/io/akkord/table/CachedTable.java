package io.akkord.table;

import io.akkord.api.GraphId;
import io.akkord.table.engine.Partition;
import io.akkord.table.query.Outputs;
import io.akkord.table.query.Query;
import io.akkord.table.query.Relation;
import io.akkord.table.source.TableFacts;
import io.akkord.table.value.Extent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A table whose rows are computed and durable. They outlive workers and this program, as a published graph, until it is closed. */
public final class CachedTable extends Table implements AutoCloseable {
    private final List<GraphId> graphs;

    private CachedTable(KeptPartitions<Partition> stored, TableFacts facts, Optional<String> plan) {
        super(stored.runner().unnamed(), new Relation.Computed(facts, stored.results()));
        this.graphs = Stream.concat(Stream.of(stored.graph()), plan.map(GraphId::of).stream())
                .toList();
    }

    static CachedTable of(Runner runner, Query query) {
        KeptPartitions<Partition> stored = KeptPartitions.published(runner, query, new Outputs.KeptRows());
        long rows = stored.extents().stream().mapToLong(Extent::rows).sum();
        TableFacts expected = query.facts();
        return new CachedTable(
                stored,
                new TableFacts("cached rows", query.columns(), rows, expected.statistics(), true, expected.guesses()),
                runner.step("plan").name());
    }

    /** Deletes the rows, and frees their name. Actions on this table, and on those made of it, fail from now on. */
    @Override
    public void close() {
        graphs.forEach(runner.session()::delete);
    }
}
