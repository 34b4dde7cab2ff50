package io.akkord.table.internal.database;

import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.schema.TableException;
import io.akkord.table.value.FromEngine;
import io.akkord.table.value.SqlType;
import java.sql.PreparedStatement;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Copies the rows of one attempt into the staging table, with many rows in each statement. */
final class Inserts {
    private static final int VALUES_A_STATEMENT = 4_000;
    private static final long BYTES_A_STATEMENT = 1 << 20;

    /** Carries an error of the database past the engine's handling of its own errors. */
    private static final class Refused extends RuntimeException {
        private final SQLException error;

        Refused(SQLException error) {
            this.error = error;
        }
    }

    private final DatabaseSql sql;
    private final List<SqlType> types;
    private final List<TargetColumn> columns;
    private final List<ExactValues> conversions;
    private final List<String> keys;
    private final boolean isUtc;
    private final String insert;
    private final String row;
    private final List<@Nullable Object> pending = new ArrayList<>();
    private long pendingBytes;

    Inserts(DatabaseSql sql, Staging staging, long attempt) throws SQLException {
        this.sql = sql;
        this.types = FromEngine.types(staging.columns());
        this.columns = staging.columnsIn(sql, staging.table());
        this.keys = staging.keys();
        this.isUtc = IntStream.range(0, columns.size())
                .anyMatch(i -> columns.get(i).hidesInstants()
                        && types.get(i).text().matches("TIMESTAMP WITH TIME ZONE|TIMESTAMPTZ_NS"));
        ZoneId zone = ZoneId.of(staging.zone());
        this.conversions = columns.stream()
                .map(column -> new ExactValues(column, zone, isUtc))
                .toList();
        this.insert = "INSERT INTO " + staging.table() + " (" + String.join(", ", sql.quoted(staging.names())) + ", "
                + Staging.ATTEMPT + ") VALUES ";
        this.row = "(" + "?, ".repeat(columns.size()) + attempt + ")";
    }

    /** Returns the number of rows. */
    long copy(Workspace workspace, String select) throws SQLException {
        if (sql.isPostgres()) {
            sql.update("SET LOCAL TIME ZONE 'UTC'");
        } else if (isUtc) {
            sql.update("SET time_zone = '+00:00'");
        }
        int rows;
        try {
            rows = workspace
                    .query(FromEngine.select(select, types), found -> add(FromEngine.row(found, types)))
                    .size();
        } catch (Refused refused) {
            throw refused.error;
        }
        flush();
        return rows;
    }

    private boolean add(List<@Nullable Object> values) {
        try {
            for (int i = 0; i < values.size(); i++) {
                Object value = values.get(i);
                if (value == null && keys.contains(columns.get(i).name())) {
                    throw new TableException(
                            "the merge key " + Sql.name(columns.get(i).name())
                                    + " is NULL in a new row; filter such rows out, or fill in their keys");
                }
                pending.add(conversions.get(i).of(value));
                pendingBytes += bytesOf(value);
            }
            if (pending.size() >= VALUES_A_STATEMENT || pendingBytes >= BYTES_A_STATEMENT) {
                flush();
            }
            return true;
        } catch (SQLException e) {
            throw new Refused(e);
        }
    }

    private void flush() throws SQLException {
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
        pendingBytes = 0;
    }

    /** Estimates only the values that can be large. */
    private static long bytesOf(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return bytes.length;
        }
        return value instanceof String || value instanceof List || value instanceof Map
                ? value.toString().length()
                : 0;
    }
}
