package io.akkord.table.internal.query;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.plan.Definition;
import io.akkord.table.internal.plan.Planner;
import io.akkord.table.internal.query.ColumnUse.Need;
import io.akkord.table.internal.scan.Selection;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.stage.Input;
import io.akkord.table.internal.stage.Plan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** A relation and all that it reads as a list, each once: what the planner is told, and what stays with the client. */
final class Definitions {
    private final List<Definition> all = new ArrayList<>();
    private final IdentityHashMap<Relation, Integer> places = new IdentityHashMap<>();
    private final Map<TableSource, Integer> sources = new LinkedHashMap<>();
    private final Map<Integer, Relation.Computed> computed = new TreeMap<>();
    private final Map<Integer, Relation.Narrowable> narrowable = new TreeMap<>();
    private final Set<Binding> bindings = new LinkedHashSet<>();
    private final Set<TableSource> needingAllColumns = new HashSet<>();

    private final Map<Integer, Seed> seeds = new TreeMap<>();
    private final boolean ordersAllRows;

    /** @param ordersAllRows see {@link Planner.Request} */
    Definitions(Relation result, boolean ordersAllRows) {
        this.ordersAllRows = ordersAllRows;
        placeOf(result);
        trace(result, Need.VISIBLE_TO_PLANNER, new IdentityHashMap<>());
    }

    List<Binding> bindings() {
        return List.copyOf(bindings);
    }

    List<Seed> seeds() {
        return List.copyOf(seeds.values());
    }

    /** A stage does not tell which select a call comes from, so all that have such a call count. */
    List<Reading.Unrepeatable> unrepeatableIn(Plan plan) {
        if (seeds.isEmpty()) {
            return List.of();
        }
        Set<Chance> left = EnumSet.noneOf(Chance.class);
        plan.stages().forEach(stage -> left.addAll(Chance.in(stage.select())));
        List<Reading.Unrepeatable> found = new ArrayList<>();
        seeds.forEach((place, seed) -> seed.chances().stream()
                .filter(chance -> chance.showsIn(left))
                .findFirst()
                .ifPresent(chance -> found.add(new Reading.Unrepeatable(seed, chance, evaluations(place)))));
        return found;
    }

    /** The engine computes a select once for the result, and once for each query on partitions that reads it. */
    private int evaluations(int select) {
        BitSet readers = new BitSet();
        readers.set(select);
        int count = 0;
        for (int place = select + 1; place < all.size(); place++) {
            switch (all.get(place)) {
                case Definition.Select other ->
                    readers.set(place, other.tables().stream().anyMatch(table -> readers.get(table.definition())));
                case Definition.EachPartition each when readers.get(each.input()) -> count++;
                default -> {}
            }
        }
        return count + (readers.get(all.size() - 1) ? 1 : 0);
    }

    Planner.Request request(long partitionBytes) {
        Map<Integer, Long> numbers = new TreeMap<>();
        seeds.forEach((place, seed) -> {
            if (Seed.isReadBy(((Definition.Select) all.get(place)).sql())) {
                numbers.put(place, seed.number());
            }
        });
        return new Planner.Request(List.copyOf(all), bindings(), partitionBytes, ordersAllRows, numbers);
    }

    /** Lists the sources, and plans. */
    Task<Planner.Answer> planning(long partitionBytes, boolean adapts) {
        List<Task<TableSource.Listing>> listings = sources.keySet().stream()
                .map(source -> source.list(partitionBytes))
                .toList();
        Task<Planner.Request> request = Task.literal(request(partitionBytes));

        return adapts
                ? Task.combine(Planner::planAdaptively, request, Task.gather(listings))
                : Task.combine(Planner::plan, request, Task.gather(listings));
    }

    List<TableSource> scanned() {
        return List.copyOf(sources.keySet());
    }

    List<SourceUse> uses(Planner.Answer answer) {
        List<Integer> listed = List.copyOf(sources.values());
        return IntStream.range(0, listed.size())
                .mapToObj(i ->
                        new SourceUse(answer.listings().get(i), answer.plan().inputsOf(listed.get(i)), bindings()))
                .toList();
    }

