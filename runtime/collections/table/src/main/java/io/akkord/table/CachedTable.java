package io.akkord.table;

import io.akkord.api.GraphId;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.query.KeptPartitions;
import io.akkord.table.internal.query.Origin;
import io.akkord.table.internal.query.Outputs;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.value.Extent;
import java.util.List;
import java.util.stream.Stream;

/**
 * Holds the computed rows of a table durably, so that several queries can read them without computing them again.
 * Create an instance with {@link TableActions#cache}.
 *
 * <p>The rows are stored as a published graph. They survive the loss of workers and the exit of this program, and are
 * deleted only when you call {@link #close} or delete that graph.
 *
 * <pre>{@code
 * Table sales = Tables.in(akkord).csv("sales.csv");
 * try (CachedTable expensive = sales.where("price > 100").cache()) {
 *     System.out.println(expensive.count());
 *     expensive.groupBy("city").count().show();
 * }
 * }</pre>
 */
public final class CachedTable extends Table implements AutoCloseable {
    private final List<GraphId> graphs;

    private CachedTable(
            KeptPartitions<Partition> stored, TableFacts facts, List<Origin> origins, Stream<String> others) {
        super(stored.runner().unnamed(), new Relation.Computed(facts, stored.results(), origins));
        this.graphs = Stream.concat(Stream.of(stored.graph()), others.map(GraphId::of))
                .toList();
    }

    static CachedTable of(Runner runner, Relation relation, Query query) {
        KeptPartitions<Partition> stored = KeptPartitions.published(runner, query, new Outputs.KeptRows());
        long rows = stored.extents().stream().mapToLong(Extent::rows).sum();
        TableFacts expected = query.facts();
        return new CachedTable(
                stored,
                new TableFacts("cached rows", query.columns(), rows, expected.statistics(), true, expected.guesses()),
                Origin.of(runner, relation, query),
                graphsBeside(runner));
    }

    /** The plan, and the rows that earlier runs under the same name have stored. */
    private static Stream<String> graphsBeside(Runner runner) {
        return Stream.concat(
                Stream.of("plan", "inputs", "seeds").flatMap(step -> runner.step(step).name().stream()),
                runner.observer().stream()
                        .flatMap(job -> job.formerNames().stream())
                        .map(name -> "published." + name));
    }

    /**
     * Deletes the stored rows and releases their graph name. Later actions on this table, or on any table derived from
     * it, fail.
     */
    @Override
    public void close() {
        graphs.forEach(runner.session()::delete);
    }
}
