package io.akkord.table.internal.database;

import io.akkord.table.internal.source.jdbc.Database;
import io.akkord.table.internal.write.WriteOptions.Mode;
import java.util.List;

/**
 * A table of a database, and what a write does to its rows.
 *
 * @param table is written as the database's SQL needs it
 * @param keys name the columns of the query that identify a row in a merge
 */
public record TargetTable(Database database, String table, Mode mode, List<String> keys) {
    @Override
    public String toString() {
        return "the table " + table + " at " + database;
    }
}
