package io.akkord.persistence.timeline;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/** The row that names the database's timeline, which ends with every restart, crash, promotion and restore. */
public record TimelineTable(String schema) {

    private static final String IS_VALID =
            "old.server_start = pg_postmaster_start_time() AND old.xmin::text::bigint = old.written_by & 4294967295";

    /** Of several coordinators that find no valid row, the first one chooses the id. */
    private static final String BEGIN = """
        INSERT INTO %s.journal_timeline AS old VALUES (TRUE, %s, pg_postmaster_start_time(), txid_current())
        ON CONFLICT (single) DO UPDATE SET id = CASE WHEN %s THEN old.id ELSE excluded.id END,
          server_start = excluded.server_start, written_by = excluded.written_by
        RETURNING id""";

    /** Returns an SQL expression for the id, which is null if the timeline has ended. */
    public String expression() {
        return "(SELECT id FROM " + schema + ".journal_timeline AS old WHERE " + IS_VALID + ")";
    }

    /** Returns the id of the present timeline, and begins one if there is none. */
    public long read(Connection connection) throws SQLException {
        Optional<Long> present = number(connection, "SELECT " + expression());
        return present.isPresent()
                ? present.get()
                : number(connection, BEGIN.formatted(schema, new SecureRandom().nextLong() | 1, IS_VALID))
                        .orElseThrow();
    }

    /** A tool calls this in the transaction in which it restores or cuts histories. */
    public void end(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("DELETE FROM " + schema + ".journal_timeline");
        }
    }

    private static Optional<Long> number(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql);
                ResultSet row = statement.executeQuery()) {
            return row.next() && row.getObject(1) != null ? Optional.of(row.getLong(1)) : Optional.empty();
        }
    }
}
