package io.akkord.stream.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;

/**
 * Asks PostgreSQL which transactions may still add rows. The queries use only what the server shows to every user. Other databases
 * have no such list.
 */
final class OpenTransactions {

    /** A prepared transaction has no process, and autovacuum has no user. */
    private static final String OF_THIS_DATABASE = """
            WITH locks AS (SELECT * FROM pg_locks),
              tables AS (SELECT relation FROM locks WHERE pid = pg_backend_pid())
            SELECT DISTINCT l.virtualtransaction FROM locks l LEFT JOIN pg_stat_activity a ON a.pid = l.pid
            WHERE (l.pid IS NULL OR (l.pid <> pg_backend_pid() AND a.datname = current_database() AND a.usesysid IS NOT NULL))
            """;

    /**
     * The tables of the query are those that this transaction has locked by running it, also through views. A writer may take a number
     * long before it inserts the row, so sequences count too, unless they belong to another table.
     */
    private static final String MAY_HOLD_NUMBERS = """
            AND l.mode = 'RowExclusiveLock' AND (l.relation IN (TABLE tables) OR EXISTS (
              SELECT FROM pg_class s
                LEFT JOIN pg_depend d ON d.classid = 'pg_class'::regclass AND d.objid = s.oid AND d.deptype IN ('a', 'i')
              WHERE s.oid = l.relation AND s.relkind = 'S' AND (d.refobjid IS NULL OR d.refobjid IN (TABLE tables))))
            """;

    /** The value of now() is the start of a transaction, so one that writes elsewhere may still insert a row with an old time. */
    private static final String MAY_HOLD_TIMES =
            "AND l.mode IN ('RowExclusiveLock', 'RowShareLock', 'AccessExclusiveLock')";

    private OpenTransactions() {}

    static List<String> all(TablePoll poll) throws SQLException {
        return ask(poll, "");
    }

    /** Whether one of these is still open and writes. Readers, such as a backup, do not hold a stream back. */
    static boolean anyWrites(TablePoll poll, List<String> transactions) throws SQLException {
        return !transactions.isEmpty()
                && !Collections.disjoint(
                        transactions, ask(poll, poll.scale() == OffsetType.NUMBER ? MAY_HOLD_NUMBERS : MAY_HOLD_TIMES));
    }

    private static List<String> ask(TablePoll poll, String condition) throws SQLException {
        if (poll.dialect() != Dialect.POSTGRESQL) {
            return List.of();
        }
        return Statements.query(
                poll.connection(), OF_THIS_DATABASE + condition, 0, Statements.eachRow(row -> row.getString(1)));
    }
}
