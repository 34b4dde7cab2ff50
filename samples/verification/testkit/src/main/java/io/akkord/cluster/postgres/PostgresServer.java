package io.akkord.cluster.postgres;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.FreePorts;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL server of one's own on a free port of the loopback interface, with the database {@code akkord}. It ends
 * when this JVM does, however that ends, and so do its data. It can be stopped, frozen and started again.
 * Not safe for use by several threads.
 */
public final class PostgresServer implements AutoCloseable {

    /** Words of the server's own configuration. */
    private static final List<String> OPTIONS = List.of(
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "shared_buffers=64MB",
            "max_connections=200",
            "max_wal_size=512MB");

    private static final String USER = "akkord";
    private static final String SCHEMA = "akkord";

    private final ServerAccount account = new ServerAccount();
    private final ServerFiles files;
    private final String password;
    private final int port;
    private final boolean durable;
    private final AtomicBoolean closed = new AtomicBoolean();
    private Path data;
    private ServerProcess process;
    private @Nullable PostgresStandby standby;

    private PostgresServer(boolean durable) {
        this.durable = durable;
        this.files = ServerFiles.unpack(account);
        this.data = files.data();
        this.password = randomPassword();
        this.port = FreePorts.choose(1).getFirst();
        try {
            initialize();
            this.process = launch(data, port);
            createDatabase();
            Runtime.getRuntime().addShutdownHook(new Thread(this::close, "akkord-end-postgresql"));
        } catch (RuntimeException e) {
            files.delete();
            throw e;
        }
    }

    /**
     * Unpacks and starts a server that writes every commit to disk, and makes the journal's tables in it; takes a few
     * seconds.
     *
     * @throws AkkordException with the end of the server's log, if it does not come up
     */
    public static PostgresServer start() {
        return new PostgresServer(true);
    }

    /** As {@link #start}, but a commit does not wait for the disk: for tests that kill no machine. It allows logical replicas. */
    public static PostgresServer startWithoutSync() {
        return new PostgresServer(false);
    }

    int port() {
        return port;
    }

    /** Where its programs and its data are. */
    Path directory() {
        return files.root();
    }

    /** How to reach the journal in it. */
    public PostgresAccess access() {
        String both = standby == null ? "" : ",127.0.0.1:" + standby.port();
        return new PostgresAccess(
                PostgresAccess.URL_PREFIX + "//127.0.0.1:" + port + both + "/akkord", USER, password, SCHEMA);
    }

    /**
     * Starts a second server that receives what this one commits, and does not keep it waiting for that. From then on {@link
     * #access} names both. Restarts this server; once.
     */
    public PostgresStandby startStandby() {
        process.stop();
        PostgresStandby second = new PostgresStandby(this, data, files, account);
        process = launch(data, port);
        second.start("host=127.0.0.1 port=" + port + " user=" + USER + " password=" + password);
        standby = second;
        return second;
    }

    /** From now on a standby has each commit before it is acknowledged. Restarts this server. */
    public void replicate() {
        startStandby();
        try (Connection connection = connect(port, "akkord");
                Statement statement = connection.createStatement()) {
            statement.execute("ALTER SYSTEM SET synchronous_standby_names = '*'");
            statement.execute("SELECT pg_reload_conf()");
        } catch (SQLException e) {
            throw new AkkordException("the server does not wait for its standby: " + e.getMessage(), e);
        }
    }

    /** After {@link #replicate}: the server dies, and its standby takes its place, at the same address. */
    public void failOver() {
        PostgresStandby next = Objects.requireNonNull(standby, "there is no standby");
        process.kill();
        next.promote();
        next.stop();
        standby = null;
        data = next.data();
        process = launch(data, port);
    }

    Connection connect(int at, String database) throws SQLException {
        return DriverManager.getConnection(
                PostgresAccess.URL_PREFIX + "//127.0.0.1:" + at + "/" + database, USER, password);
    }

    /** Writes settings by which nodes find the journal, for {@code akkord node --conf}; only this user may read them. */
    public Path writeSettings(Path file) {
        String settings = """
                akkord.journal {
                  backend = postgresql
                  postgresql { url = "%s", user = "%s", password = "%s", schema = "%s" }
                }
                """.formatted(access().url(), USER, password, SCHEMA);
        try {
            return ServerFiles.writeSecret(file, settings);
        } catch (IOException e) {
            throw new UncheckedIOException("the settings " + file + " cannot be written", e);
        }
    }

    /** Ends the server and all its connections, as an administrator would; the data stay. */
    public void stop() {
        process.stop();
    }

    /** After {@link #stop} or {@link #kill}: starts it again, on the same port and data. */
    public void startAgain() {
        process = launch(data, port);
    }

    /** Ends the server and all its connections at once ({@code SIGKILL}); what was committed to disk stays. */
    public void kill() {
        process.kill();
    }

    /** Freezes the server with all its connections. */
    public void suspend() {
        process.signal("-STOP");
    }

    /** Lets a frozen server go on. */
    public void resume() {
        process.signal("-CONT");
    }

    /** Ends the server, and deletes its data; nothing happens the second time. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            if (standby != null) {
                standby.stop();
            }
            process.stop();
            files.delete();
        }
    }

    private void initialize() {
        Path secret = files.root().resolve("password");
        try {
            ServerFiles.writeSecret(secret, password);
            account.own(secret);
            ServerProcess.run(
                    account.command(List.of(
                            files.program("initdb").toString(),
                            "--pgdata=" + files.data(),
                            "--username=" + USER,
                            "--pwfile=" + secret,
                            "--auth=scram-sha-256",
                            "--encoding=UTF8",
                            "--no-locale",
                            "--no-sync")),
                    files);
            Files.delete(secret);
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL's data cannot be created: " + e.getMessage(), e);
        }
    }

    /** Starts a server on data that are there, and waits until it answers. */
    ServerProcess launch(Path from, int at) {
        List<String> sync = durable
                ? List.of("fsync=on", "synchronous_commit=on")
                : List.of("fsync=off", "synchronous_commit=off", "wal_level=logical");
        List<String> options = Stream.concat(OPTIONS.stream(), sync.stream())
                .flatMap(option -> Stream.of("-c", option))
                .toList();
        List<String> command = Stream.concat(
                        Stream.of(
                                files.program("postgres").toString(),
                                "-D",
                                from.toString(),
                                "-p",
                                Integer.toString(at)),
                        options.stream())
                .toList();
        ServerProcess started =
                ServerProcess.start(account.command(ServerProcess.endingWithThisJvm(command, files)), files);
        started.awaitReady("PostgreSQL", () -> answers(at, "postgres"));
        return started;
    }

    boolean answers(int at, String database) {
        try (Connection connection = connect(at, database)) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    private void createDatabase() {
        try (Connection connection = connect(port, "postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE akkord");
        } catch (SQLException e) {
            throw new AkkordException("the database akkord cannot be created: " + e.getMessage(), e);
        }
        new PostgresSchema(access()).create();
    }

    private static String randomPassword() {
        byte[] bytes = new byte[16];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