    /** Where rows come from, by the places of their definitions. */
    Map<Integer, Relation.Computed> leaves(Planner.Answer answer) {
        Map<Integer, Relation.Computed> leaves = new TreeMap<>(computed);
        Iterator<TableSource.Listing> listings = answer.listings().iterator();
        sources.forEach((source, place) -> {
            TableSource.Listing listing = listings.next();
            boolean mayIgnore = answer.plan().readsOnlyKnownColumnsOf(place) && !needingAllColumns.contains(source);
            leaves.put(
                    place,
                    new Relation.Computed(
                            listing.facts(),
                            listing.partitions().stream()
                                    .map(partition -> mayIgnore
                                            ? partition.ignoringUnknownColumns().orElse(partition)
                                            : partition)
                                    .map(Task::literal)
                                    .toList()));
        });
        narrowable.forEach(
                (index, rows) -> leaves.put(index, narrow(rows, answer.plan().inputsOf(index))));
        return leaves;
    }

    /** Finds the sources whose unknown columns a method such as {@code drop} would lose. */
    private void trace(Relation relation, Need need, IdentityHashMap<Relation, Set<Need>> seen) {
        if (!seen.computeIfAbsent(relation, any -> EnumSet.noneOf(Need.class)).add(need)) {
            return;
        }
        if (relation instanceof Relation.Scan scan && need == Need.HIDDEN_FROM_PLANNER) {
            needingAllColumns.add(scan.source());
        } else if (relation instanceof Relation.EachPartition each) {
            trace(each.input(), ColumnUse.ANY.ofInputs(need), seen);
        } else if (relation instanceof Relation.Select select) {
            select.tables()
                    .values()
                    .forEach(table -> trace(table, select.columnUse().ofInputs(need), seen));
        }
    }

    private static Relation.Computed narrow(Relation.Narrowable rows, List<Input> inputs) {
        TableFacts facts = rows.whole().facts();
        List<Integer> needed = inputs.stream()
                .flatMap(input -> input.picks().stream())
                .map(Input.Pick::column)
                .distinct()
                .sorted()
                .toList();
        return inputs.stream()
                .findFirst()
                .flatMap(Input::selection)
                .filter(selection -> !selection.equals(Selection.ALL)
                        || needed.size() < facts.columns().size())
                .map(selection -> new Relation.Computed(facts, rows.narrowed().apply(selection, needed)))
                .orElse(rows.whole());
    }

    private int placeOf(Relation relation) {
        if (relation instanceof Relation.Scan scan) {
            return sources.computeIfAbsent(scan.source(), any -> add(new Definition.Listed(sources.size())));
        }
        Integer place = places.get(relation);
        if (place == null) {
            place = add(define(relation));
            places.put(relation, place);
        }
        return place;
    }

    private Definition define(Relation relation) {
        if (relation instanceof Relation.Narrowable rows) {
            narrowable.put(all.size(), rows);
            return define(rows.whole());
        }
        if (relation instanceof Relation.Computed rows) {
            computed.put(all.size(), rows);
            return new Definition.Computed(rows.facts(), rows.partitions().size());
        }
        if (relation instanceof Relation.EachPartition each) {
            return new Definition.EachPartition(each.sql(), placeOf(each.input()), each.layout());
        }
        Relation.Select select = (Relation.Select) relation;
        select.bindings().stream().filter(binding -> !(binding instanceof Seed)).forEach(bindings::add);
        List<Definition.Alias> tables = new ArrayList<>();
        new TreeMap<>(select.tables()).forEach((name, table) -> tables.add(new Definition.Alias(name, placeOf(table))));
        Seed.of(select).ifPresent(seed -> seeds.put(all.size(), seed));
        return new Definition.Select(select.sql(), List.copyOf(tables));
    }

    private int add(Definition definition) {
        all.add(definition);
        return all.size() - 1;
    }
}
