package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives the rows of each partition as records, or as the values of their only column. */
public record RecordSink<T>(ClassToken type) implements Sink<List<T>> {

    /** Refuses at once what does not fit the columns. */
    public static <T> RecordSink<T> of(Class<T> type, List<Column> columns) {
        var _ = new ToJava().rowsAs(type, Names.of(columns));
        return new RecordSink<>(ClassToken.of(type));
    }

    @Override
    @SuppressWarnings("unchecked") // the token is that of T
    public List<T> take(Workspace workspace, String select, List<Column> columns, int partition) throws SQLException {
        List<SqlType> types = FromEngine.types(columns);
        Function<List<@Nullable Object>, @Nullable Object> maker = new ToJava().rowsAs(type.type(), Names.of(columns));
        return List.copyOf(workspace.query(FromEngine.select(workspace, select, types, ""), row -> {
            Object made = maker.apply(FromEngine.row(row, types));
            if (made == null) {
                throw new TableException("column " + Sql.name(columns.getFirst().name())
                        + " has a NULL; filter it out, or use a record");
            }
            workspace.produced(1);
            return (T) made;
        }));
    }
}
