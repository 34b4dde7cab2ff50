package io.akkord.table.internal.database;

import io.akkord.database.SqlFailure;
import io.akkord.database.Statements;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Where the rows of a write wait, so that only readers of the destination can see them. MariaDB cannot take a table out of the
 * privileges on its database. Those on the destination's database cover the destination anyway, so the working tables lie there if
 * the user may manage tables in it. Otherwise only a temporary table is private.
 *
 * @param schema holds the working tables if the connection's own schema does not
 */
record StagingPlace(Optional<String> schema, boolean isTemporary) {

    static StagingPlace choose(DatabaseSql sql, TargetTable destination, String id, boolean exists)
            throws SQLException {
        if (sql.isPostgres() || sql.texts("SELECT DATABASE()").contains(sql.schemaOf(destination.table()))) {
            return new StagingPlace(Optional.empty(), false);
        }
        String schema = sql.schemaOf(destination.table());
        WriteState beside = new WriteState(id, Optional.of(schema));
        String absent = beside.stagingTable();
        if (mayRun(
                sql,
                List.of(
                        "RENAME TABLE " + absent + " TO " + beside.doneTable(),
                        "SELECT * FROM " + absent,
                        "DELETE FROM " + absent))) {
            return new StagingPlace(beside.schema(), false);
        }
        String own = new WriteState(id, Optional.empty()).stagingTable();
        if (exists
                && mayRun(sql, List.of("CREATE TEMPORARY TABLE " + own + " (a INT)", "DROP TEMPORARY TABLE " + own))) {
            return new StagingPlace(Optional.empty(), true);
        }
        throw new TableException(
                "the rows for " + destination + " cannot be staged privately; grant this user CREATE, ALTER,"
                        + " DROP, SELECT, INSERT, UPDATE and DELETE on the database " + schema + ", or "
                        + (exists ? "" : "create the table first and grant ")
                        + "CREATE TEMPORARY TABLES on the URL's database");
    }

    /** The server checks the privileges of a statement before it looks for the table. */
    private static boolean mayRun(DatabaseSql sql, List<String> trials) throws SQLException {
        for (String trial : trials) {
            try {
                Statements.execute(sql.connection(), trial);
            } catch (SQLException e) {
                if (SqlFailure.of(e) != SqlFailure.PERMANENT) {
                    throw e;
                } else if (!sql.dialect().isMissingTable(e)) {
                    return false;
                }
            }
        }
        return true;
    }
}
