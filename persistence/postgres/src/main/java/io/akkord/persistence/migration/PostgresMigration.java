package io.akkord.persistence.migration;

import io.akkord.api.internal.OldData;
import io.akkord.core.graph.FormatVersion;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.postgres.PostgresSchema;
import java.sql.Connection;
import java.sql.SQLException;

/** Brings a PostgreSQL journal to the present version before it is written. */
public final class PostgresMigration {

    private PostgresMigration() {}

    /**
     * Migrates the journal unless it has the present version. It waits while another process migrates, and until the leases of
     * killed nodes have expired.
     *
     * @throws JournalVersionException with the remedy, if a node of an earlier release runs or this user lacks a right
     */
    public static void run(PostgresAccess access) {
        if (new PostgresSchema(access).version() == FormatVersion.CURRENT) {
            return;
        }
        OldSchemas old = OldData.require(OldSchemas.class, "the journal " + access);
        try (Connection connection = access.connectPatiently("akkord migration")) {
            old.migrate(access, connection);
        } catch (SQLException e) {
            throw PostgresProblems.explain(access, e);
        }
    }
}
