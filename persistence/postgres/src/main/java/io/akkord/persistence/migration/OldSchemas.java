package io.akkord.persistence.migration;

import io.akkord.persistence.postgres.PostgresAccess;
import java.sql.Connection;
import java.sql.SQLException;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that migrates PostgreSQL journals. */
public interface OldSchemas {

    /** Migrates a journal in one transaction of this connection, which the caller must close after a failure. */
    void migrate(PostgresAccess access, Connection connection) throws SQLException;
}
