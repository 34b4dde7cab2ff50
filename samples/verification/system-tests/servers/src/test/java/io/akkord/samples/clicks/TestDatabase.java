package io.akkord.samples.clicks;

import io.akkord.cluster.postgres.PgBouncer;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.postgres.SharedServer;
import io.akkord.stream.jdbc.Jdbc;
import io.akkord.table.format.JdbcOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A database on a shared server, in which the user of streams and tables may only create tables of its own. That of PostgreSQL
 * publishes all tables, and lies behind a PgBouncer in transaction mode if that is installed.
 */
public enum TestDatabase {
    POSTGRESQL,
    MARIADB;

    public static final String USER = "streamer";
    private static final String PASSWORD = UUID.randomUUID().toString();

    /** Few enough that the clients of a test share them. */
    public static final int POOLED_SESSIONS = 3;

    private static PgBouncer pooler;

    private String url;
    private String directUrl;
    private JdbcOptions login;
    private Connection shared;

    public String url() throws IOException, SQLException {
        if (url == null) {
            directUrl = this == MARIADB ? MariaDbServer.start(USER, PASSWORD) : createInPostgres();
            url = this == MARIADB ? directUrl : pooled(directUrl);
            login = login(PASSWORD);
        }
        return url;
    }

    /** Bypasses the pooler, which refuses most options of a session. */
    public String directUrl() throws IOException, SQLException {
        url();
        return directUrl;
    }

    private static String createInPostgres() throws SQLException {
        String url = SharedServer.get().access().url();
        try (Connection admin = POSTGRESQL.asAdmin(url)) {
            execute(admin, "CREATE USER " + USER + " PASSWORD '" + PASSWORD + "'");
        }
        // A publication of updates would need a key in every table.
        return createInPostgres("streams", "CREATE PUBLICATION everything FOR ALL TABLES WITH (publish = 'insert')");
    }

    /** Creates a further database, runs statements in it as the administrator, and returns its direct URL. */
    public static String createInPostgres(String name, String statements) throws SQLException {
        String home = SharedServer.get().access().url();
        try (Connection admin = POSTGRESQL.asAdmin(home)) {
            execute(admin, "CREATE DATABASE " + name);
        }
        String url = home.replaceFirst("\\w+$", name);
        try (Connection admin = POSTGRESQL.asAdmin(url)) {
            execute(admin, "GRANT CREATE ON SCHEMA public TO " + USER + ";" + statements);
        }
        return url;
    }

    /** Returns the URL that leads to a database of PostgreSQL through the pooler. */
    public static String pooled(String directUrl) {
        if (pooler == null && PgBouncer.isInstalled()) {
            pooler = PgBouncer.start(SharedServer.get(), POOLED_SESSIONS, Map.of(USER, PASSWORD));
        }
        return pooler == null ? directUrl : pooler.url(directUrl.replaceFirst(".*/", ""));
    }

    public Connection asAdmin(String url) throws SQLException {
        if (this == MARIADB) {
            return DriverManager.getConnection(url, MariaDbServer.ADMIN, PASSWORD);
        }
        PostgresServer server = SharedServer.get();
        return DriverManager.getConnection(
                url, server.access().user(), server.access().password());
    }

    /** Runs statements as the administrator, and returns the first column of the last one. */
    public List<String> administer(String statements) throws IOException, SQLException {
        try (Connection admin = asAdmin(directUrl())) {
            return execute(admin, statements);
        }
    }

    public JdbcOptions login() throws IOException, SQLException {
        url();
        return login;
    }

    public static JdbcOptions login(String password) throws IOException {
        Path file = Files.writeString(Files.createTempFile("akkord-password-", ""), password);
        file.toFile().deleteOnExit();
        return JdbcOptions.DEFAULT.withUser(USER).withPasswordFile(file.toString());
    }

    Jdbc jdbc() throws IOException, SQLException {
        return jdbc("");
    }

    /** Another URL gets new connections. */
    Jdbc jdbc(String parameters) throws IOException, SQLException {
        return Jdbc.at(url() + (url().contains("?") ? parameters.replace('?', '&') : parameters), login);
    }

    Jdbc directJdbc(String parameters) throws IOException, SQLException {
        return Jdbc.at(directUrl() + parameters, login);
    }

    /** Leaves a transaction open. On PostgreSQL it belongs to another user, whose activity is hidden from the stream's. */
    public Connection begin(String statements) throws IOException, SQLException {
        Connection connection = this == POSTGRESQL ? asAdmin(directUrl()) : connect();
        connection.setAutoCommit(false);
        execute(connection, statements);
        return connection;
    }

    public Connection connect() throws IOException, SQLException {
        return connect(directUrl());
    }

    public static Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(url, USER, PASSWORD);
    }

    /** A login costs more than most statements. The connection is replaced after a restart of the server. */
    private Connection shared() throws IOException, SQLException {
        if (shared == null || !shared.isValid(0)) {
            shared = connect();
        }
        return shared;
    }

    public void execute(String statements) throws IOException, SQLException {
        execute(shared(), statements);
    }

    /** Returns the first column of the last statement. */
    public static List<String> execute(Connection connection, String statements) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            // Within the body of a function, a semicolon is followed by END.
            for (String sql : statements.split(";(?! END)")) {
                values.clear();
                try (ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null) {
                    while (rows != null && rows.next()) {
                        values.add(rows.getString(1));
                    }
                }
            }
        }
        return values;
    }

    /** Returns the first column. */
    public List<String> query(String sql) throws IOException, SQLException {
        return execute(shared(), sql);
    }
}
