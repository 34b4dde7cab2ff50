package io.akkord.stream;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.stream.internal.sql.WindowQuery;
import io.akkord.stream.value.StreamException;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Objects;

/**
 * Presents each window of a stream as a table for SQL queries. Obtain an instance from {@link RecordStream#toTable}.
 */
public final class WindowTables {

    private final Session session;
    private final RecordStream<?> records;
    private final Windows windows;
    private final List<Column> columns;

    WindowTables(Session session, RecordStream<?> records, Windows windows, Class<? extends Record> type) {
        this.session = session;
        this.records = records;
        this.windows = windows;
        this.columns = TypeInference.columns(type, List.of());
    }

    /**
     * Returns a stream with the rows that a query produces for each closed window. This method blocks until a worker
     * has validated the query. If the query later fails on a window, the stream fails. With early results or an allowed
     * lateness, the query runs again for each result of a window, over all of the window's records so far.
     *
     * @param query a DuckDB query over the table {@code records}, which has the additional columns {@code window_start}
     *     and {@code window_end}
     * @param row a record class for the result rows, or the type of the only result column
     * @throws StreamException if the query is invalid, or if its result does not match the row type
     */
    public <R> RecordStream<R> sql(String query, Class<R> row) {
        WindowQuery<R> rows = WindowQuery.of(columns, query, row);
        try {
            session.compute(Task.literal(WindowQuery.EMPTY).map(rows));
        } catch (TaskFailedException refused) {
            throw new StreamException(
                    String.valueOf(Objects.requireNonNullElse(refused.getCause(), refused)
                            .getMessage()),
                    refused);
        }
        return records.<String>keyBy(WindowQuery::oneKey)
                .reduce(windows, new WindowQuery.Line(columns), WindowQuery::append)
                .flatMap(rows);
    }
}
