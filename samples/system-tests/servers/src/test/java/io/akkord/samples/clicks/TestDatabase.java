package io.akkord.samples.clicks;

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
import java.util.UUID;

/** A database on a shared server, which streams and tables reach as a user without special privileges. */
public enum TestDatabase {
    POSTGRESQL,
    MARIADB;

    static final String USER = "streamer";
    private static final String PASSWORD = UUID.randomUUID().toString();

    private String url;
    private JdbcOptions login;
    private Connection shared;

    public String url() throws IOException, SQLException {
        if (url == null) {
            url = this == MARIADB ? MariaDbServer.start(USER, PASSWORD) : createInPostgres();
            login = login(PASSWORD);
        }
        return url;
    }

    private static String createInPostgres() throws SQLException {
        String url = SharedServer.get().access().url();
        try (Connection admin = asPostgresAdmin(url)) {
            execute(
                    admin,
                    "CREATE USER " + USER + " PASSWORD '" + PASSWORD + "'; CREATE DATABASE streams OWNER " + USER);
        }
        return url.replaceFirst("\\w+$", "streams");
    }

    private static Connection asPostgresAdmin(String url) throws SQLException {
        PostgresServer server = SharedServer.get();
        return DriverManager.getConnection(
                url, server.access().user(), server.access().password());
    }

    public JdbcOptions login() throws IOException, SQLException {
        url();
        return login;
    }

    public static JdbcOptions login(String password) throws IOException {
        Path file = Files.writeString(Files.createTempFile("akkord-password-", ""), password);
        file.toFile().deleteOnExit();
        return JdbcOptions.defaults().user(USER).passwordFile(file.toString());
    }

    Jdbc jdbc() throws IOException, SQLException {
        return jdbc("");
    }

    /** Another URL gets new connections. */
    Jdbc jdbc(String parameters) throws IOException, SQLException {
        return Jdbc.at(url() + (url().contains("?") ? parameters.replace('?', '&') : parameters), login);
    }

    /** Leaves a transaction open. On PostgreSQL it belongs to another user, whose activity is hidden from the stream's. */
    Connection begin(String statements) throws IOException, SQLException {
        Connection connection = this == POSTGRESQL ? asPostgresAdmin(url()) : connect();
        connection.setAutoCommit(false);
        execute(connection, statements);
        return connection;
    }

    public Connection connect() throws IOException, SQLException {
        return DriverManager.getConnection(url(), USER, PASSWORD);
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

    static void execute(Connection connection, String statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements.split(";")) {
                statement.execute(sql);
            }
        }
    }

    /** Returns the first column. */
    public List<String> query(String sql) throws IOException, SQLException {
        try (Statement statement = shared().createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
