package io.akkord.table.internal.plan;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.DeepStack;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.operand.Operands;
import io.akkord.table.internal.plan.exchange.Determinism;
import io.akkord.table.internal.plan.exchange.Fragment;
import io.akkord.table.internal.plan.exchange.Measurements;
import io.akkord.table.internal.plan.exchange.Stages;
import io.akkord.table.internal.plan.exchange.StoredTable;
import io.akkord.table.internal.plan.exchange.Verbatim;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Origin;
import io.akkord.table.internal.stage.Plan;
import io.akkord.table.internal.value.TimeZoneBinding;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Makes the plan of one query. All selects between stored tables are given to the engine as one, so that it sees through them. */
public final class Planner {
    /**
     * @param definitions the last is the result
     * @param partitionBytes about so much is given to one task
     * @param ordersAllRows whether the rows of joins, groupings and set operations get an order too
     * @param seeds of the selects that call {@code random()} or take a sample, by their places
     */
    public record Request(
            List<Definition> definitions,
            List<Binding> bindings,
            long partitionBytes,
            boolean ordersAllRows,
            Map<Integer, Long> seeds) {}

    /**
     * A plan, with the partitions that it was made for.
     *
     * @param adaptation empty if the plan is final
     */
    public record Answer(Plan plan, List<TableSource.Listing> listings, Optional<Adaptation> adaptation) {}

    /** A query over stored tables, by their names in it. */
    private record Text(int definition, String sql, Map<String, StoredTable> tables) {}

    private List<Definition> definitions;
    private final Request request;
    private final Draws draws;
    private final Operands operands;
    private final Workspace workspace;
    private final Dialect dialect;
    private final Stages stages;
    private final StandIns standIns = new StandIns();
    private final TextOrder textOrder = new TextOrder(standIns);
    private final Scans scans;
    private final Map<Integer, StoredTable> stored = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();

    private final Map<Integer, String> enginePlans = new TreeMap<>();
    private final Measurements measurements;

    private Planner(Request request, Workspace workspace, Measurements measurements) {
        this.measurements = measurements;
        this.definitions = request.definitions();
        this.workspace = workspace;
        this.scans = new Scans(request.bindings().stream().noneMatch(TimeZoneBinding.class::isInstance));
        this.request = request;
        this.dialect = new Dialect(workspace);
        this.draws = new Draws(dialect);
        this.operands = new Operands(dialect, request.bindings());
        this.stages = new Stages(dialect, request.partitionBytes(), measurements);
    }

    /**
     * Makes a final plan from estimates.
     *
     * @throws SQLException if the engine refuses the query
     */
    public static Answer plan(Request request, List<TableSource.Listing> listings) throws SQLException, IOException {
        return DeepStack.call(() -> answer(request, listings, Measurements::never));
    }

    /** Makes a plan that asks for real sizes where a wrong estimate would be costly. */
    public static Answer planAdaptively(Request request, List<TableSource.Listing> listings)
            throws SQLException, IOException {
        int slots = WorkerEnvironment.current().slots();
        Answer answer = DeepStack.call(() -> answer(request, listings, () -> Measurements.of(Map.of(), slots)));
        return answer.adaptation().isEmpty() || Adaptation.isPossible(answer.plan()) ? answer : plan(request, listings);
    }

    /** Plans a query again from what was recorded of its first plan. No source is looked at. */
    public static Plan replan(Request request, Adaptation adaptation, Measurements measurements)
            throws SQLException, IOException {
        return DeepStack.call(() -> {
            try (Workspace workspace = Workspace.forPlanning()) {
                bind(request, workspace);
                Planner planner = new Planner(request, workspace, measurements);
                planner.enginePlans.putAll(adaptation.enginePlans());
                return planner.plan(adaptation.sources());
            }
        });
    }

    private static void bind(Request request, Workspace workspace) throws SQLException {
        workspace.execute("SET VARIABLE partition = 0");
        for (Binding binding : request.bindings()) {
            binding.bind(workspace);
        }
    }

