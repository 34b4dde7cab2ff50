package io.akkord.table.source.jdbc;

import io.akkord.api.TaskEnvironment;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.table.internal.jdbc.Outages;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.GivenOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/** How a worker reaches a database. It says where the password is, since all that travels is in the journal. */
public record Database(
        String url, Optional<String> user, Optional<String> passwordVariable, Optional<String> passwordFile) {
    /** Is done with a connection. */
    interface Work<T> {
        T with(Connection connection) throws SQLException, IOException;
    }

    public static Database of(String url, GivenOptions options) {
        if (Redaction.hasPassword(url)) {
            throw new TableException(
                    "The JDBC URL has a password in it, which the journal would keep; take it out, and use JdbcOptions.passwordVariable or passwordFile");
        }
        if (!url.startsWith("jdbc:")) {
            throw new TableException("A JDBC URL begins with jdbc:, as in jdbc:postgresql://host/database");
        }
        return new Database(
                url,
                options.text("user"),
                options.text("password_variable"),
                options.text("password_file").map(Storage::absolute));
    }

    /** In a transaction that changes nothing; only in one does PostgreSQL send its rows little by little. */
    <T> T read(Work<T> work) throws IOException {
        try {
            Surroundings.read("the database", () -> "running a query", () -> true);
        } catch (IOException e) {
            throw new TableException(describe(new SQLException(e.getMessage(), e)));
        }
        try (Connection connection = connect(true)) {
            T result = work.with(connection);
            connection.rollback();
            return result;
        } catch (SQLException e) {
            throw new TableException(describe(e));
        }
    }

    /** For tasks: a connection that commits nothing by itself. What it throws is to be {@linkplain #describe described}, and not passed on. */
    public Connection connect(boolean onlyReads) throws SQLException, IOException {
        requireAllowed(TaskEnvironment.current().allowedFiles());
        Properties login = new Properties();
        user.ifPresent(name -> login.setProperty("user", name));
        givenPassword().ifPresent(text -> login.setProperty("password", text));
        Connection connection = DriverManager.getConnection(url, login);
        try {
            if (onlyReads) {
                askForReadOnly(connection);
            }
            connection.setAutoCommit(false);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** A driver may quote what it was given: this has no password. */
    public String describe(SQLException thrown) throws IOException {
        String said = String.valueOf(thrown.getMessage()).replace(url, toString());
        return this + ": "
                + givenPassword()
                        .map(text -> said.replace(text, Redaction.MASK))
                        .orElse(said)
                        .replaceAll("\\s+", " ")
                + (Outages.lacksDriver(thrown) ? "; put its jar on the class path of the workers" : "");
    }

    private Optional<String> givenPassword() throws IOException {
        return password().filter(text -> !text.isEmpty());
    }

    /** The whole URL counts, as parameters can name other hosts, files and classes. */
    void requireAllowed(List<String> allowed) {
        if (url.startsWith("jdbc:duckdb:")) {
            throw new TableException(
                    this + " would start an engine that bypasses the worker's restrictions; export its tables as"
                            + " Parquet");
        }
        if (!allowed.contains("*") && !allowed.contains(url)) {
            throw new TableException(
                    this + " is not allowed; add its URL, with all parameters, to akkord.files.allow on the workers");
        }
    }

    private Optional<String> password() throws IOException {
        if (passwordFile.isPresent()) {
            Storage storage = Storage.guarded();
            return new String(storage.read(storage.stat(passwordFile.get()), 0, 1 << 16), StandardCharsets.UTF_8)
                    .lines()
                    .findFirst();
        }
        return passwordVariable.map(Database::variable);
    }

    /** Not any variable: a client could have the worker send it to a server. */
    private static String variable(String name) {
        if (!name.startsWith("AKKORD_JDBC_")) {
            throw new TableException("The name of the variable with the password must begin with AKKORD_JDBC_");
        }
        return Optional.ofNullable(System.getenv(name))
                .orElseThrow(() -> new TableException("Set the variable " + name + " to the password on the workers"));
    }

    private static void askForReadOnly(Connection connection) throws SQLException {
        // SQLite refuses the hint once it is open.
        if (!connection.getMetaData().getDatabaseProductName().equals("SQLite")) {
            connection.setReadOnly(true);
        }
    }

    /** Without parameters. */
    @Override
    public String toString() {
        return Redaction.address(url);
    }
}
