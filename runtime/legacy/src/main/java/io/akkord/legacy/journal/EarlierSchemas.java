package io.akkord.legacy.journal;

import io.akkord.persistence.migration.OldSchemas;
import io.akkord.persistence.postgres.PostgresAccess;
import java.sql.Connection;
import java.sql.SQLException;

/** The service through which a PostgreSQL journal of an earlier release is migrated. */
public final class EarlierSchemas implements OldSchemas {

    @Override
    public void migrate(PostgresAccess access, Connection connection) throws SQLException {
        new SchemaMigration(access, connection).migrate();
    }
}
