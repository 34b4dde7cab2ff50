package io.akkord.table.internal.stage;

import io.akkord.table.internal.engine.DatabaseFile;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/**
 * Stores the rows of a stage as {@link DatabaseFile}s.
 *
 * @param buckets see {@link Stage#buckets}
 */
public record Lossless(int buckets) implements Sink<Object> {
    /** Returns the given sink, unless that would store rows which do not survive Parquet. */
    @SuppressWarnings("unchecked") // Both give a partition, or one for each bucket.
    public static <R> Sink<R> sinkFor(Stage stage, Sink<R> sink) {
        boolean stores = stage.buckets() > 0 || sink instanceof Rows.Keep;
        return stores && DatabaseFile.isNeededFor(stage.columns()) ? (Sink<R>) new Lossless(stage.buckets()) : sink;
    }

    @Override
    public Object take(Workspace workspace, String select, List<Column> columns, int partition)
            throws SQLException, IOException {
        return buckets == 0
                ? DatabaseFile.write(workspace, select, columns)
                : new Buckets(buckets).split(workspace, select, columns, new Lossless(0));
    }
}
