package io.akkord.persistence.timeline;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Finds the settings under which a database can lose commits that it has acknowledged. */
public final class CommitRisks {

    /** Every user may read this much of the views. A logical subscriber is no standby. */
    private static final String SETTINGS = """
        SELECT current_setting('fsync'), current_setting('synchronous_commit'), current_setting('synchronous_standby_names'),
          (SELECT count(*) FROM pg_stat_replication AS sender WHERE application_name NOT IN ('pg_basebackup', 'pg_receivewal')
            AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = sender.pid AND slot_type = 'logical')),
          (SELECT count(*) FROM pg_stat_replication AS sender WHERE sync_state = 'async' AND state = 'streaming'
            AND NOT EXISTS (SELECT FROM pg_replication_slots WHERE active_pid = sender.pid AND slot_type = 'logical'))""";

    private static final String LOSES = " can lose acknowledged commits, whose effects may then run again; ";

    private CommitRisks() {}

    /** Returns a warning for each risk, with its remedy. */
    public static List<String> of(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(SETTINGS)) {
            row.next();
            List<String> risks = new ArrayList<>();
            String commit = row.getString(2);
            if (row.getString(1).equals("off")) {
                risks.add("the database has fsync = off, so a power failure" + LOSES + "set fsync = on");
            }
            if (commit.equals("off")) {
                risks.add("the database has synchronous_commit = off, so a crash" + LOSES
                        + "set synchronous_commit = on for the journal's user");
            }
            boolean waitsForNone = row.getString(3).isBlank() || commit.equals("off") || commit.equals("local");
            if (row.getLong(waitsForNone ? 4 : 5) > 0) {
                risks.add(
                        "the database has an asynchronous standby, so a failover" + LOSES
                                + "set synchronous_standby_names and synchronous_commit = on, and promote only a synchronous standby");
            }
            return risks;
        }
    }
}
