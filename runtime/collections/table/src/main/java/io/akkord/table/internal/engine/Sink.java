package io.akkord.table.internal.engine;

import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** What becomes of the rows of each task of a stage: a record, as it travels. */
public interface Sink<R> {
    /**
     * @param select gives the rows in their order; to be run once
     * @param columns of these rows; no two have the same name
     * @param partition number of the task in its stage
     */
    R take(Workspace workspace, String select, List<Column> columns, int partition) throws SQLException, IOException;
}
