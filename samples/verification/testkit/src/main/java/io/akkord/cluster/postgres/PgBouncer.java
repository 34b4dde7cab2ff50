package io.akkord.cluster.postgres;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.FreePorts;
import io.akkord.persistence.postgres.PostgresAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A PgBouncer in transaction mode in front of a {@link PostgresServer}, on a free port of the loopback interface. It ends with
 * this JVM, and must be closed before its server. Not safe for use by several threads.
 */
public final class PgBouncer implements AutoCloseable {

    /** Round robin exposes any reliance on a session. Drivers before 42.7.5 send the ignored parameter. */
    private static final String SETTINGS = """
            [databases]
            * = host=127.0.0.1 port=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %s
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = users.txt
            pool_mode = transaction
            default_pool_size = %s
            max_client_conn = 500
            server_round_robin = 1
            server_login_retry = 1
            ignore_startup_parameters = extra_float_digits
            """;

    private final int port = FreePorts.choose(1).getFirst();
    private final PostgresServer server;
    private final ServerProcess process;

    private PgBouncer(PostgresServer server, int connections, Map<String, String> passwords) throws IOException {
        this.server = server;
        Path program = ServerAccount.program("pgbouncer")
                .orElseThrow(() ->
                        new AkkordException("the program pgbouncer is not on the PATH; install the package pgbouncer"));
        ServerFiles files = new ServerFiles(Files.createTempDirectory(server.directory(), "pgbouncer-"));
        // The server's account may have no access to the folder of the original.
        Path copy = Files.copy(program, files.root().resolve("pgbouncer"));
        Files.writeString(files.root().resolve("pgbouncer.ini"), SETTINGS.formatted(server.port(), port, connections));
        ServerFiles.writeSecret(
                files.root().resolve("users.txt"),
                Stream.concat(
                                Stream.of(Map.entry(
                                        server.access().user(), server.access().password())),
                                passwords.entrySet().stream())
                        .map(user -> "\"" + user.getKey() + "\" \"" + user.getValue() + "\"\n")
                        .collect(Collectors.joining()));
        ServerAccount account = new ServerAccount();
        account.ownAll(files.root());
        this.process = ServerProcess.start(
                account.command(ServerProcess.endingWithThisJvm(List.of(copy.toString(), "pgbouncer.ini"), files)),
                files);
        process.awaitReady("PgBouncer", () -> server.answers(port, "akkord"));
    }

    /** Tells whether the program {@code pgbouncer} is on the {@code PATH} or in {@code /usr/sbin}. */
    public static boolean isInstalled() {
        return ServerAccount.program("pgbouncer").isPresent();
    }

    /**
     * Starts the pooler, and waits until it answers.
     *
     * @param connections the most connections that it opens to the server
     * @throws AkkordException if it is not installed or does not start
     */
    public static PgBouncer start(PostgresServer server, int connections) {
        return start(server, connections, Map.of());
    }

    /** As {@link #start(PostgresServer, int)}, with the passwords of further users by their names. */
    public static PgBouncer start(PostgresServer server, int connections, Map<String, String> passwords) {
        try {
            return new PgBouncer(server, connections, passwords);
        } catch (IOException e) {
            throw new UncheckedIOException("the files of PgBouncer cannot be written", e);
        }
    }

    /** Returns the access to the server's own journal through this pooler. */
    public PostgresAccess access() {
        return access(server.access());
    }

    /** Returns the URL of any database of the server. */
    public String url(String database) {
        return PostgresAccess.URL_PREFIX + "//127.0.0.1:" + port + "/" + database;
    }

    /** Returns the access to any journal of the server through this pooler. */
    public PostgresAccess access(PostgresAccess direct) {
        return new PostgresAccess(url("akkord"), direct.user(), direct.password(), direct.schema());
    }

    @Override
    public void close() {
        process.kill();
    }
}
