package io.akkord.samples.sensors;

import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.postgres.Mosquitto;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.samples.drill.CompiledProgram;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Devices publish while processes are killed and new code is deployed; then the stream is drained and judged. To be used once. */
final class SensorsDrill {

    private static final String NAME = "sensors";
    private static final int WORKERS = 2;
    private static final int PATIENCE_MINUTES = 5;
    private static final int SECONDS_OF_TRAFFIC = 12;

    private static final String TABLES = """
            CREATE TABLE readings (device int, sequence bigint, millis bigint, value bigint, note text, version int,
                scaled bigint, PRIMARY KEY (device, sequence));
            CREATE TABLE totals (device int, start bigint, readings bigint, total bigint, PRIMARY KEY (device, start))
            """;

    /** @param duplicates the records that the program has left out because of their sequence numbers */
    record Outcome(Devices.Sent sent, StreamStatus end, long duplicates, long deadLetters, Oracle.Verdict verdict) {

        /** The messages that the source has read once more than they were published. */
        long redelivered() {
            return end.read() - sent.readings().size() - sent.resent();
        }
    }

    private final Path directory;
    private final Mosquitto broker;
    private final PostgresAccess database;
    private final Consumer<String> listener;
    private int version;

    SensorsDrill(Path directory, Mosquitto broker, PostgresAccess database, Consumer<String> listener) {
        this.directory = directory.toAbsolutePath();
        this.broker = broker;
        this.database = new PostgresAccess(database.url(), database.user(), database.password(), "public");
        this.listener = listener;
    }

    Outcome run(int devices, int kills, int deploys) throws Exception {
        Files.writeString(directory.resolve("password"), database.password());
        try (Connection connection = database.connect(NAME);
                Statement statement = connection.createStatement()) {
            statement.execute(TABLES);
        }
        try (ProcessCluster cluster = ProcessCluster.start(plan())) {
            listener.accept("watch it: akkord list --cluster " + cluster.address());
            deploy(cluster);
            awaitReading(cluster, 0, "started version 1");
            try (Devices publishing = Devices.start(broker, devices)) {
                awaitProgress(cluster, publishing, "started the devices");
                for (int killed = 0, deployed = 0; killed < kills || deployed < deploys; ) {
                    publishing.measureFor(SECONDS_OF_TRAFFIC);
                    TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(1_000, 3_000));
                    if (killed < kills && (killed + 1L) * (deploys + 1) <= (deployed + 1L) * (kills + 1)) {
                        awaitProgress(cluster, publishing, kill(killed++, cluster));
                    } else {
                        deployed++;
                        awaitProgress(cluster, publishing, deploy(cluster));
                    }
                }
                Devices.Sent sent = publishing.finish();
                submit(cluster, true);
                return judge(cluster, sent);
            }
        }
    }

    private ProcessCluster.Plan plan() {
        return ProcessCluster.Plan.of(directory, WORKERS)
                .withAllow("io.akkord.stream.**", "io.akkord.table.**", "io.akkord.bag.**")
                .withSetting("akkord.allow-code=on")
                .withSetting("akkord.files.allow=\"" + directory + ",mqtt:" + broker.address() + "," + database.url()
                        + "\"");
    }

    private String deploy(ProcessCluster cluster) throws IOException, InterruptedException {
        version++;
        String source = CompiledProgram.source(SensorsDrill.class, "Sensors");
        CompiledProgram.jar(release(), "plant.Sensors", source.replace("VERSION = 0", "VERSION = " + version));
        submit(cluster, false);
        return "deployed version " + version;
    }

    private Path release() {
        return directory.resolve("version-" + version);
    }

    /** Runs {@code akkord submit}, which uploads the program's code. */
    private void submit(ProcessCluster cluster, boolean finishes) throws IOException, InterruptedException {
        Path log = release().resolve("submit.log");
        Process process = JavaCommand.of(
                        Main.class.getName(),
                        "submit",
                        release().resolve("program.jar").toString(),
                        "--cluster",
                        cluster.address().toString(),
                        "--",
                        directory.toString(),
                        broker.address(),
                        database.url(),
                        database.user(),
                        Boolean.toString(finishes))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        try {
            if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new AkkordException("version " + version + " of the program did not start; read " + log);
            }
        } finally {
            process.destroyForcibly();
        }
    }

    private static String kill(int number, ProcessCluster cluster) {
        if (number % 3 == 0) {
            cluster.killAll();
            cluster.startAgain();
            return "killed all nodes";
        }
        if (number % 3 == 1) {
            cluster.relaunchWorker(number / 3 % WORKERS);
            return "killed a worker";
        }
        cluster.restartCoordinator();
        return "killed the coordinator";
    }

    /** Waits until the stream has read a message that was published after the event. */
    private void awaitProgress(ProcessCluster cluster, Devices devices, String event) {
        long before = devices.published();
        devices.measureFor(SECONDS_OF_TRAFFIC / 3);
        awaitReading(cluster, before + 1, event);
    }

    private void awaitReading(ProcessCluster cluster, long records, String event) {
        try (Session session = cluster.connect()) {
            StreamHandle stream = Streams.in(session).attach(NAME);
            long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(PATIENCE_MINUTES);
            StreamStatus status = stream.awaitRound();
            while (status.read() < records) {
                if (System.nanoTime() - deadline > 0) {
                    throw new AkkordException("the drill " + event + ", and the stream does not go on: " + status);
                }
                status = stream.awaitRound();
            }
            listener.accept(String.format(
                    Locale.ROOT, "%s; it goes on: %,d read, %,d written", event, status.read(), status.written()));
        }
    }

    private Outcome judge(ProcessCluster cluster, Devices.Sent sent) throws SQLException, IOException {
        try (Session session = cluster.connect()) {
            StreamStatus end = Streams.in(session).attach(NAME).await();
            Tables tables = Tables.in(session);
            Oracle.Written written = new Oracle.Written(
                    texts("SELECT " + Oracle.ROW + " FROM readings"),
                    tables.sql("SELECT " + Oracle.ROW + " FROM lake", Map.of("lake", tables.delta(directory + "/lake")))
                            .toList(String.class),
                    texts("SELECT " + Oracle.TOTAL + " FROM totals"),
                    lines(session, "dead"));
            return new Outcome(
                    sent,
                    end,
                    lines(session, "duplicates").size(),
                    written.deadLetters().size(),
                    Oracle.judge(directory.resolve("oracle"), sent.readings(), written, version));
        }
    }

    private List<String> lines(Session session, String folder) {
        Path files = directory.resolve(folder);
        return Files.exists(files) ? Bags.in(session).lines(files.toString()).toList() : List.of();
    }

    private List<String> texts(String query) throws SQLException {
        try (Connection connection = database.connectPatiently(NAME);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> texts = new ArrayList<>();
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
            return texts;
        }
    }
}
