package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.Connector;
import io.akkord.cluster.cli.journal.ClusterBackupSource;
import io.akkord.cluster.cli.output.ErrorReport;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.http.ShippedQueries;
import io.akkord.cluster.launcher.StreamCommand;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.FileTrees;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.code.ProgramFiles;
import io.akkord.persistence.manage.BackupSource;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.samples.clicks.Click;
import io.akkord.samples.clicks.Clicks;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.inbox.Inbox;
import io.akkord.stream.internal.round.Series;
import io.akkord.stream.table.ParquetFiles;
import io.akkord.table.Tables;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Operators look after streams whose classes neither they nor the nodes have. All tests share a coordinator in this JVM and a worker
 * process, which allows no more than the guide says.
 */
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
public class StreamCommandsTest {

    public record Total(String user, long cents) {}

    /** It adds up the numbers of the range that a file names, and keeps the latest sum in another file. */
    private static final String PROGRAM = """
            import io.akkord.api.*;
            import io.akkord.stream.*;
            import io.akkord.stream.connect.*;
            import java.io.IOException;
            import java.nio.file.*;
            import java.time.*;
            import java.util.*;

            public record Sums(String name) implements Source, Sink<Object> {
                record Sum(long value) {}

                public static void order(Session session) {
                    var first = Task.call(() -> new long[100_000]).checkpointed().withKey("first");
                    Results.await(session.submit("order", first.map(Sums::finish)).result("first"));
                }

                static long finish(long[] first) {
                    return first.length + Session.current().compute(Task.awaiting("paid", Long.class).map(Sum::new)).value;
                }

                public static void start(Session session, String stream, String file) {
                    Streams.in(session)
                            .read(new Sums(file), bytes -> new Sum(bytes[0]), sum -> Instant.ofEpochSecond(sum.value))
                            .keyBy(sum -> "all")
                            .<Sum>reduce(Duration.ofDays(1), sum -> sum, (a, b) -> new Sum(a.value + b.value))
                            .start(stream, new Sums(file + ".sum"), StreamOptions.DEFAULT.every(Duration.ofMillis(200)).acceptingDisorder())
                            .awaitRound();
                }

                public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
                    long end = Long.parseLong(Files.readString(Path.of(name)).split(" ")[1]);
                    return List.of(new Range("all", last.isEmpty() ? 0 : last.get("all").to(), end, end, ""));
                }

                public void read(Range range, Receiver each) throws Exception {
                    long first = Long.parseLong(Files.readString(Path.of(name)).split(" ")[0]);
                    if (range.from() < first) {
                        each.lost("numbers were deleted");
                    }
                    for (long number = Math.max(first, range.from()); number < range.to(); number++) {
                        each.accept(number, new byte[] {(byte) number});
                    }
                }

                public void write(BatchId batch, List<?> sums) throws IOException {
                    Files.writeString(Path.of(name), sums.get(sums.size() - 1).toString());
                }
            }
            """;

    @TempDir
    static Path directory;

    private static String users;
    private static URLClassLoader program;
    private static AkkordNode node;
    private static NodeProcess worker;
    private static final Map<String, ClusterClient> clients = new HashMap<>();