    private static Answer answer(
            Request request, List<TableSource.Listing> listings, Supplier<Measurements> measurements)
            throws SQLException, IOException {
        try (Workspace workspace = Workspace.forPlanning();
                Listings sources = new Listings(listings)) {

            bind(request, workspace);
            sources.openDeferred(request.partitionBytes(), request.bindings());
            Planner planner;
            Optional<Plan> plan;
            do {
                planner = new Planner(request, workspace, measurements.get());
                plan = planner.planUnlessListingsChange(sources);
            } while (plan.isEmpty());
            IntStream unaffected = UnknownColumns.unused(
                            sources.current(),
                            probed -> new Planner(request, workspace, Measurements.never())
                                    .plan(Adaptation.Source.of(probed)))
                    .map(listing -> request.definitions().indexOf(new Definition.Listed(listing)));
            return new Answer(
                    plan.get().readingOnlyKnownColumnsOf(unaffected),
                    sources.current(),
                    planner.adaptation(sources.current()));
        }
    }

    private Optional<Adaptation> adaptation(List<TableSource.Listing> listings) {
        int planned = stages.all().size();
        return Optional.of(measurements.finalStagesOf(planned))
                .filter(count -> count < planned)
                .map(count -> new Adaptation(Adaptation.Source.of(listings), enginePlans, count, measurements.slots()));
    }

    private Optional<Plan> planUnlessListingsChange(Listings sources) throws SQLException, IOException {
        Plan plan;
        try {
            plan = plan(Adaptation.Source.of(sources.current()));
        } catch (SQLException refused) {
            // Files that were not looked at may have the types that the query expects.
            if (sources.cover(listing -> Pushdown.EVERYTHING)) {
                return Optional.empty();
            }
            throw refused;
        }
        return sources.cover(listing -> scans.of(definitions.indexOf(new Definition.Listed(listing))))
                ? Optional.empty()
                : Optional.of(plan);
    }

    /** The client makes the tasks that read a database, so the plan tells it which rows they need. */
    private Input withSelection(Input input) {
        Origin origin = input.origin();
        return !origin.isStage()
                        && definitions.get(origin.index()) instanceof Definition.Computed computed
                        && computed.isDatabase()
                ? input.withSelection(scans.of(origin.index()).selection())
                : input;
    }

    private Plan plan(List<Adaptation.Source> sources) throws SQLException {
        definitions = new ArrayList<>(AdaptedDefinitions.of(definitions, sources, operands));
        new TreeMap<>(request.seeds()).forEach((index, seed) -> {
            Definition.Select select = (Definition.Select) definitions.get(index);
            definitions.set(index, new Definition.Select(draws.marked(select.sql(), seed), select.tables()));
        });
        for (int index = 0; index < definitions.size(); index++) {
            Definition definition = definitions.get(index);
            if (definition instanceof Definition.Listed listed) {
                addSource(index, sources.get(listed.listing()), true);
            } else if (definition instanceof Definition.Computed computed) {
                addSource(
                        index,
                        new Adaptation.Source(computed.facts(), computed.partitions(), 0),
                        computed.facts().isCheapToRead());
            } else if (definition instanceof Definition.EachPartition each) {
                stored.put(index, eachPartition(each, index));
            }
        }
        int last = definitions.size() - 1;
        StoredTable result = stored.get(last);
        if (result == null || !result.origin().isStage()) {
            Text text = text(last);
            List<Column> columns = workspace.describe(withStandIns(text));
            result = distribute(text, columns, request.ordersAllRows(), rows -> stages.store(rows, columns));
        }
        return new Plan(
                stages.all().stream()
                        .map(stage -> stage.withInputs(this::withSelection))
                        .toList(),
                result.facts(),
                List.copyOf(remarks),
                workspace.version(),
                List.of());
    }

