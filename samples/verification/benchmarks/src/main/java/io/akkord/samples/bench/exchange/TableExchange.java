package io.akkord.samples.bench.exchange;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.stage.Stage;
import io.akkord.table.schema.Column;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Groups a table of two numbers for a median, which cannot be combined before the exchange. */
public final class TableExchange implements ExchangeCase {
    private static final String GROUPS =
            "SELECT count(*) n, sum(v) total, quantile_disc(v, 0.5) middle FROM input GROUP BY k";
    private static final List<Column> COLUMNS = List.of(new Column("k", "BIGINT"), new Column("v", "BIGINT"));

    /** Sums up the groups of a task. */
    public record Count() implements Sink<Tally> {
        @Override
        public Tally take(Workspace workspace, String select, List<Column> columns, int partition) throws SQLException {
            return workspace
                    .query(
                            "SELECT sum(n)::BIGINT, sum(total)::BIGINT, count(middle) FROM (" + select + ")",
                            row -> new Tally(row.getLong(1), row.getLong(2), row.getLong(3)))
                    .getFirst();
        }
    }

    private final Session session;
    private final long keys;

    /** @param keys a multiple of each width */
    TableExchange(Session session, long keys) {
        this.session = session;
        this.keys = keys;
    }

    @Override
    public String name() {
        return "table";
    }

    @Override
    public List<Task<Tally>> exchange(long rows, int width) {
        Relation input = table(rows, RowRange.scattered(rows, width, keys));
        Query query = plan(new Relation.Select(GROUPS, Map.of("input", input), List.of()), rows, width);
        String[] stages = query.explain().split("(?m)^stage \\d+: ");
        if (stages.length != 3
                || !stages[1].startsWith(Stage.count(width, "task"))
                || !stages[1].contains("exchanged in " + Stage.count(width, "bucket"))
                || stages[1].contains("GROUP BY")) {
            throw new IllegalStateException(
                    "the plan is not one exchange of all rows at " + width + " x " + width + ":\n" + query.explain());
        }
        return query.partitions(new Count());
    }

    @Override
    public List<Task<Tally>> baseline(long rows, int width) {
        Relation input = table(rows, RowRange.colocated(rows, width, keys));
        return plan(new Relation.EachPartition(GROUPS, input), rows, width).partitions(new Count());
    }

    @Override
    public long keys(long rows) {
        return Math.min(rows, keys);
    }

    private Relation table(long rows, List<RowRange> ranges) {
        List<TableFacts.Statistics> statistics =
                List.of(new TableFacts.Statistics(keys(rows), Long.BYTES), new TableFacts.Statistics(rows, Long.BYTES));
        return new Relation.Computed(
                new TableFacts("generated rows", COLUMNS, rows, statistics, true, List.of()),
                ranges.stream().map(Task::<Partition>literal).toList());
    }

    /** The planner gives each reader half a partition. */
    private Query plan(Relation relation, long rows, int width) {
        return Query.plan(session, relation, 2 * rows * COLUMNS.size() * Long.BYTES / width + 1, Optional.empty());
    }
}
