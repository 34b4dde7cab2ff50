package io.akkord.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * Protects the logical replicas of a PostgreSQL database. A publication for all tables, or for a schema, includes each new table,
 * and a subscriber that lacks this table stops applying all changes.
 */
public final class Publications {

    /** Without a slot nobody subscribes, and a later subscription begins with all tables. */
    private static final String SUBSCRIBED = """
            SELECT DISTINCT format('%I.%I', schemaname, tablename) FROM pg_publication_tables
            WHERE EXISTS (SELECT FROM pg_replication_slots WHERE slot_type = 'logical' AND database = current_database())""";

    private Publications() {}

    /**
     * Creates tables in the current transaction, which must be rolled back if that is refused.
     *
     * @param remedy tells how an operator gets the statements
     */
    public static void createUnlessSubscribed(Connection connection, String statements, String remedy)
            throws SQLException {
        List<String> before = Statements.texts(connection, SUBSCRIBED);
        Statements.execute(connection, statements);
        List<String> added = new ArrayList<>(Statements.texts(connection, SUBSCRIBED));
        added.removeAll(before);
        if (!added.isEmpty()) {
            throw new SQLException(
                    "a publication would include the new tables " + added + ", and a logical replica that lacks them"
                            + " would stop; create them on all subscribers and then in this database, " + remedy,
                    "55000");
        }
    }
}
