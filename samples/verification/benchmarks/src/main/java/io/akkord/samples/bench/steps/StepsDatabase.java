package io.akkord.samples.bench.steps;

import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.UUID;

/** The two schemas of one run in a database, for Akkord and for DBOS. Their names are new, and closing drops them. */
final class StepsDatabase implements AutoCloseable {

    /** Akkord's settings. The values come from the environment, so no password is in a file or on a command line. */
    static final String SETTINGS = """
            akkord.journal.backend = postgresql
            akkord.journal.postgresql {
              url = ${STEPS_URL}, user = ${STEPS_USER}, password = ${STEPS_PASSWORD}, schema = ${STEPS_SCHEMA}
            }
            """;

    private final PostgresAccess access;

    StepsDatabase(String url, String user, String password) {
        String schema = "steps_" + UUID.randomUUID().toString().replace("-", "");
        this.access = new PostgresAccess(url, user, password, schema);
        new PostgresSchema(access).create();
    }

    private String dbosSchema() {
        return access.schema() + "_dbos";
    }

    Map<String, String> environment() {
        return Map.of(
                "STEPS_URL", access.url(),
                "STEPS_USER", access.user(),
                "STEPS_PASSWORD", access.password(),
                "STEPS_SCHEMA", access.schema(),
                "STEPS_DBOS_SCHEMA", dbosSchema());
    }

    @Override
    public void close() throws SQLException {
        try (Connection connection = access.connectPatiently("akkord bench steps");
                Statement statement = connection.createStatement()) {
            statement.execute("DROP SCHEMA IF EXISTS " + access.schema() + ", " + dbosSchema() + " CASCADE");
        }
    }
}
