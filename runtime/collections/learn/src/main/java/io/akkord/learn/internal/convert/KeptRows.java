package io.akkord.learn.internal.convert;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * A partition of a table, for as long as its workspace is open.
 *
 * @param select gives its rows, any number of times
 */
record KeptRows(Workspace workspace, String select, long count) {

    /** @param kept as a query has kept it */
    static KeptRows open(Workspace workspace, Partition kept, List<Column> columns) throws IOException {
        var rows = (io.akkord.table.internal.engine.Rows) kept;
        return new KeptRows(workspace, rows.open(workspace, columns, Set.of()), rows.count());
    }
}
