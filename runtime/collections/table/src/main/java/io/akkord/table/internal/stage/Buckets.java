package io.akkord.table.internal.stage;

import io.akkord.api.Parts;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits rows by the number in their last column, which is dropped; each bucket keeps their order. It runs a statement for each bucket,
 * so it suits only narrow exchanges.
 */
public record Buckets(int count) implements Sink<Parts<Partition>> {
    /** Beyond so many, sorting the rows once takes less than looking through them for each bucket. */
    private static final int MOST_SCANS = 32;

    /** By way of a table, which can spill: the engine's own writing by parts is slower, and keeps a buffer for each. */
    @Override
    public Parts<Partition> take(Workspace workspace, String select, List<Column> columns, int partition)
            throws SQLException, IOException {
        return split(workspace, select, columns, new Rows.Keep());
    }

    <P> Parts<P> split(Workspace workspace, String select, List<Column> columns, Sink<P> each)
            throws SQLException, IOException {
        int last = columns.size() - 1;
        String bucket = Sql.name(columns.get(last).name());
        String order = count > MOST_SCANS ? " ORDER BY " + bucket + ", row_number() OVER ()" : "";
        workspace.execute("CREATE TEMP TABLE unsplit AS FROM (" + select + ")" + order);
        List<P> buckets = new ArrayList<>();
        for (int number = 0; number < count; number++) {
            buckets.add(each.take(
                    workspace, "FROM unsplit WHERE " + bucket + " = " + number, columns.subList(0, last), number));
        }
        return Parts.of(buckets);
    }
}
