package io.akkord.table.query;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.table.engine.Binding;
import io.akkord.table.engine.Partition;
import io.akkord.table.engine.Sink;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.source.Source;
import io.akkord.table.source.TableFacts;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A relation with its plan. */
public final class Query {
    /** Statements that are run one after the other. */
    public record Step(String sql, List<Binding> bindings, List<Column> columns, int partitions) {}

    private final List<Step> steps = new ArrayList<>();
    private final List<Task<Partition>> inputs = new ArrayList<>();
    private final List<String> guesses = new ArrayList<>();
    private final List<Column> columns;

    private Query(Session session, Relation relation, long partitionBytes) {
        add(session, relation, partitionBytes);
        columns = session.compute(partitions(new Describe()).get(0));
    }

    /**
     * Has workers look at the sources and plan, and waits for that.
     *
     * @param partitionBytes see {@link Source#list}; a few hundred force exchanges between the smallest tables
     * @param name of the graph that plans; the same relation under the same name gets the same plan, and so the same tasks
     */
    public static Query plan(Session session, Relation relation, long partitionBytes, Optional<String> name) {
        return new Query(session, relation, partitionBytes);
    }

    public List<Column> columns() {
        return columns;
    }

    /** The columns, and what is expected of the rows. */
    public TableFacts facts() {
        return new TableFacts("a query", columns, 1, List.of(), true, guesses);
    }

    /** Sources, guesses, stages, expected rows and bytes, and SQL texts. */
    public String explain() {
        return steps.toString();
    }

    /** What a sink makes of each partition of the result, in the order of the rows. */
    public <R> List<Task<R>> partitions(Sink<R> sink) {
        return List.of(
                Task.combine(Query::run, Task.literal(List.copyOf(steps)), Task.gather(inputs), Task.literal(sink)));
    }

    private int add(Session session, Relation relation, long bytes) {
        if (relation instanceof Relation.Scan scan) {
            Source.Listing listing = session.compute(scan.source().list(bytes));
            return add(
                    session,
                    new Relation.Computed(
                            listing.facts(),
                            listing.partitions().stream().map(Task::literal).toList()),
                    bytes);
        } else if (relation instanceof Relation.EachPartition each) {
            return add(session, new Relation.Select(each.sql(), Map.of("input", each.input()), List.of()), bytes);
        } else if (relation instanceof Relation.Computed computed) {
            inputs.addAll(computed.partitions());
            guesses.addAll(computed.facts().guesses());
            steps.add(new Step(
                    "",
                    List.of(),
                    computed.facts().columns(),
                    computed.partitions().size()));
        } else if (relation instanceof Relation.Select select) {
            String with = Sql.list(
                    select.tables().entrySet(),
                    table -> Sql.name(table.getKey()) + " AS (FROM step" + add(session, table.getValue(), bytes) + ")");
            steps.add(new Step(
                    (with.isEmpty() ? "" : "WITH " + with) + " FROM (" + select.sql() + "\n)",
                    select.bindings(),
                    List.of(),
                    0));
        }
        return steps.size() - 1;
    }

    public static <R> R run(List<Step> steps, List<Partition> inputs, Sink<R> sink) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            workspace.execute("SET VARIABLE partition = 0");
            Iterator<Partition> next = inputs.iterator();
            for (int i = 0; i < steps.size(); i++) {
                Step step = steps.get(i);
                List<String> pieces = new ArrayList<>();
                for (Binding binding : step.bindings()) {
                    binding.bind(workspace);
                }
                while (pieces.size() < step.partitions()) {
                    pieces.add("("
                            + next.next()
                                    .open(
                                            workspace,
                                            step.columns(),
                                            IntStream.range(0, step.columns().size())
                                                    .boxed()
                                                    .collect(Collectors.toSet()))
                            + ")");
                }
                workspace.execute("CREATE TEMP VIEW step" + i + " AS "
                        + (pieces.isEmpty()
                                ? step.sql()
                                : Sql.empty(step.columns()) + " UNION ALL " + String.join(" UNION ALL ", pieces)));
            }
            String last = "FROM step" + (steps.size() - 1);
            return sink.take(workspace, last, workspace.describe(last), 0);
        }
    }

    /** Gives the columns. */
    public record Describe() implements Sink<List<Column>> {
        @Override
        public List<Column> take(Workspace workspace, String select, List<Column> columns, int partition) {
            return columns;
        }
    }
}
