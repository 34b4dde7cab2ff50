package io.akkord.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.akkord.actors.measure.MeasurementFiles;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.console.page.Site;
import io.akkord.cluster.console.run.ClosedJournal;
import io.akkord.cluster.console.run.Follower;
import io.akkord.cluster.console.run.RunningCluster;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.replay.GraphJournal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The server and the commands over real journals. The pages are tried in a browser, by {@code .ci/console}. */
@Timeout(240)
class ConsoleTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    @TempDir
    static Path closed;

    private static ClosedJournal journal;
    private static ConsoleServer server;
    private static final List<String> valuesInProgram = new ArrayList<>();

    static int parse(String text) {
        return Integer.parseInt(text);
    }

    record Login(String user, String password, String url, Thread.State state) {}

    static String repeat(Login login, int times) {
        return login.user().repeat(times);
    }

    private static AkkordNode node(Path directory, String roles) {
        return AkkordNode.start(ConfigFactory.parseMap(Map.of(
                        "akkord.profile", List.of(roles.split(",")),
                        "akkord.directory", directory.toString(),
                        "akkord.port", 0,
                        "akkord.allow", List.of("*"),
                        "akkord.coordinator.window", 4))
                .withFallback(ConfigFactory.load()));
    }

    @BeforeAll
    static void runAGraphThatFailsInPart() throws Exception {
        try (AkkordNode node = node(closed, "coordinator,worker")) {
            GraphHandle<List<Integer>> rows = node.akkord()
                    .submit(
                            "rows",
                            Task.gather(IntStream.range(0, 60)
                                    .mapToObj(row -> Task.call(ConsoleTest::parse, row == 40 ? "forty" : "" + row)
                                            .withKey("row-" + row))
                                    .toList()));
            assertThatThrownBy(rows::await).isInstanceOf(TaskFailedException.class);
            awaitEnd(rows);
            Login login = new Login("ada", "hunter2", "postgresql://ada:hunter2@db/shop", Thread.State.NEW);
            awaitEnd(node.akkord()
                    .submit(
                            "long",
                            Task.call(ConsoleTest::repeat, login, 100_000).map(String::strip)));
            awaitEnd(node.akkord().submit("sound", Task.call(ConsoleTest::parse, "1")));
            for (ConsoleServer own :
                    List.of(ConsoleServer.of(node.akkord()), ConsoleServer.withFullAccess(node.akkord()))) {
                try (own) {
                    awaitRead(own, "rows");
                    valuesInProgram.add(get(own, "values?graph=rows&task=7").body());
                }
            }
        }
        journal = new ClosedJournal(
                GraphJournal.open(closed.resolve("journal")),
                MeasurementFiles.beside(closed.resolve("journal")),
                () -> StoreLocation.of(closed.resolve("checkpoints")));
        server = new ConsoleServer(new Site(journal, Optional.empty(), Long.MAX_VALUE, true), 0);
    }

    private static void awaitEnd(GraphHandle<?> graph) {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        graph.onProgress(status -> {
            if (status.state().isFinal()) {
                end.complete(true);
            }
        });
        end.join();
    }

    @AfterAll
    static void stop() {
        server.close();
        journal.close();
    }

    private static HttpResponse<String> get(URI address) throws Exception {
        return HTTP.send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpResponse<String> get(String question) throws Exception {
        return get(server, question);
    }

    private static HttpResponse<String> get(ConsoleServer from, String question) throws Exception {
        return get(
                from.address().resolve("/api/" + question + "&" + from.address().getQuery()));
    }

    /** As a page does. */
    private static void awaitRead(ConsoleServer from, String graph) throws Exception {
        for (HttpResponse<String> run = get(from, "run?graph=" + graph);
                !run.body().contains("\"behind\":false");
                run = get(from, "run?graph=" + graph)) {
            assertThat(run.statusCode()).as(run.body()).isIn(200, 503);
        }
    }

    private static ObjectNode answer(String question) throws Exception {
        awaitRead(server, "rows");
        return (ObjectNode) JSON.readTree(get(question).body());
    }

    private static List<String> run(Function<CommandContext, Object> command, String... words) {
        TestTerminal terminal = new TestTerminal();
        assertThat(terminal.run(own -> command.apply(new CommandContext(own, ClusterClient::connect)), words))
                .as(terminal.messages())
                .isZero();
        return terminal.data();
    }

    private static ObjectNode printed(String command) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), System.err, false, false);
        String[] words = Stream.concat(Stream.of(command.split(" ")), Stream.of("--json", "--directory=" + closed))
                .toArray(String[]::new);
        Main.run(new CommandContext(terminal, ClusterClient::connect), words);
        return (ObjectNode) JSON.readTree(out.toByteArray());
    }

    @Test
    void theSliderAtRandomEventsShowsWhatAReplayUpToThemGives() throws Exception {
        long last = answer("run?graph=rows").get("last").asLong();
        assertThat(last).isGreaterThan(20);
        for (long at : new SplittableRandom(1).longs(20, 1, last + 1).toArray()) {
            assertThat(answer("moment?graph=rows&at=" + at).remove(List.of("groups", "flows", "condition")))
                    .isEqualTo(printed("journal replay rows --at " + at).remove(List.of("replayEqual", "snapshotsAt")));
        }
    }

    @Test
    void analysesAreThoseOfTheCommands() throws Exception {
        assertThat(answer("profile?graph=rows").remove(List.of("twiceAsFast"))).isEqualTo(printed("explain rows"));
        assertThat(answer("failures?graph=rows").remove(List.of("causeCount"))).isEqualTo(printed("failures rows"));
        ObjectNode task = answer("task?graph=rows&task=row-40");
        assertThat(task.remove("failure").get("type").asText()).isEqualTo("java.lang.NumberFormatException");
        assertThat(task).isEqualTo(printed("explain rows row-40"));
    }

    @Test
    void aForecastIsThatOfTheCommandAndOfAFailedGraphThereIsNone() throws Exception {
        assertThat(answer("forecast?graph=rows").get("refused").asText()).contains("Only a completed run");
        awaitRead(server, "sound");
        assertThat(JSON.readTree(get("forecast?graph=sound&workers=4").body()))
                .isEqualTo(printed("simulate from-journal sound --workers 4"));
    }

    @Test
    void valuesAreShownBoundedAndWithoutSecrets() throws Exception {
        awaitRead(server, "long");
        List<String> texts = JSON.readTree(get("values?graph=long").body()).findValuesAsText("text");

        assertThat(texts.get(0)).startsWith("\"adaada").endsWith("(shortened)").hasSizeLessThan(4_100);
        assertThat(texts)
                .endsWith(
                        "Login {password: ***, state: NEW, url: \"postgresql://***@db/shop\", user: \"ada\"}",
                        "100000");
    }

    @Test
    void eventsNameTheirTasksAndKeepLongNumbersAsText() throws Exception {
        awaitRead(server, "long");
        JsonNode page = JSON.readTree(get("events?graph=long").body());

        assertThat(page.findValuesAsText("key")).containsOnly("ConsoleTest.repeat..String.strip#0");
        assertThat(page.findValuesAsText("fields"))
                .anyMatch(text ->
                        text.contains("digest=" + page.findValue("digest").asLong()));
        assertThat(get("task?graph=long&task=ConsoleTest.repeat..String.strip%230")
                        .body())
                .contains("ConsoleTest.repeat + String.strip");
    }

    @Test
    void aClosedJournalRefusesActionsEvenWithFullAccess() throws Exception {
        HttpRequest retry = HttpRequest.newBuilder(
                        server.address().resolve("/api/act?" + server.address().getQuery()))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"action\":\"retry\",\"graphs\":[\"rows\"],\"dryRun\":false,\"fields\":{}}"))
                .build();

        assertThat(HTTP.send(retry, HttpResponse.BodyHandlers.ofString()).body())
                .contains("cannot be changed");
    }

    @Test
    void aGraphThatIsTooLargeForTheHeapIsRefused() {
        assertThatThrownBy(new Follower(journal, new GraphId("rows"), 10_000)::readOn)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("-Xmx");
    }

    @Test
    void withoutTheKeyNothingIsToldAndOtherMistakesAreNamed() throws Exception {
        assertThat(get(server.address().resolve("/api/graphs?key=guess")).statusCode())
                .isEqualTo(403);
        assertThat(get(server.address().resolve("/")).body())
                .doesNotContain(server.address().getQuery().substring(4));
        assertThat(get("moment?graph=~").statusCode()).isEqualTo(400);
        awaitRead(server, "rows");
        assertThat(get("task?graph=rows&task=row-400").body()).contains("Maybe you mean");
    }

    @Test
    void aTraceHasEachRecordedRunAndTheFailure(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("trace.json");

        run(TraceCommand::new, "rows", "--directory=" + closed, "--out=" + file);

        JsonNode events = JSON.readTree(file.toFile()).get("traceEvents");
        assertThat(events.findValuesAsText("key"))
                .hasSize(59)
                .doesNotHaveDuplicates()
                .contains("row-59");
        assertThat(events.findValues("dur").stream().mapToLong(JsonNode::asLong).sum())
                .isEqualTo(printed("explain rows").get("runMicros").asLong());
        assertThat(events.findValuesAsText("name")).contains("task row-40 failed", "ConsoleTest.parse");
    }

    @Test
    void aRunningGraphIsFollowedAlsoOverItsDeletionAndTopShowsIt(@TempDir Path directory) {
        try (AkkordNode node = node(directory, "coordinator,worker");
                ClusterClient client = ClusterClient.connect(ConfigFactory.load(), List.of(node.address()))) {
            Session session = client.session();
            Follower follower = new Follower(RunningCluster.of(session), new GraphId("live"), Long.MAX_VALUE);
            GraphHandle<Integer> graph =
                    session.submit("live", Task.awaiting("go", String.class).map(ConsoleTest::parse));
            assertThat(recorded(follower)).isZero();
            assertThat(String.join("\n", run(TopCommand::new, "--cluster=" + node.address())))
                    .contains("open graphs 1", node.address().toString())
                    .containsPattern("live +(WAITING|RUNNING)");

            session.signal("live", "go", "7");
            awaitEnd(graph);
            assertThat(recorded(follower)).isEqualTo(2);

            session.delete(graph.id());
            assertThatThrownBy(() -> recorded(follower)).isInstanceOf(GraphNotFoundException.class);
            session.compute("live", Task.call(ConsoleTest::parse, "8"));
            assertThat(recorded(follower)).isOne();
        }
    }

    private static int recorded(Follower follower) {
        follower.readOn();
        return follower.look(
                run -> run.history().after(run.history().lastEvent()).status().recorded());
    }

    @Test
    void theConsoleOfAProgramShowsValuesOnlyWithFullAccess() {
        assertThat(valuesInProgram.get(0)).contains("the key does not grant access to values");
        assertThat(valuesInProgram.get(1)).contains("argument 1 of row-7");
    }
}
