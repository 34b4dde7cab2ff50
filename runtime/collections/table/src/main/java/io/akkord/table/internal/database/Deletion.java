package io.akkord.table.internal.database;

import io.akkord.database.SqlFailure;
import io.akkord.table.schema.TableException;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.List;
import java.util.Optional;

/**
 * Deletes all rows of a destination for an overwrite, after proving that this changes no other table.
 *
 * <p>The catalog of PostgreSQL shows everything to every user. That of MariaDB hides the tables on which a user has no privilege,
 * and with them their foreign keys. However, MariaDB opens all tables that a statement may change before it runs, and counts them
 * in the session's status. A probe shows whether a server does so.
 */
record Deletion(DatabaseSql sql, DatabaseWrite write) {

    /** The partitions of a table belong to it, whereas the tables that inherit from it do not. */
    private static final String HAZARDS_IN_POSTGRESQL = """
            WITH RECURSIVE own(oid) AS (
              SELECT to_regclass(?)::oid
              UNION SELECT inhrelid FROM own JOIN pg_inherits ON inhparent = own.oid
                JOIN pg_class child ON child.oid = inhrelid WHERE child.relispartition)
            SELECT format('%s is a %s', oid::regclass, CASE relkind WHEN 'f' THEN 'foreign table' ELSE 'view' END)
              FROM pg_class WHERE oid IN (TABLE own) AND relkind NOT IN ('r', 'p')
            UNION SELECT format('a foreign key would delete or change rows of %s', conrelid::regclass) FROM pg_constraint
              WHERE confrelid IN (TABLE own) AND conrelid NOT IN (TABLE own) AND confdeltype IN ('c', 'n', 'd')
            UNION SELECT format('%s inherits from it', inhrelid::regclass) FROM pg_inherits
              WHERE inhparent IN (TABLE own) AND inhrelid NOT IN (TABLE own)
            UNION SELECT format('the trigger %I runs on deletions', tgname) FROM pg_trigger
              WHERE tgrelid IN (TABLE own) AND NOT tgisinternal AND tgenabled <> 'D' AND tgtype & 8 <> 0
            UNION SELECT format('the rule %I rewrites deletions', rulename) FROM pg_rewrite
              WHERE ev_class IN (TABLE own) AND ev_type = '4' AND ev_enabled <> 'D'
            ORDER BY 1""";

    private static final String FOLLOWING_KEYS = """
             FROM information_schema.referential_constraints
            WHERE unique_constraint_schema = ? AND referenced_table_name = ?
              AND delete_rule IN ('CASCADE', 'SET NULL', 'SET DEFAULT')
              AND (table_name = referenced_table_name AND constraint_schema = unique_constraint_schema)""";

    private static final List<String> HAZARDS_IN_MARIADB = List.of(
            """
            SELECT concat(table_name, coalesce(concat(' has the engine ', engine), ' is a view')) FROM information_schema.tables
            WHERE table_schema = ? AND table_name = ? AND coalesce(engine, '') NOT IN ('InnoDB', 'ROCKSDB')""",
            "SELECT DISTINCT concat('a foreign key would delete or change rows of ', table_name)" + FOLLOWING_KEYS
                    + " = FALSE",
            """
            SELECT concat('the trigger ', trigger_name, ' runs on deletions') FROM information_schema.triggers
            WHERE event_object_schema = ? AND event_object_table = ? AND event_manipulation LIKE '%DELETE%'""");

    private static final String OPENED_TABLES = """
            SHOW SESSION STATUS WHERE variable_name IN ('Table_open_cache_hits', 'Table_open_cache_misses')""";

    /** With these privileges, the catalog shows all foreign keys and triggers. */
    private static final String GLOBAL_PRIVILEGES = """
            SELECT privilege_type FROM information_schema.user_privileges WHERE privilege_type IN ('REFERENCES', 'TRIGGER')
              AND replace(grantee, '''', '') = current_user()""";

    /** Refuses what the catalog shows. */
    void requireNoKnownHazard() throws SQLException {
        if (sql.isPostgres()) {
            refuse(sql.texts(HAZARDS_IN_POSTGRESQL, table()));
            return;
        }
        for (String query : HAZARDS_IN_MARIADB) {
            refuse(sql.textsAbout(table(), query));
        }
    }

    /** Returns whether the number of opened tables reveals foreign keys. This ends the transaction. */
    boolean probe() throws SQLException {
        if (sql.isPostgres()) {
            return false;
        }
        String probe = write.state().probeTable();
        try {
            sql.update("CREATE TABLE IF NOT EXISTS %1$s (id INT PRIMARY KEY, other INT,".formatted(probe)
                    + " FOREIGN KEY (other) REFERENCES %1$s (id) ON DELETE CASCADE)".formatted(probe));
            boolean isRevealed = tablesOpenedByDeletion(probe) == 2;
            sql.update("DROP TABLE IF EXISTS " + probe);
            return isRevealed;
        } catch (SQLException e) {
            if (sql.dialect().isMissingTable(e)) {
                throw new SQLTransientException("another attempt of the write has dropped the table " + probe);
            } else if (SqlFailure.of(e) != SqlFailure.PERMANENT) {
                throw e;
            }
            return false;
        }
    }

    /**
     * TRUNCATE would show an empty table to some readers, and would end a transaction of MariaDB.
     *
     * @param countsKeys is the result of {@link #probe}
     */
    void run(boolean countsKeys) throws SQLException {
        requireNoKnownHazard();
        if (!sql.isPostgres()) {
            refuse(hiddenHazard(countsKeys).stream().toList());
        }
        sql.update("DELETE FROM " + table());
        if (sql.isPostgres()
                && !sql.texts("SELECT 1 FROM " + table() + " LIMIT 1").isEmpty()) {
            throw new TableException("a policy keeps this user from deleting some rows of " + write.destination()
                    + ", so it was not overwritten; use merge(keys), or another user");
        }
    }

    private Optional<String> hiddenHazard(boolean countsKeys) throws SQLException {
        if (!countsKeys) {
            return sql.texts(GLOBAL_PRIVILEGES).size() == 2
                    ? Optional.empty()
                    : Optional.of("the server shows all foreign keys and triggers only to a user who has the"
                            + " privileges REFERENCES and TRIGGER on *.*");
        }
        // Foreign keys to the table itself open it once more.
        int own = sql.textsAbout(table(), "SELECT 1" + FOLLOWING_KEYS).isEmpty() ? 1 : 2;
        return tablesOpenedByDeletion(table()) == own
                ? Optional.empty()
                : Optional.of("a foreign key or a trigger that this user cannot see acts on deletions");
    }

    /** The first use of a table also opens those of its statistics. */
    private long tablesOpenedByDeletion(String table) throws SQLException {
        String deletion = "EXPLAIN DELETE FROM " + table;
        sql.texts(deletion);
        long before = sql.sum(OPENED_TABLES);
        sql.texts(deletion);
        return sql.sum(OPENED_TABLES) - before;
    }

    private void refuse(List<String> hazards) {
        if (!hazards.isEmpty()) {
            throw new TableException("overwriting " + write.destination() + " could delete or change rows of other"
                    + " tables, because " + String.join(", and ", hazards) + "; use merge(keys), or delete the rows"
                    + " yourself and append()");
        }
    }

    private String table() {
        return write.destination().table();
    }
}
