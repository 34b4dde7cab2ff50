package io.akkord.samples.clicks;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.akkord.cluster.process.FreePorts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** One MariaDB server on loopback for all tests of this JVM. It ends with this JVM, and so do its data. */
final class MariaDbServer {

    /** The shell's input ends when this JVM does, however that happens. */
    private static final String SCRIPT = """
            PATH=$PATH:/usr/sbin
            set -- --no-defaults --datadir="$PWD/data" --tmpdir="$PWD" --user="$(id -un)" --innodb-log-file-size=8M \\
              --innodb-flush-log-at-trx-commit=0 --skip-name-resolve
            mariadb-install-db "$@" --skip-test-db || exit
            mariadbd "$@" --bind-address=127.0.0.1 --port="$PORT" --socket="$PWD/socket" --init-file="$PWD/init.sql" \\
              --default-time-zone=+03:00 --log-warnings=1 --max-allowed-packet=1M &
            exec >/dev/null 2>&1
            read -r _
            kill -KILL $!; wait; rm -rf "$PWD"
            """;

    /** The server has no named zones until they are loaded. This one has the two changes of Berlin's clocks in 2020. */
    private static final String ZONE = """
            INSERT INTO mysql.time_zone VALUES (1, 'N');
            INSERT INTO mysql.time_zone_name VALUES ('Berlin', 1);
            INSERT INTO mysql.time_zone_transition_type VALUES (1, 0, 3600, 0, 'CET'), (1, 1, 7200, 1, 'CEST');
            INSERT INTO mysql.time_zone_transition VALUES (1, 1585443600, 1), (1, 1603587600, 0);
            """;

    static final String ADMIN = "admin";

    private static final String USERS = """
            CREATE DATABASE streams;
            GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER, INDEX ON streams.* TO '%1$s'@'127.0.0.1' IDENTIFIED BY '%3$s';
            GRANT ALL ON *.* TO '%2$s'@'127.0.0.1' IDENTIFIED BY '%3$s' WITH GRANT OPTION;
            """;

    /** The parameters of a URL whose sessions have that zone. */
    static final String IN_BERLIN = "?forceConnectionTimeZoneToSession=false&sessionVariables=time_zone='Berlin'";

    private static Process shell;

    private MariaDbServer() {}

    /** Returns the URL of a database in which the user may create and change tables. The administrator has the same password. */
    static String start(String user, String password) throws IOException {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "mariadb-install-db"))),
                "left out: install MariaDB's server to test with it");
        Path directory = Files.createTempDirectory("akkord-mariadb-");
        Files.writeString(directory.resolve("init.sql"), ZONE + USERS.formatted(user, ADMIN, password));
        String port = FreePorts.choose(1).get(0).toString();
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", SCRIPT).directory(directory.toFile());
        builder.environment().put("PORT", port);
        shell = builder.redirectErrorStream(true).start();
        BufferedReader output = shell.inputReader();
        StringBuilder log = new StringBuilder();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.contains("ready for connections")) {
                return "jdbc:mariadb://127.0.0.1:" + port + "/streams?sslMode=disable";
            }
            log.append('\n').append(line);
        }
        throw new IOException("MariaDB did not start:" + log);
    }
}
