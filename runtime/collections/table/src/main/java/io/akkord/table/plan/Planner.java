package io.akkord.table.plan;

import io.akkord.table.value.TimeZoneBinding;
import io.akkord.table.engine.Binding;
import io.akkord.table.engine.DeepStack;
import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.internal.scan.Pushdown;
import io.akkord.table.plan.exchange.Determinism;
import io.akkord.table.plan.exchange.Fragment;
import io.akkord.table.plan.exchange.Stages;
import io.akkord.table.plan.exchange.StoredTable;
import io.akkord.table.plan.exchange.Verbatim;
import io.akkord.table.plan.syntax.Dialect;
import io.akkord.table.plan.syntax.NotDistributable;
import io.akkord.table.schema.Column;
import io.akkord.table.source.TableFacts;
import io.akkord.table.source.TableSource;
import io.akkord.table.stage.Input;
import io.akkord.table.stage.Origin;
import io.akkord.table.stage.Plan;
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
import java.util.stream.IntStream;

/** Makes the plan of one query. All selects between stored tables are given to the engine as one, so that it sees through them. */
public final class Planner {
    /**
     * @param definitions the last is the result
     * @param partitionBytes about so much is given to one task
     */
    public record Request(List<Definition> definitions, List<Binding> bindings, long partitionBytes) {}

    /** A plan, with the partitions that it was made for. */
    public record Answer(Plan plan, List<TableSource.Listing> listings) {}

    /** A query over stored tables, by their names in it. */
    private record Text(String sql, Map<String, StoredTable> tables) {}

    private final List<Definition> definitions;
    private final Workspace workspace;
    private final Dialect dialect;
    private final Stages stages;
    private final StandIns standIns = new StandIns();
    private final Scans scans;
    private final Map<Integer, StoredTable> stored = new HashMap<>();
    private final List<String> remarks = new ArrayList<>();

    private Planner(Request request, Workspace workspace) {
        this.definitions = request.definitions();
        this.workspace = workspace;
        this.scans = new Scans(request.bindings().stream().noneMatch(TimeZoneBinding.class::isInstance));
        this.dialect = new Dialect(workspace);
        this.stages = new Stages(dialect, request.partitionBytes());
    }

    /** @throws SQLException if the engine refuses the query */
    public static Answer plan(Request request, List<TableSource.Listing> listings) throws SQLException, IOException {
        return DeepStack.call(() -> answer(request, listings));
    }

    private static Answer answer(Request request, List<TableSource.Listing> listings) throws SQLException, IOException {
        try (Workspace workspace = Workspace.forPlanning();
                Listings sources = new Listings(listings)) {
            workspace.execute("SET VARIABLE partition = 0");
            for (Binding binding : request.bindings()) {
                binding.bind(workspace);
            }
            sources.openDeferred(request.partitionBytes(), request.bindings());
            Optional<Plan> plan = Optional.empty();
            while (plan.isEmpty()) {
                plan = new Planner(request, workspace).planUnlessListingsChange(sources);
            }
            IntStream unaffected = UnknownColumns.unused(
                            sources.current(), probed -> new Planner(request, workspace).plan(probed))
                    .map(listing -> request.definitions().indexOf(new Definition.Listed(listing)));
            return new Answer(plan.get().readingOnlyKnownColumnsOf(unaffected), sources.current());
        }
    }

    private Optional<Plan> planUnlessListingsChange(Listings sources) throws SQLException, IOException {
        Plan plan;
        try {
            plan = plan(sources.current());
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

    private Plan plan(List<TableSource.Listing> listings) throws SQLException {
        for (int index = 0; index < definitions.size(); index++) {
            Definition definition = definitions.get(index);
            if (definition instanceof Definition.Listed listed) {
                TableSource.Listing listing = listings.get(listed.listing());
                addSource(index, listing.facts(), listing.partitions().size(), listing.pathColumns());
            } else if (definition instanceof Definition.Computed computed) {
                addSource(index, computed.facts(), computed.partitions(), 0);
            } else if (definition instanceof Definition.EachPartition each) {
                stored.put(index, eachPartition(each));
            }
        }
        int last = definitions.size() - 1;
        StoredTable result = stored.get(last);
        if (result == null || !result.origin().isStage()) {
            Text text = text(last);
            List<Column> columns = workspace.describe(withStandIns(text));
            result = distribute(text, columns, rows -> stages.store(rows, columns));
        }
        return new Plan(
                stages.all().stream()
                        .map(stage -> stage.withInputs(this::withSelection))
                        .toList(),
                result.facts(),
                List.copyOf(remarks),
                workspace.version());
    }

    private void addSource(int index, TableFacts facts, int partitions, int pathColumns) {
        stored.put(
                index,
                new StoredTable(
                        new Origin(false, index, partitions, facts.columns(), pathColumns),
                        facts,
                        Determinism.SAME_ORDER));
    }

    private StoredTable eachPartition(Definition.EachPartition each) throws SQLException {
        Text input = text(each.input());
        List<Column> given = workspace.describe(withStandIns(input));
        List<Column> made = workspace.describe(Sql.with(List.of(Sql.inline("input", Sql.empty(given))), each.sql()));
        return distribute(
                input,
                given,
                rows -> stages.store(
                        new Verbatim(stages.fields())
                                .onEachPartition(each.sql(), made, new Verbatim.Named("input", given, rows)),
                        made));
    }

    /** @param end makes a stage of the last fragment */
    private StoredTable distribute(Text text, List<Column> columns, Function<Fragment, StoredTable> end) {
        int before = stages.all().size();
        try {
            return end.apply(new QueryWalk(dialect, stages, standIns, scans, Map.of())
                    .walk(dialect.plan(withStandIns(text)), true));
        } catch (NotDistributable cause) {
            stages.keepFirst(before);
            remarks.add("stage " + (before + 1) + " is one task, as the query has " + cause.getMessage());
            text.tables().values().forEach(table -> scans.add(table.origin(), Map.of()));
            List<Verbatim.Named> inputs = new ArrayList<>();
            text.tables()
                    .forEach((name, table) ->
                            inputs.add(new Verbatim.Named(name, table.facts().columns(), stages.scan(table))));
            return end.apply(new Verbatim(stages.fields()).inOneTask(text.sql(), columns, inputs));
        }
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
                selects.addFirst(Sql.name(name(index)) + " AS (" + Sql.with(aliases, select.sql()) + ")");
            } else {
                tables.put(name(index), Objects.requireNonNull(stored.get(index)));
            }
        }
        return new Text(Sql.with(List.copyOf(selects), all(result)), tables);
    }

    private static String name(int definition) {
        return "relation#" + definition;
    }

    private static String all(int definition) {
        return "FROM " + Sql.name(name(definition));
    }
}
