package io.akkord.table.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.execution.inline.InlineSession;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.schema.Column;
import io.trino.tpch.CustomerGenerator;
import io.trino.tpch.Distributions;
import io.trino.tpch.LineItemGenerator;
import io.trino.tpch.NationGenerator;
import io.trino.tpch.OrderGenerator;
import io.trino.tpch.PartGenerator;
import io.trino.tpch.PartSupplierGenerator;
import io.trino.tpch.RegionGenerator;
import io.trino.tpch.SupplierGenerator;
import io.trino.tpch.TextPool;
import io.trino.tpch.TpchEntity;
import io.trino.tpch.TpchTable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tables in plain DuckDB, and the same in partitions: runs a query on both, and compares. */
final class Oracle implements AutoCloseable {
    /**
     * How the planner sees the tables.
     *
     * @param rows what it is told each has; 0 for the truth
     */
    record Layout(int partitions, long partitionBytes, long rows, boolean isCheapToRead) {
        static final Layout WHOLE = new Layout(1, 64 << 20, 0, true);
        static final Layout BROADCASTS = new Layout(3, 64 << 20, 0, true);
        static final Layout EXCHANGES = new Layout(2, 1, 0, false);
    }

    /** Each row as texts; floating-point numbers with the digits that no order of adding changes. */
    public record Texts() implements Sink<List<String>> {
        @Override
        public List<String> take(Workspace workspace, String select, List<Column> columns, int partition)
                throws SQLException {
            String values = Sql.list(
                    columns.size(),
                    i -> (columns.get(i).type().equals("DOUBLE")
                                    ? "printf('%%.9g', #%d * 1.0000001234567 + 0)"
                                    : "#%d::VARCHAR")
                            .formatted(i + 1));
            return workspace.query("SELECT [" + values + "]::VARCHAR FROM (" + select + "\n)", row -> row.getString(1));
        }
    }

    /** The texts of all partitions. */
    public record AllTexts(Sink<List<String>> sink) implements Output<List<String>, List<List<String>>> {
        @Override
        public Task<List<List<String>>> of(List<Task<List<String>>> partitions) {
            return Task.gather(partitions);
        }
    }

    private record Answer(List<Column> columns, List<String> rows) {}

    /** Plans depend on the number of slots, which must not be that of the machine. */
    private final Provisions planner = new Provisions(
            WorkerEnvironment.current().scratch(), new Provisions.Limits(256 << 20, 2, List.of("*")), bytes -> {});

    private final Workspace plain;
    private final Session session = new InlineSession();
    private final List<String> names = new ArrayList<>();
    private final Map<List<Object>, Relation> relations = new HashMap<>();
    private final Map<String, List<TableFacts.Statistics>> statistics = new HashMap<>();
    private final Map<String, Answer> answers = new HashMap<>();

    Oracle() throws Exception {
        plain = Workspace.open();
    }

    void add(String name, String select) throws SQLException {
        plain.execute("CREATE TEMP TABLE " + name + " AS " + select);
        names.add(name);
    }

    /** The planner is told how many distinct values each column has, as it is of a Parquet file. */
    void addWithStatistics(String name, String select) throws SQLException {
        add(name, select);
        statistics.put(
                name,
                plain.query(
                        "UNPIVOT (SELECT count(DISTINCT COLUMNS(*)) FROM " + name + ") ON COLUMNS(*)",
                        row -> new TableFacts.Statistics(row.getLong(2), Long.BYTES)));
    }

    void addTpch(double scale) throws Exception {
        // Comments are cut from this text. The generator's own has 300 MB at any scale.
        TextPool text = new TextPool(4 << 20, Distributions.getDefaultDistributions());
        for (TpchTable<?> table : TpchTable.getTables()) {
            List<String> lines = new ArrayList<>();
            tpchRows(table.getTableName(), scale, text)
                    .forEach(row -> lines.add(row.toLine().replaceAll("\\|$", "")));
            String columns = Sql.list(
                    table.getColumns(),
                    column -> column.getColumnName() + ": "
                            + switch (column.getType().getBase()) {
                                case IDENTIFIER -> "'BIGINT'";
                                case DOUBLE -> "'DECIMAL(15,2)'";
                                default -> Sql.text(column.getType().getBase());
                            });
            Path file = Files.write(plain.newFile(".csv"), lines);
            add(
                    table.getTableName(),
                    "FROM read_csv(" + Sql.text(file) + ", delim = '|', auto_detect = false, columns = {" + columns
                            + "})");
        }
    }

