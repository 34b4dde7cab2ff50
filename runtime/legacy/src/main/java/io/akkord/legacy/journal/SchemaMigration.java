package io.akkord.legacy.journal;

import io.akkord.core.graph.FormatVersion;
import io.akkord.database.Publications;
import io.akkord.persistence.postgres.AddedTables;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.postgres.StateTable;
import io.akkord.persistence.store.JournalVersionException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the missing tables to the journal of an earlier release, shuts its nodes out, derives the index of graphs and stores the
 * version. That is one transaction, so a migration that is refused or interrupted changes nothing. Histories stay as they are.
 */
final class SchemaMigration {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaMigration.class);

    /** Each statement must see what others have committed, and a process that hangs must not keep its locks for ever. */
    private static final String BEGIN = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED;"
            + " SET LOCAL idle_in_transaction_session_timeout = '60s'; " + PostgresSchema.ONE_AT_A_TIME;

    private static final String HAS_FENCE =
            "SELECT FROM pg_constraint WHERE conrelid = '%s.coordinator_lease'::regclass AND conname = ?";

    /** The rows that are left belong to nodes that have stopped. */
    private static final String ADD_FENCE =
            "DELETE FROM %1$s.coordinator_lease; ALTER TABLE %1$s.coordinator_lease ADD CONSTRAINT "
                    + AddedTables.FENCE;

    private final PostgresAccess access;
    private final PostgresSchema schema;
    private final IndexTables tables;
    private final Connection connection;

    SchemaMigration(PostgresAccess access, Connection connection) {
        this.access = access;
        this.schema = new PostgresSchema(access);
        this.tables = new IndexTables(access.schema());
        this.connection = connection;
    }

    /** After a failure, the caller must close the connection. */
    void migrate() throws SQLException {
        connection.setAutoCommit(false);
        tables.execute(connection, BEGIN);
        int version = schema.requireVersion(connection);
        if (version == FormatVersion.CURRENT) {
            return;
        }
        new EarlierNodes(access, connection).requireStopped();
        LOG.info("migrating the journal {} from version {} to {}", access, version, FormatVersion.CURRENT);
        addTables();
        addFence();
        new StateTable(tables).build(connection);
        tables.update(connection, "INSERT INTO %s.journal_schema VALUES (?)", FormatVersion.CURRENT);
        connection.commit();
    }

    private void addTables() throws SQLException {
        AddedTables added = new AddedTables(access.schema());
        if (added.unusable(connection).isEmpty()) {
            return;
        }
        Savepoint before = connection.setSavepoint();
        try {
            Publications.createUnlessSubscribed(
                    connection,
                    added.sql(),
                    "with the statements that \"akkord journal create-schema --show-sql\" shows");
        } catch (SQLException e) {
            rethrowUnlessForbidden(e);
            connection.rollback(before);
        }
        schema.requireTables(connection);
    }

    private void addFence() throws SQLException {
        if (!tables.query(connection, HAS_FENCE, _ -> true, AddedTables.FENCE_NAME)
                .isEmpty()) {
            return;
        }
        try {
            tables.execute(connection, ADD_FENCE);
        } catch (SQLException e) {
            rethrowUnlessForbidden(e);
            throw new JournalVersionException("the journal " + access + " must be migrated to version "
                    + FormatVersion.CURRENT
                    + ", but this user may not alter its tables. While all nodes are stopped, their"
                    + " owner can run \"akkord journal create-schema\", or: " + ADD_FENCE.formatted(access.schema())
                    + ";");
        }
    }

    private static void rethrowUnlessForbidden(SQLException e) throws SQLException {
        if (!PostgresProblems.NO_RIGHT.equals(e.getSQLState())) {
            throw e;
        }
    }
}