    private void addSource(int index, Adaptation.Source source, boolean isSizeKnown) {
        TableFacts facts = source.facts();
        stored.put(
                index,
                new StoredTable(
                        new Origin(false, index, source.partitions(), facts.columns(), source.pathColumns()),
                        facts,
                        Determinism.SAME_ORDER,
                        isSizeKnown ? (double) facts.rows() : Double.POSITIVE_INFINITY));
    }

    private StoredTable eachPartition(Definition.EachPartition each, int index) throws SQLException {
        Text input = text(each.input());
        List<Column> given = workspace.describe(withStandIns(input));
        Optional<Layout> layout = each.layout();
        List<Column> made = workspace.describe(Sql.with(List.of(Sql.inline("input", Sql.empty(given))), each.sql()));
        StoredTable result = distribute(
                input,
                given,
                request.ordersAllRows() || request.seeds().keySet().stream().anyMatch(drawing -> drawing > index),
                rows -> stages.store(
                        layout.isPresent()
                                ? layout.get().apply(rows, given, stages)
                                : new Verbatim(stages.fields())
                                        .onEachPartition(each.sql(), made, Verbatim.Named.of("input", given, rows)),
                        made));
        textOrder.passOn(given, result);
        return result;
    }

    /** @param end makes a stage of the last fragment */
    private StoredTable distribute(
            Text text, List<Column> columns, boolean isTotal, Function<Fragment, StoredTable> end) {
        int before = stages.all().size();
        try {
            JsonNode plan = enginePlan(text);
            textOrder.check(plan, text.tables().values().stream());
            Fallbacks fallbacks = new Fallbacks(plan, dialect);
            StoredTable result = end.apply(new QueryWalk(
                            dialect,
                            stages,
                            standIns,
                            scans,
                            fallbacks,
                            draws,
                            new OrderUse(dialect, isTotal),
                            Map.of())
                    .inOrder(plan));
            remarks.addAll(fallbacks.remarks());
            return result;
        } catch (NotDistributable cause) {
            stages.keepFirst(before);
            remarks.add(Fallbacks.remark(before + 1, cause.getMessage()));
            text.tables().values().forEach(table -> scans.add(table.origin(), Map.of()));
            List<Verbatim.Named> inputs = new ArrayList<>();
            text.tables()
                    .forEach((name, table) ->
                            inputs.add(Verbatim.Named.of(name, table.facts().columns(), stages.scan(table))));
            return end.apply(new Verbatim(stages.fields()).inOneTask(text.sql(), columns, inputs));
        }
    }

    private JsonNode enginePlan(Text text) {
        String select = withStandIns(text);
        return dialect.parse(enginePlans.computeIfAbsent(text.definition(), any -> dialect.explain(select)));
    }

    private String withStandIns(Text text) {
        return Sql.with(
                text.tables().entrySet().stream()
                        .map(table -> standIns.define(table.getKey(), table.getValue()))
                        .toList(),
                text.sql());
    }

    /** A definition, with all selects that it reads as entries of a WITH clause. */
    private Text text(int result) {
        Deque<String> selects = new ArrayDeque<>();
        Map<String, StoredTable> tables = new TreeMap<>();
        BitSet read = new BitSet();
        for (int index = result; index >= 0; index = read.previousSetBit(index - 1)) {
            if (definitions.get(index) instanceof Definition.Select select) {
                select.tables().forEach(table -> read.set(table.definition()));
                List<String> aliases = select.tables().stream()
                        .map(table -> Sql.inline(table.name(), all(table.definition())))
                        .toList();
                selects.addFirst(Sql.name(StandIns.name(index)) + " AS (" + Sql.with(aliases, select.sql()) + ")");
            } else {
                tables.put(StandIns.name(index), Objects.requireNonNull(stored.get(index)));
            }
        }
        return new Text(result, Sql.with(List.copyOf(selects), all(result)), tables);
    }

    private static String all(int definition) {
        return "FROM " + Sql.name(StandIns.name(definition));
    }
}
