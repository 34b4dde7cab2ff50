package io.akkord.table.internal.database;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.jdbc.Packets;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends many rows in each INSERT statement. */
final class Inserts implements RowWriter {
    private static final int VALUES_A_STATEMENT = 4_000;

    private final DatabaseSql sql;
    private final List<TargetColumn> columns;
    private final String insert;
    private final String row;
    private final Packets packets;
    private final List<@Nullable Object> pending = new ArrayList<>();

    /** @param target names the table and its columns, the last of which is for the attempt */
    Inserts(DatabaseSql sql, String target, List<TargetColumn> columns, long attempt) throws SQLException {
        this.sql = sql;
        this.columns = columns;
        this.insert = "INSERT INTO " + target + " VALUES ";
        this.row = "(" + "?, ".repeat(columns.size()) + attempt + ")";
        this.packets = new Packets(sql.connection(), insert + row);
    }

    @Override
    public void add(List<@Nullable Object> values) throws SQLException {
        List<@Nullable Object> parameters = new ArrayList<>(values.size());
        for (int i = 0; i < values.size(); i++) {
            parameters.add(columns.get(i).parameter(values.get(i)));
        }
        if (packets.beginsWith(parameters) || pending.size() >= VALUES_A_STATEMENT) {
            flush();
        }
        pending.addAll(parameters);
    }

    @Override
    public void flush() throws SQLException {
        if (pending.isEmpty()) {
            return;
        }
        try (PreparedStatement statement =
                sql.connection().prepareStatement(insert + Sql.list(pending.size() / columns.size(), i -> row))) {
            for (int i = 0; i < pending.size(); i++) {
                columns.get(i % columns.size()).bind(statement, i + 1, pending.get(i));
            }
            statement.executeUpdate();
            // Even in its strict mode, MariaDB reports some changes of values only as warnings.
            SQLWarning warning = sql.isPostgres() ? null : statement.getWarnings();
            if (warning != null) {
                throw new SQLDataException(
                        warning.getMessage() + "; change the value in the query, or the type of the column");
            }
        }
        pending.clear();
    }
}
