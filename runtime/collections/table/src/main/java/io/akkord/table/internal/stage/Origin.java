package io.akkord.table.internal.stage;

import io.akkord.table.schema.Column;
import java.util.List;

/**
 * Partitions that stages read.
 *
 * @param index among the stages of the plan, or among the definitions of the query
 * @param pathColumns so many of the last columns have their values from the paths of files
 */
public record Origin(boolean isStage, int index, int partitions, List<Column> columns, int pathColumns) {

    int ownColumns() {
        return columns.size() - pathColumns;
    }
}
