package io.akkord.table.internal;

import io.akkord.api.Task;
import io.akkord.api.internal.Access;
import io.akkord.table.Table;
import io.akkord.table.TableTasks;
import io.akkord.table.Tables;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import java.util.List;

/** The package-private members of {@code io.akkord.table} that other packages need. */
public interface TableAccess {

    TableAccess INSTANCE = Access.to(TableTasks.class, TableAccess.class);

    Query query(TableTasks tasks);

    Table tableFrom(Tables tables, TableSource source);

    Table tableFrom(Tables tables, TableFacts facts, List<Task<Partition>> partitions);

    List<String> resultLabelsOf(Table table, List<String> names);
}
