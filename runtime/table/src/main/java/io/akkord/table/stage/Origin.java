package io.akkord.table.stage;

import io.akkord.table.schema.Column;
import java.util.List;

/**
 * Partitions that stages read.
 *
 * @param index among the stages of the plan, or among the definitions of the query
 */
public record Origin(boolean isStage, int index, int partitions, List<Column> columns) {}
