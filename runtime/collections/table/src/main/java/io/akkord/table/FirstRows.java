package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.table.internal.query.Outputs;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.value.Batch;
import io.akkord.table.internal.value.Names;
import io.akkord.table.schema.Column;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** The first rows of a table, for which as little is read as can be. */
record FirstRows(List<Column> columns, List<Row> rows) {
    private static final int GROWTH = 4;

    static FirstRows of(Table table, long rows) {
        Query query = table.planInOrder();
        Batch.Fetch first = new Batch.Fetch(rows, table.runner.resultBytes());
        List<Task<Batch>> partitions = query.adapts() ? List.of() : query.partitions(first);
        // If all is read anyway, a limit in the plan has it read once, and lets a sort keep only its best rows.
        boolean readsAll =
                query.adapts() || (partitions.size() > 1 && sources(partitions.subList(0, 1)) == sources(partitions));
        if (readsAll || readsDatabase(table.relation, Collections.newSetFromMap(new IdentityHashMap<>()))) {
            query = table.runner.orderingAllRows().step("limit").plan(table.limit(rows).relation);
            partitions = List.of(query.run(new Outputs.Fetched(first)));
        }
        List<Row> found = new ArrayList<>();
        Batch.Size size = new Batch.Size(0, first.bytes());
        int read = 0;
        while (read < partitions.size() && found.size() < rows) {
            int end = Math.min(partitions.size(), read * GROWTH + 1);
            Runner runner = read == 0 ? table.runner : table.runner.step("from-" + read);
            Batch batch = runner.compute(Batch.joined(partitions.subList(read, end)));
            size = size.plus(batch.size());
            found.addAll(TableTasks.rowsOf(Names.of(query.columns()), batch));
            read = end;
        }
        return new FirstRows(query.columns(), found.stream().limit(rows).toList());
    }

    /** A database sends a whole partition unless the plan has a limit. */
    private static boolean readsDatabase(Relation relation, Set<Relation> seen) {
        return relation instanceof Relation.Narrowable
                || (relation instanceof Relation.Select select
                        && seen.add(select)
                        && select.tables().values().stream().anyMatch(input -> readsDatabase(input, seen)));
    }

    /** How many of the tasks that these need read nothing but literals. */
    private static int sources(List<Task<Batch>> outputs) {
        Set<Task<?>> seen = new HashSet<>(outputs);
        Deque<Task<?>> open = new ArrayDeque<>(outputs);
        int sources = 0;
        while (!open.isEmpty()) {
            List<Task<?>> computed = open.pop().inputs().stream()
                    .filter(input -> !isGiven(input))
                    .toList();
            sources += computed.isEmpty() ? 1 : 0;
            computed.stream().filter(seen::add).forEach(open::push);
        }
        return sources;
    }

    private static boolean isGiven(Task<?> task) {
        return task.kind() == Task.Kind.LITERAL
                || (task.kind() == Task.Kind.GATHER && task.inputs().stream().allMatch(FirstRows::isGiven));
    }
}
