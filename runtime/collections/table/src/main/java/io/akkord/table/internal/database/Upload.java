package io.akkord.table.internal.database;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.jdbc.TargetColumn;
import io.akkord.table.internal.value.FromEngine;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Converts the rows of one attempt, and adds them to the staging table. */
final class Upload {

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
    private final RowWriter writer;

    Upload(DatabaseSql sql, Staging staging, long attempt) throws SQLException {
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
        String target =
                staging.table() + " (" + String.join(", ", sql.quoted(staging.names())) + ", " + Staging.ATTEMPT + ")";
        this.writer = CopyText.isPossible(sql, columns)
                ? new CopyText(sql, target, columns, attempt)
                : new Inserts(sql, target, columns, attempt);
    }

    /** Returns the number of rows. */
    long run(Workspace workspace, String select) throws SQLException {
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
        writer.flush();
        return rows;
    }

    private boolean add(List<@Nullable Object> values) {
        try {
            for (int i = 0; i < values.size(); i++) {
                if (values.get(i) == null && keys.contains(columns.get(i).name())) {
                    throw new TableException(
                            "the merge key " + Sql.name(columns.get(i).name())
                                    + " is NULL in a new row; filter such rows out, or fill in their keys");
                }
                values.set(i, conversions.get(i).of(values.get(i)));
            }
            writer.add(values);
            return true;
        } catch (SQLException e) {
            throw new Refused(e);
        }
    }
}
