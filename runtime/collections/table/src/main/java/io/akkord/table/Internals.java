package io.akkord.table;

import io.akkord.api.Task;
import io.akkord.table.internal.TableAccess;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import java.util.List;

/** Found by name through {@link io.akkord.api.internal.Access}. */
final class Internals implements TableAccess {

    @Override
    public Query query(TableTasks tasks) {
        return tasks.query();
    }

    @Override
    public Table tableFrom(Tables tables, TableSource source) {
        return tables.from(source);
    }

    @Override
    public Table tableFrom(Tables tables, TableFacts facts, List<Task<Partition>> partitions) {
        return tables.from(facts, partitions);
    }

    @Override
    public List<String> resultLabelsOf(Table table, List<String> names) {
        return ResultLabels.of(table, names);
    }
}