    private static Iterable<? extends TpchEntity> tpchRows(String table, double scale, TextPool text) {
        Distributions words = Distributions.getDefaultDistributions();
        return switch (table) {
            case "lineitem" -> new LineItemGenerator(scale, 1, 1, words, () -> text);
            case "orders" -> new OrderGenerator(scale, 1, 1, words, () -> text);
            case "partsupp" -> new PartSupplierGenerator(scale, 1, 1, () -> text);
            case "customer" -> new CustomerGenerator(scale, 1, 1, words, () -> text);
            case "part" -> new PartGenerator(scale, 1, 1, words, () -> text);
            case "supplier" -> new SupplierGenerator(scale, 1, 1, words, () -> text);
            case "nation" -> new NationGenerator(words, () -> text);
            default -> new RegionGenerator(words, () -> text);
        };
    }

    Relation select(String sql, Layout layout) throws Exception {
        Map<String, Relation> tables = new HashMap<>();
        for (String name : names) {
            if (sql.contains(name)) {
                tables.put(name, relation(name, layout));
            }
        }
        return new Relation.Select(sql, tables, List.of());
    }

    Query plan(Relation relation, Layout layout) {
        return new WorkerEnvironment(planner)
                .bind()
                .call(() -> Query.plan(session, relation, layout.partitionBytes(), Optional.empty(), true));
    }

    Query fixedPlan(String sql, Layout layout) throws Exception {
        return Query.plan(session, select(sql, layout), layout.partitionBytes(), Optional.empty());
    }

    List<List<String>> partitions(Query query) {
        return session.compute(query.run(new AllTexts(new Texts())));
    }

    Replanning.Analysis analyze(String sql, Layout layout) throws Exception {
        return session.compute(plan(select(sql, layout), layout).analysis());
    }

    List<String> rows(Query query) {
        return partitions(query).stream().flatMap(List::stream).toList();
    }

    /** Fails unless columns and rows are those of plain DuckDB, and gives the plan. */
    String compare(String sql, Layout layout, boolean inOrder) throws Exception {
        Answer answer = plainAnswer(sql);
        List<String> expected = answer.rows();
        Query query = plan(select(sql, layout), layout);
        List<String> actual = rows(query);
        String plan = query.explain();
        assertThat(query.columns()).isEqualTo(answer.columns());
        assertThat(inOrder ? actual : actual.stream().sorted().toList())
                .as("%s%n%s%n%s", sql, layout, plan)
                .isEqualTo(inOrder ? expected : expected.stream().sorted().toList());
        return plan;
    }

    private Answer plainAnswer(String sql) throws SQLException {
        if (!answers.containsKey(sql)) {
            List<Column> columns = plain.describe("FROM (" + sql + "\n)");
            answers.put(sql, new Answer(columns, new Texts().take(plain, sql, columns, 0)));
        }
        return answers.get(sql);
    }

    private Relation relation(String name, Layout layout) throws Exception {
        List<Object> key = List.of(name, layout);
        if (!relations.containsKey(key)) {
            List<Column> columns = plain.describe("FROM " + name);
            long rows = Long.parseLong(plain.text("SELECT count(*) FROM " + name));
            List<Task<Partition>> partitions = new ArrayList<>();
            for (int i = 0; i < layout.partitions(); i++) {
                partitions.add(Task.literal(Rows.of(
                        plain,
                        "FROM %s WHERE rowid * %d // %d = %d"
                                .formatted(name, layout.partitions(), Math.max(1, rows), i),
                        columns)));
            }
            TableFacts facts = new TableFacts(
                    name,
                    columns,
                    layout.rows() == 0 ? rows : layout.rows(),
                    statistics.getOrDefault(name, List.of()),
                    layout.isCheapToRead(),
                    List.of());
            relations.put(key, new Relation.Computed(facts, partitions));
        }
        return relations.get(key);
    }

    @Override
    public void close() throws Exception {
        session.close();
        plain.close();
        planner.close();
    }
}
