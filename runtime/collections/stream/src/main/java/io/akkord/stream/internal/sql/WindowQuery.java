package io.akkord.stream.internal.sql;

import io.akkord.api.Operation1;
import io.akkord.stream.value.StreamException;
import io.akkord.stream.value.Window;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.value.ClassToken;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.value.RecordSink;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Runs SQL on the records of a window. They are kept as text, a piece for each batch, so that none is copied while the window is open. */
public record WindowQuery<R>(List<Column> columns, String query, ClassToken row)
        implements Operation1<Window<String, List<String>>, List<R>> {

    private static final String KEY = "all";

    /** For this one the query is only checked. */
    public static final Window<String, List<String>> EMPTY =
            new Window<>(KEY, Instant.EPOCH, Instant.EPOCH, 0, List.of());

    /** A record as it is kept. */
    public record Line(List<Column> columns) implements Operation1<Object, List<String>> {
        @Override
        public List<String> apply(Object record) {
            return List.of(GivenRows.of(List.of(record), columns, Long.MAX_VALUE)
                    .getFirst()
                    .lines());
        }
    }

    public static <R> WindowQuery<R> of(List<Column> columns, String query, Class<R> row) {
        return new WindowQuery<>(columns, query.replaceFirst("[;\\s]+$", ""), ClassToken.of(row));
    }

    public static String oneKey(Object record) {
        return KEY;
    }

    public static List<String> append(List<String> pieces, List<String> more) {
        List<String> all = pieces instanceof ArrayList ? pieces : new ArrayList<>(pieces);
        all.add(String.join("", more));
        return all;
    }

    /** A failure is no poison: it may be the worker's, and would cost a whole window. */
    @Override
    @SuppressWarnings("unchecked") // the token is that of R
    public List<R> apply(Window<String, List<String>> window) {
        try (Workspace workspace = Workspace.open()) {
            String given = new GivenRows(String.join("", window.value())).open(workspace, columns, Set.of());
            String select =
                    "WITH records AS (SELECT *, " + time(window.start()) + " AS window_start, " + time(window.end())
                            + " AS window_end FROM (" + given + ") given("
                            + Sql.list(columns, column -> Sql.name(column.name()))
                            + ")) SELECT * FROM (" + query + "\n)";
            List<Column> result = workspace.describe(select);
            RecordSink<R> rows = RecordSink.of((Class<R>) row.type(), result);
            return window.count() == 0 ? List.of() : rows.take(workspace, select, result, 0);
        } catch (SQLException | IOException | TableException e) {
            throw new StreamException(
                    "the query fails" + (window.count() == 0 ? "" : " on the window from " + window.start()) + ": "
                            + e.getMessage(),
                    e);
        }
    }

    private static String time(Instant time) {
        return Sql.cast(Sql.text(time), "TIMESTAMPTZ");
    }
}
