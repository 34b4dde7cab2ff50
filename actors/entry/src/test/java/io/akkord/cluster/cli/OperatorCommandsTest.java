package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.survival.Mixing;
import io.akkord.cluster.survival.Straggling;
import io.akkord.core.explain.Explanation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator, a worker and a client in this JVM, which talk as processes do. */
@Timeout(240)
class OperatorCommandsTest {

    private static final int SLOTS = 6;
    private static final int LAYERS = 12;
    private static final int WIDTH = 4;

    @TempDir
    static Path directory;

    private static AkkordNode coordinator;
    private static AkkordNode worker;
    private static ClusterClient client;
    private static Session session;

    /** Commands close what they connect to. */
    private record KeptOpen(Session session) implements ClusterAccess {
        @Override
        public CompletionStage<List<GraphStatus>> graphs() {
            return client.graphs();
        }

        @Override
        public CompletionStage<Optional<List<String>>> askToLeave(String node) {
            throw new AssertionError(node + " was asked to leave");
        }

        @Override
        public CompletionStage<Explanation> explain(GraphId graph, String task) {
            return client.explain(graph, task);
        }

        @Override
        public void close() {}
    }

    private static Config config(Path home, Map<String, ?> more) {
        return ConfigFactory.parseMap(more)
                .withFallback(ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        home.toString(),
                        "akkord.port",
                        0,
                        "akkord.allow",
                        List.of("*"),
                        "akkord.allow-code",
                        "off",
                        "akkord.worker.slots",
                        SLOTS)))
                .withFallback(ConfigFactory.load());
    }

    @BeforeAll
    static void start() {
        Path home = directory.resolve("node");
        coordinator = AkkordNode.start(config(home, Map.of()), "coordinator");
        worker = AkkordNode.start(
                config(home, Map.of("akkord.join", coordinator.address().toString())), "worker");
        client = ClusterClient.connect(ConfigFactory.load(), List.of(coordinator.address()));
        session = client.sessionOf(OperatorCommandsTest.class);
    }

    @AfterAll
    static void stop() {
        client.close();
        worker.close();
        coordinator.close();
    }

    private static CommandRun run(String... words) {
        String[] all = Stream.concat(
                        Stream.of(words),
                        Stream.of("--cluster", coordinator.address().toString()))
                .toArray(String[]::new);
        return CommandRun.of((config, addresses) -> new KeptOpen(client.session()), all);
    }

    private static List<JsonNode> json(String... words) throws IOException {
        CommandRun run =
                run(Stream.concat(Stream.of(words), Stream.of("--json")).toArray(String[]::new));
        assertThat(run.code()).as(run.err()).isZero();
        return new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(run.out())
                .readAll();
    }

    private static <T> GraphHandle<T> submit(String id, Task<T> task) {
        return session.submit(task, GraphOptions.DEFAULT.withId(id));
    }

    private static <T> GraphHandle<T> ended(GraphHandle<T> graph) {
        await(graph, status -> status.state().isFinal());
        return graph;
    }

    private static void await(GraphHandle<?> graph, Predicate<GraphStatus> wanted) {
        CompletableFuture<GraphStatus> found = new CompletableFuture<>();
        graph.onProgress(status -> Optional.of(status).filter(wanted).ifPresent(found::complete));
        Results.await(found);
    }

    static int parse(String text) {
        return Integer.parseInt(text);
    }

    static int hold(String arrived, String gate) throws IOException {
        Files.writeString(Path.of(arrived), "");
        Straggling.await(Path.of(gate));
        return 1;
    }

    static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    @Test
    void aRunningTaskShowsInNodesListAndDryRunAndNobodyLeaves() throws IOException {
        Path arrived = directory.resolve("arrived");
        Path gate = directory.resolve("hold");
        GraphHandle<Integer> held = submit(
                "held",
                Task.combine(
                        OperatorCommandsTest::hold, Task.literal(arrived.toString()), Task.literal(gate.toString())));
        Straggling.await(arrived);
        String address = worker.address().toString();

        assertThat(json("nodes"))
                .extracting(
                        node -> node.get("address").asText(),
                        node -> node.get("state").asText(),
                        node -> node.get("roles").toString(),
                        node -> node.get("slots").asInt(),
                        node -> node.has("heartbeatAgeMillis"))
                .containsExactlyInAnyOrder(
                        tuple(coordinator.address().toString(), "UP", "[\"coordinator\"]", 0, false),
                        tuple(address, "UP", "[\"worker\"]", SLOTS, true));
        assertThat(run("nodes").out()).containsPattern(address + " .* [1-" + SLOTS + "]/" + SLOTS);
        assertThat(run("list", "--state", "running", "--since", "1h").out())
                .containsPattern("held +RUNNING")
                .contains(System.getProperty("user.name"));
        assertThat(json("list", "--owner", "nobody at all")).isEmpty();
        JsonNode plan = json("drain", address, "--dry-run").get(0);
        assertThat(plan.get("slotsLeft").asInt()).isZero();
        assertThat(plan.get("graphs").toString()).contains("{\"graph\":\"held\",\"tasks\":1,");
        assertThat(run("drain", address, "--dry-run").out()).contains("last worker", "held");
        assertThat(run("drain", coordinator.address().toString(), "--dry-run").code())
                .isEqualTo(ExitCode.FAILED);
        assertThat(run("drain", "nowhere:1", "--dry-run").code()).isEqualTo(ExitCode.NOT_FOUND);

        Files.createFile(gate);
        ended(held);
        JsonNode listed = json("list", "--prefix", "held").get(0);
        assertThat(listed.get("endedMillis").asLong()).isPositive();
        assertThat(listed.get("submittedMillis").asLong()).isPositive();
    }

    @Test
    void aStateThatThereIsNotNamesThoseThatThereAre() {
        CommandRun run = run("list", "--state", "asleep");

        assertThat(run.code()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("\"asleep\"", "WAITS-FOR-CODE");
    }

    @Test
    void failuresAndTimesOfAGraphAreToldThroughTheCoordinator() throws IOException {
        List<Task<Integer>> rows = Stream.of("1", "two", "3", "four")
                .map(text -> Task.call(OperatorCommandsTest::parse, text).withKey("row-" + text))
                .toList();
        ended(submit("rows", Task.gather(rows)));

        JsonNode causes = json("failures", "rows").get(0).get("causes");

        assertThat(causes).hasSize(1);
        assertThat(causes.at("/0/keys")).extracting(JsonNode::asText).containsExactlyInAnyOrder("row-two", "row-four");
        assertThat(causes.at("/0/place").asText()).contains("OperatorCommandsTest.parse(OperatorCommandsTest.java:");
        assertThat(run("failures", "rows").out())
                .contains("2 x OperatorCommandsTest.parse: java.lang.NumberFormatException");
        assertThat(json("explain", "rows").get(0).at("/operations/0/tasks").asInt())
                .isEqualTo(2);
        assertThat(run("explain", "rows").out()).contains("critical path", "OperatorCommandsTest.parse");
        assertThat(run("explain", "rwos").code()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void pruningDeletesWhatHasEndedAndLeavesWhatWaits() throws IOException {
        ended(submit("over", Task.call(Math::abs, -1)));
        GraphHandle<Integer> waiting = submit("asleep", Task.awaiting("go", Integer.class));

        assertThat(run("journal", "prune", "--keep", "0", "--dry-run").lines()).contains("over");
        assertThat(run("journal", "list").out()).contains("over");
        CommandRun pruned = run("journal", "prune", "--keep", "0", "--free-names");

        assertThat(pruned.code()).as(pruned.err()).isZero();
        assertThat(json("journal", "list"))
                .extracting(graph -> graph.get("graph").asText())
                .containsExactly("asleep");
        await(
                waiting,
                status ->
                        status.message().filter(text -> text.contains("signal")).isPresent());
        assertThat(json("list", "--state", "waiting")).hasSize(1);
        assertThat(run("failures", "over").code()).isEqualTo(ExitCode.NOT_FOUND);
        ended(submit("over", Task.call(Math::abs, -2)));
        assertThat(json("list", "--prefix", "over").get(0).has("submittedMillis"))
                .isTrue();
        session.signal(waiting.id(), "go", 1);
        ended(waiting);
    }

    @Test
    void aJournalThatIsOpenIsNotPrunedThroughAClusterThatNobodyNamed() {
        CommandRun run = CommandRun.of(
                "journal",
                "prune",
                "--keep",
                "0",
                "--directory",
                directory.resolve("node").toString());

        assertThat(run.code()).isEqualTo(ExitCode.NO_RESOURCES);
        assertThat(run.err()).contains("--cluster");
    }

    @Test
    void aBackupThatWasTakenUnderLoadIsAClusterThatGoesOn() throws IOException {
        Path gate = directory.resolve("gate");
        Path backup = directory.resolve("backup");
        ended(submit("large", Task.call(OperatorCommandsTest::noise, 700_000).withKey("bytes")));
        ended(submit(
                "wide",
                Task.gather(IntStream.range(600, 1000)
                        .mapToObj(length -> Task.call(Arrays::hashCode, noise(length)))
                        .toList())));
        session.coordination().variable("answer", Integer.class).set(42);
        GraphHandle<Integer> halfDone = submit("half", Mixing.graph(LAYERS, WIDTH, 0, 1, gate));
        await(halfDone, status -> status.recorded() >= LAYERS / 2 * WIDTH);

        List<String> acknowledged = underLoad(() -> {
            CommandRun run = run("journal", "backup", backup.toString());
            assertThat(run.code()).as(run.err()).isZero();
        });
        Files.createFile(gate);
        ended(halfDone);

        assertThat(CommandRun.of("journal", "verify", "--directory", backup.toString())
                        .code())
                .isZero();
        assertThat(CommandRun.of("explain", "wide", "--json", "--directory", backup.toString())
                        .out())
                .endsWith(run("explain", "wide", "--json").out().replaceFirst(".*wallMicros", ""))
                .contains("criticalPath");
        assertThat(run("journal", "backup", backup.toString()).err()).contains("already exists");
        try (AkkordNode restored =
                AkkordNode.start(config(backup, Map.of("akkord.coordinator.adoption-grace", "3s")))) {
            assertThat(only(restored, "half")).isEqualTo(Mixing.sequentially(LAYERS, WIDTH, 1));
            assertThat((byte[]) only(restored, "large")).isEqualTo(noise(700_000));
            assertThat(restored.akkord()
                            .coordination()
                            .variable("answer", Integer.class)
                            .get())
                    .contains(42);
            assertThat(Results.await(restored.akkord().graphs(GraphFilter.ALL.withPrefix("load-"))))
                    .extracting(status -> status.id().value())
                    .containsAll(acknowledged)
                    .allSatisfy(id -> assertThat(only(restored, id)).isEqualTo(Mixing.sequentially(3, WIDTH, 2)));
        }
    }

    private static Object only(AkkordNode node, String graph) {
        return Results.await(node.akkord().attach(new GraphId(graph)).result())
                .values()
                .iterator()
                .next();
    }

    private static String compute(int number) {
        Results.await(submit("load-" + number, Mixing.graph(3, WIDTH, 0, 2)).result());
        return "load-" + number;
    }

    /** Graphs begin and end while the action runs; those that had ended before it began. */
    private static List<String> underLoad(Runnable action) {
        AtomicBoolean over = new AtomicBoolean();
        List<String> before = List.of(compute(0), compute(1));
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            for (int number = before.size(); number < 12 && !over.get(); number++) {
                compute(number);
            }
        });
        try {
            action.run();
        } finally {
            over.set(true);
            load.join();
        }
        return before;
    }
}
