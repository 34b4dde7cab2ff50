package io.akkord.samples.endurance;

import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.drill.CompiledProgram;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** The user who deploys the program {@code Analytics} to a cluster, queries its table through JDBC and takes the backups. */
final class Analyst implements AutoCloseable {

    private final Site site;
    private final Data data;
    private final String certificate;
    private final String coordinators;
    private final ClusterAccess access;
    private final Connection connection;
    private int version;

    Analyst(Site site, ProcessCluster cluster, Credentials credentials, Data data) throws SQLException {
        this.site = site;
        this.data = data;
        this.certificate = credentials.analyst();
        this.coordinators = cluster.addresses().stream().map(String::valueOf).collect(Collectors.joining(","));
        this.access = cluster.access(Map.of("akkord.tls.enabled", "on", "akkord.tls.directory", certificate));
        Properties properties = new Properties();
        properties.setProperty("certs", certificate);
        this.connection = DriverManager.getConnection("jdbc:akkord://" + coordinators, properties);
    }

    /** Compiles the next version of the program and runs it with {@code akkord submit}, which uploads its code. */
    void deploy(Path releases) throws IOException, InterruptedException {
        version++;
        Path jar = CompiledProgram.jar(
                releases.resolve("analytics-" + version),
                "analytics.Analytics",
                CompiledProgram.source(Analyst.class, "Analytics").replace("VERSION = 0", "VERSION = " + version));
        site.run(List.of(
                "submit",
                jar.toString(),
                "--cluster",
                coordinators,
                "--certs",
                certificate,
                "--",
                data.inbox().toString(),
                data.bucket(),
                data.ledger().toString()));
    }

    /** Asks for the number of rows in the table and for their checksum. */
    Oracle.Answer query() throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT count(*), sum(" + Oracle.CHECKSUM + ") FROM delta_scan('" + data.table() + "')")) {
            row.next();
            return new Oracle.Answer(row.getLong(1), row.getLong(2));
        }
    }

    /** Waits until the table has all sales and both schedules have finished a run that is not due yet. Returns the last answer. */
    Oracle.Answer catchUp(Findings findings) throws Exception {
        Instant now = Instant.now();
        findings.await("the table has all sales", () -> query().rows() >= data.sales());
        findings.await("both schedules run", () -> data.hasRunAfter("train", now) && data.hasRunAfter("classify", now));
        return query();
    }

    void backUp(Path backup) throws IOException, InterruptedException {
        site.run(List.of("journal", "backup", backup.toString(), "--cluster", coordinators, "--certs", certificate));
    }

    ClusterAccess access() {
        return access;
    }

    StreamHandle stream() {
        return Streams.in(access.session()).attach("sales");
    }

    @Override
    public void close() throws SQLException {
        try (access) {
            connection.close();
        }
    }
}