    @BeforeAll
    static void startCluster() throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Path source = Files.writeString(classes.resolve("Sums.java"), PROGRAM);
        assertThat(ToolProvider.findFirst("javac")
                        .orElseThrow()
                        .run(
                                System.out,
                                System.err,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        program = new URLClassLoader(
                ProgramFiles.OVER_AKKORD,
                new URL[] {classes.toUri().toURL()},
                StreamCommandsTest.class.getClassLoader());
        users = GuardedCluster.token(directory, "ada", "submitter")
                + GuardedCluster.token(directory, "bob", "submitter")
                + GuardedCluster.token(directory, "olga", "operator");
        node = nodeIn(directory.resolve("node"), "coordinator");
        List<String> arguments = List.of(
                "--role=worker",
                "--join=" + node.address(),
                "--directory=" + node.directory(),
                "--allow=io.akkord.stream.**",
                "--allow=io.akkord.table.**",
                "--allow=io.akkord.samples.clicks.*",
                "--allow=" + Total.class.getName(),
                "--set=akkord.allow-code=on",
                "--allow-files="
                        + Files.createDirectory(directory.resolve("files")).toRealPath());
        worker = NodeProcess.start("worker", directory.resolve("worker.log"), JvmFlags.QUICK, arguments)
                .awaitReady();
    }

    private static AkkordNode nodeIn(Path home, String... roles) {
        return nodeWith("", home, roles);
    }

    private static AkkordNode nodeWith(String settings, Path home, String... roles) {
        return AkkordNode.start(ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        home.toString(),
                        "akkord.port",
                        0,
                        "akkord.coordinator.adoption-grace",
                        "2s",
                        "akkord.coordinator.lease",
                        "2s",
                        "akkord.worker.interrupt-grace",
                        "500ms",
                        "akkord.http.port",
                        0,
                        "akkord.roles",
                        List.of(roles)))
                .withFallback(ConfigFactory.parseString(settings + users).resolve())
                .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stopCluster() {
        clients.values().forEach(ClusterClient::close);
        clients.clear();
        worker.close();
        node.close();
    }

    @Test
    void anOperatorResumesAndRewindsAStreamThatStaysItsOwners() throws Exception {
        start("owned");
        assertThat(done("olga", "pause", "owned")).containsPattern("owned +PAUSED");
        for (String refused : List.of("pause", "resume", "rewind --to=1970-01-01T00:00Z", "delete")) {
            CommandRun run = stream("bob", (refused + " owned").split(" "));
            assertThat(run.code()).as(refused).isEqualTo(ExitCode.FAILED);
            assertThat(run.err()).contains("bob may not", "belongs to ada");
        }

        offer("owned", 0, 20);
        assertThat(done("olga", "resume", "owned", "--json")).contains("\"state\":\"RUNNING\"");
        awaitSum("owned", 190);
        assertThat(stream("olga", "rewind", "owned", "--to=2100-01-01T00:00Z").err())
                .contains("its watermark has only reached");
        Files.writeString(directory.resolve("owned.sum"), "");
        done("olga", "rewind", "owned", "--to=1970-01-01T01:00+01:00", "--accept-duplicates");
        awaitSum("owned", 190);
        await(() -> Files.readString(node.directory().resolve("audit.jsonl")), "\"olga\".*\"rewind.stream.owned.");

        done("ada", "pause", "owned");
        done("olga", "pause", "owned");
        assertThat(stateOf("owned")).isNotEmpty();
        done("ada", "delete", "owned");
        assertThat(stateOf("owned")).isEmpty();
        assertThat(stream("ada", "pause", "owned").code()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void anUnknownPoolLeavesARunningStreamAloneAndAnOperatorCanReassignIt() throws Exception {
        Path files = directory.resolve("files").toRealPath();
        Session session =
                clients.computeIfAbsent("ada", StreamCommandsTest::connect).session();
        try (Inbox inbox = Inbox.open(files.resolve("shared"))) {
            Consumer<Session> start = by -> Clicks.of(by, inbox.source())
                    .start("shared", ParquetFiles.in(files.resolve("copy").toString(), Click.class));
            start.accept(session);
            assertThatThrownBy(() -> start.accept(session.withPool("reprots"))).hasMessageContaining("no pool reprots");
        }

        done("olga", "reassign", "shared", "--priority=7");
        assertThat(StandingGraphs.rounds(session, "shared"))
                .map(round -> Sharing.of(round).priority())
                .contains(Optional.of(7));
        done("ada", "delete", "shared");
    }

    @Test
    void aLossThatIsAcceptedKeepsTheStateAndShowsInTheMetrics() throws Exception {
        start("lossy");
        offer("lossy", 18, 20);
        await(StreamCommandsTest::metrics, "state=\"failed\",stream=\"lossy\"} 1");
        assertThat(done("bob", "status", "lossy")).contains("FAILED", "--accept-data-loss");

        done("ada", "resume", "lossy", "--accept-data-loss");

        awaitSum("lossy", 45 + 18 + 19);
        await(StreamCommandsTest::metrics, "accepted_losses_total.stream=\"lossy\"} 1");
        assertThat(metrics())
                .contains(
                        "read_records_total{stream=\"lossy\"} 12.0",
                        "watermark_timestamp_seconds{stream=\"lossy\"} 19.0")
                .containsPattern("state_bytes.stream=\"lossy\"} [1-9]");
        String served = metrics();
        assertThat(ShippedQueries.all(true))
                .isNotEmpty()
                .flatMap(query -> ShippedQueries.unknownIn(query, served))
                .isEmpty();
        assertThat(metricNames(served))
                .isEqualTo(
                        metricNames(Files.readString(Path.of("../../../../docs/guides/observability/monitoring.md"))));
        assertThat(command("list", "--json").out()).containsPattern("\"losses\":1,\"stateBytes\":[1-9]");
        done("ada", "delete", "lossy");
        await(StreamCommandsTest::metrics, "^(?!(?s:.*)lossy)");
    }

    @Test
    void theListOfGraphsShowsAStreamThatWritesAnInboxBySqlIntoParquet() throws IOException {
        Path files = directory.resolve("files").toRealPath();
        String out = files.resolve("out").toString();
        Session session =
                clients.computeIfAbsent("ada", StreamCommandsTest::connect).session();
        try (Inbox inbox = Inbox.open(files.resolve("inbox"))) {
            inbox.appendAll(LongStream.range(0, 90)
                    .mapToObj(n -> new Click("ada", Instant.ofEpochSecond(n), 2))
                    .iterator());
            RecordStream<Total> totals = Clicks.of(session, inbox.source())
                    .toTable(Windows.tumbling(Duration.ofMinutes(1)), Click.class)
                    .sql("SELECT \"user\", sum(cents) AS cents FROM records GROUP BY ALL", Total.class);
            totals.start("totals", ParquetFiles.in(out, Total.class), StreamOptions.DEFAULT.failingOnLate())
                    .awaitRound();

            assertThat(command("list").out())
                    .containsPattern("totals +RUNNING +\\d+ +0 +1970-01-01T00:01:29Z +90 +1 +0 +0");
            totals.rewindAcceptingDuplicates(
                            "totals",
                            Instant.EPOCH,
                            ParquetFiles.in(out, Total.class),
                            StreamOptions.DEFAULT.untilEnd())
                    .await();
        }
        assertThat(command("list", "--json").out().lines())
                .last()
                .asString()
                .contains("\"stream\":{\"name\":\"totals\",\"state\":\"ENDED\"");
        assertThat(Tables.in(session).parquet(out).toList(Total.class))
                .containsExactly(new Total("ada", 120), new Total("ada", 120), new Total("ada", 60));
        done("ada", "delete", "totals");
    }

    @Test
    void deletingAStreamPublishesTheRecordsThatItsRollingSinkHolds() throws IOException {
        Path files = directory.resolve("files").toRealPath();
        String out = files.resolve("rolled").toString();
        Session session =
                clients.computeIfAbsent("ada", StreamCommandsTest::connect).session();
        try (Inbox inbox = Inbox.open(files.resolve("held"))) {
            inbox.appendAll(List.of(new Click("ada", Instant.EPOCH, 2)).iterator());
            Clicks.of(session, inbox.source())
                    .start("held", ParquetFiles.in(out, Click.class).rolling(1 << 20, Duration.ofHours(1)))
                    .awaitRound();
        }
        assertThat(Path.of(out)).isDirectoryNotContaining("glob:**.parquet");

        done("ada", "delete", "held");

        assertThat(Tables.in(session).parquet(out).count()).isEqualTo(1);
    }

    @Test
    void aBackupCanTellADeployOrAPauseOfAStreamFromItsProgress() throws Exception {
        start("revised");
        ClusterClient client = clients.computeIfAbsent("ada", StreamCommandsTest::connect);
        BackupSource source = new ClusterBackupSource(client.session(), client.admin());
        Supplier<String> revision = () -> Series.of(client.session(), "revised").look(source::revision);
        String started = revision.get();

        start("revised");
        String deployed = revision.get();
        offer("revised", 0, 20);
        awaitSum("revised", 190);
        Streams.in(client.session()).attach("revised").awaitRound();
        assertThat(revision.get()).isEqualTo(deployed);

        done("ada", "pause", "revised");
        assertThat(List.of(started, deployed, revision.get())).doesNotHaveDuplicates();
        done("ada", "delete", "revised");
    }

    /** It comes last, because it replaces the cluster with nodes that start from backups. */
    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("release")
    void aStreamAndAWorkflowOfSentCodeContinueFromABackupInADatabaseAndInADirectory() throws Exception {
        start("saved");
        Class<?> main = program.loadClass("Sums");
        try (Session session = connect("ada").sessionOf(main)) {
            main.getMethod("order", Session.class).invoke(null, session);
        }
        Path backup = backUp("monday");
        destroyCluster();
        for (String chore : List.of("verify", "prune --keep=0", "compact")) {
            journal(0, chore + " --directory=" + backup);
        }
        exportCarriesCodeAndState(backup);
        continueInADirectory(continueInADatabase(backup));
    }

    private static void exportCarriesCodeAndState(Path backup) throws IOException {
        Path file = directory.resolve("file");
        String there = " --directory=" + directory.resolve("imported");
        List<String> graphs = Pattern.compile("stream.saved.\\d+|order")
                .matcher(journal(0, "list --directory=" + backup))
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        for (String graph : graphs) {
            journal(0, "export " + graph + " " + file + " --directory=" + backup);
            journal(0, "import " + file + there);
        }
        assertThat(journal(0, "verify --json" + there))
                .contains("\"code\",\"verdict\":\"WHOLE\",\"name\":\"order\"", "\"stream\",\"verdict\":\"WHOLE\"");
        FileTrees.delete(directory.resolve("imported/checkpoints"));
        assertThat(journal(ExitCode.DAMAGED, "verify" + there))
                .contains("order: .code/", "saved: files of its state are missing");
    }

    /** Returns a backup of the database in which the workflow still waits. */
    private static Path continueInADatabase(Path backup) throws Exception {
        try (PostgresServer server = PostgresServer.startWithoutSync()) {
            PostgresAccess access = server.access();
            String settings =
                    "akkord.journal { backend = postgresql, postgresql { url = \"%s\", user = \"%s\", password = \"%s\" } }\n"
                            .formatted(access.url(), access.user(), access.password());
            Path home = directory.resolve("database");
            String conf = " --conf="
                    + Files.writeString(
                            directory.resolve("akkord.conf"), settings + "akkord.directory = \"" + home + "\"");
            journal(0, "create-schema" + conf);
            journal(0, "restore " + backup + conf);
            assertThat(journal(0, "verify --json" + conf)).contains("\"checkpoint\"", "\"code\"", "\"stream\"");
            offer("saved", 10, 20);
            node = nodeWith(settings, home, "coordinator", "worker");
            awaitSum("saved", 190);
            Path next = backUp("tuesday");
            node.akkord().signal(new GraphId("order"), "paid", 7L);
            assertThat(node.akkord().attach("order", Long.class).await()).isEqualTo(100_007);
            destroyCluster();
            return next;
        }
    }

    private static void continueInADirectory(Path backup) throws Exception {
        Path home = directory.resolve("restored");
        String restore = "restore " + backup + " --directory=" + home;
        journal(0, restore);
        assertThat(journal(8, restore)).contains("is not empty");
        FileTrees.delete(home.resolve("checkpoints/.code"));
        offer("saved", 10, 30);
        node = nodeIn(home, "coordinator", "worker");
        node.akkord().signal(new GraphId("order"), "paid", 8L);
        await(
                () -> command("status", "order", "--json").out(),
                "its code cannot be loaded on .*\\.code/\\w+ is missing");
        Files.move(backup.resolve("checkpoints/.code"), home.resolve("checkpoints/.code"));
        assertThat(node.akkord().attach("order", Long.class).await()).isEqualTo(100_008);
        awaitSum("saved", 435);

        assertThat(journal(ExitCode.DAMAGED, restore + "-again")).contains("nothing was restored");

        done("ada", "pause", "saved");
        FileTrees.delete(home.resolve("checkpoints/.state"));
        CommandRun broken =
                command("journal", "backup", directory.resolve("broken").toString());
        assertThat(broken.code()).isEqualTo(ExitCode.DAMAGED);
        assertThat(broken.err()).contains("stream saved is incomplete");
    }

    private static Path backUp(String name) {
        journal(0, "backup " + directory.resolve(name));
        return directory.resolve(name);
    }

    private static void destroyCluster() throws IOException {
        stopCluster();
        FileTrees.delete(node.directory());
    }

    private static String journal(int exitCode, String words) {
        CommandRun run = command(("journal " + words).split(" "));
        assertThat(run.code()).as(run.toString()).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    @Test
    void aTimeWithoutAnOffsetIsRefused() {
        CommandRun run = stream("ada", "rewind", "any", "--to=2026-03-02T09:00");
        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("write 2026-03-02T09:00Z");
    }

    private static void start(String stream) throws Exception {
        offer(stream, 0, 10);
        Class<?> main = program.loadClass("Sums");
        try (Session session = connect("ada").sessionOf(main)) {
            main.getMethod("start", Session.class, String.class, String.class)
                    .invoke(null, session, stream, directory.resolve(stream).toString());
        }
        awaitSum(stream, 45);
    }

    private static void offer(String stream, int first, int end) throws IOException {
        Files.move(
                Files.writeString(directory.resolve("draft"), first + " " + end),
                directory.resolve(stream),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private static void awaitSum(String stream, long sum) throws Exception {
        await(() -> Files.readString(directory.resolve(stream + ".sum")), "value=" + sum + "]");
    }

    private static void await(Callable<String> text, String pattern) throws Exception {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        for (String now = text.call(); !Pattern.compile(pattern).matcher(now).find(); now = text.call()) {
            assertThat(System.nanoTime() - deadline)
                    .as("%s in %s", pattern, now)
                    .isNegative();
            LockSupport.parkNanos(100_000_000);
        }
    }

    private static List<String> stateOf(String stream) throws IOException {
        return new StateFiles(StoreLocation.of(node.directory().resolve("checkpoints"))).of(stream);
    }

    private static String metrics() throws IOException {
        try (InputStream in = node.http()
                .orElseThrow()
                .resolve("/metrics")
                .toURL()
                .openConnection(java.net.Proxy.NO_PROXY)
                .getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Set<String> metricNames(String text) {
        return Pattern.compile("akkord_stream_\\w+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }

    private static ClusterClient connect(String user) {
        return ClusterClient.connect(
                GuardedCluster.with("akkord.access.token-file", directory.resolve(user), ConfigFactory.load()),
                List.of(node.address()));
    }

    /** The commands of a user share a connection, because each new one takes a second. */
    private static Connector as(String user) {
        return (config, addresses) -> {
            ClusterAccess shared = clients.computeIfAbsent(user, StreamCommandsTest::connect);
            return (ClusterAccess) java.lang.reflect.Proxy.newProxyInstance(
                    ClusterAccess.class.getClassLoader(),
                    new Class<?>[] {ClusterAccess.class},
                    (proxy, method, arguments) ->
                            method.getName().equals("close") ? null : method.invoke(shared, arguments));
        };
    }

    private static CommandRun command(String... words) {
        return CommandRun.of(as("olga"), words);
    }

    private static CommandRun stream(String user, String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(new PrintStream(out), new PrintStream(err), false, false);
        ErrorReport errors = new ErrorReport(terminal, () -> false);
        int code = StreamCommand.group(new CommandContext(terminal, as(user)))
                .all()
                .setExecutionExceptionHandler(errors)
                .setParameterExceptionHandler(errors)
                .execute(words);
        return new CommandRun(code, out.toString(), err.toString());
    }

    private static String done(String user, String... words) {
        CommandRun run = stream(user, words);
        assertThat(run.code()).as(run.toString()).isZero();
        return run.out();
    }
}
