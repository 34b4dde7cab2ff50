package io.akkord.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.cluster.node.AkkordNode;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console on the HTTP port of a coordinator that has a worker itself, and is joined by another. */
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CoordinatorConsoleTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final int BYTES = 300_000;

    @TempDir
    static Path directory;

    private static AkkordNode coordinator;
    private static AkkordNode worker;

    static byte[] make() {
        return new byte[BYTES];
    }

    static int length(byte[] bytes) {
        return bytes.length;
    }

    private static AkkordNode node(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(Map.of(
                "akkord.directory",
                directory.toString(),
                "akkord.port",
                0,
                "akkord.http.port",
                0,
                "akkord.allow",
                List.of("*"),
                "akkord.coordinator.lease",
                "60s",
                "akkord.coordinator.adoption-grace",
                "60s"));
        all.putAll(own);
        return AkkordNode.start(ConfigFactory.parseMap(all).withFallback(ConfigFactory.load()));
    }

    @BeforeAll
    static void start() {
        coordinator = node(Map.of("akkord.profile", List.of("coordinator", "worker")));
        worker = node(Map.of(
                "akkord.profile", List.of("worker"),
                "akkord.join", List.of(coordinator.address().toString()),
                "akkord.worker.slots", 7));
    }

    @AfterAll
    static void stop() {
        worker.close();
        coordinator.close();
    }

    private static HttpRequest request(String question) {
        URI console = coordinator.console().orElseThrow();
        return HttpRequest.newBuilder(console.resolve("/api/" + question + "&" + console.getQuery()))
                .build();
    }

    private static JsonNode parse(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<JsonNode> pushed(String question) throws Exception {
        return HTTP.send(request(question), HttpResponse.BodyHandlers.ofLines())
                .body()
                .filter(line -> line.startsWith("data: "))
                .map(line -> parse(line.substring("data: ".length())));
    }

    /** The first answer that is so; it is asked whenever the nodes have measured something. */
    private static JsonNode answerOnce(String question, Predicate<JsonNode> wanted) throws Exception {
        try (Stream<JsonNode> news = pushed("cluster?")) {
            return news.map(any -> HTTP.sendAsync(request(question), HttpResponse.BodyHandlers.ofString())
                            .join())
                    .filter(response -> response.statusCode() == 200)
                    .map(response -> parse(response.body()))
                    .filter(wanted)
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void theKeyOnlyLooksAndNoTokenCountsWhileNoUserIsListed() throws Exception {
        for (HttpRequest asked : List.of(
                request("values?graph=a"),
                request("log?graph=a"),
                HttpRequest.newBuilder(request("act?").uri())
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString("{}"))
                        .build())) {
            assertThat(HTTP.send(asked, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("the key does not grant access to values");
        }
        HttpRequest signed = HttpRequest.newBuilder(request("visitor?").uri())
                .header("Authorization", "Bearer ada:" + "0".repeat(64))
                .build();
        assertThat(HTTP.send(signed, HttpResponse.BodyHandlers.ofString()).body())
                .contains("lists no users");
    }

    @Test
    void aWorkerServesNone() {
        assertThat(worker.http()).isPresent();
        assertThat(worker.console()).isEmpty();
    }

    @Test
    void aListenerIsToldWhenAGraphHasNewEvents() throws Exception {
        try (Stream<JsonNode> news = pushed("version?graph=later")) {
            Iterator<JsonNode> versions =
                    news.filter(each -> each.has("version")).iterator();
            assertThat(versions.next().get("version").asLong()).isZero();
            coordinator.akkord().submit("later", Task.awaiting("go", String.class));
            assertThat(versions.next().get("version").asLong()).isPositive();
        }
    }

    @Test
    void theListFollowsAGraphFromItsSubmissionToItsDeletion() throws Exception {
        Session session = coordinator.akkord();
        try (Stream<JsonNode> news = pushed("graphs?")) {
            Iterator<JsonNode> lists = news.filter(each -> each.has("graphs")).iterator();
            awaitState(lists, "");
            session.submit("listed", Task.awaiting("go", String.class));
            awaitState(lists, "WAITING|RUNNING");
            session.signal("listed", "go", "now");
            awaitState(lists, "COMPLETED");
            session.delete(new GraphId("listed"));
            awaitState(lists, "");
        }
    }

    private static void awaitState(Iterator<JsonNode> lists, String pattern) {
        String state;
        do {
            state = lists.next().findParents("graph").stream()
                    .filter(graph -> graph.get("graph").asText().equals("listed"))
                    .map(graph -> graph.get("state").asText())
                    .findFirst()
                    .orElse("");
        } while (!state.matches(pattern));
    }

    @Test
    void theClusterIsToldWithItsMembershipAndTheSettingsOfEachNode() throws Exception {
        try (Stream<JsonNode> news = pushed("cluster?")) {
            JsonNode cluster = news.filter(each -> each.findValuesAsText("key").contains("akkord.worker.slots"))
                    .filter(each -> each.path("views").size() == 2)
                    .findFirst()
                    .orElseThrow();
            assertThat(cluster.findValues("unreachable")).allMatch(JsonNode::isEmpty);
            assertThat(cluster.get("changes").findValuesAsText("what")).contains("is a member", "has a lease");
        }
    }

    @Test
    void aResultThatIsFetchedShowsAsBytesBetweenWorkersAndInTheTimeline() throws Exception {
        String from = coordinator.address().toString();
        String to = worker.address().toString();
        Task<Integer> length = Task.call(CoordinatorConsoleTest::make)
                .withOptions(TaskOptions.DEFAULT.withNode(from))
                .map(CoordinatorConsoleTest::length)
                .withOptions(TaskOptions.DEFAULT.withNode(to));
        coordinator.akkord().submit("moved", Task.combine(Integer::sum, length, Task.awaiting("go", Integer.class)));

        JsonNode load =
                answerOnce("load?graph=moved", each -> !each.get("traffic").isEmpty());

        assertThat(load.get("traffic")).singleElement().satisfies(pair -> {
            assertThat(List.of(pair.get("from").asText(), pair.get("to").asText()))
                    .containsExactly(from, to);
            assertThat(pair.get("bytes").asInt()).isBetween(BYTES, BYTES + 100);
        });
        assertThat(answerOnce(
                                "timeline?graph=moved",
                                each -> !each.get("transfers").isEmpty())
                        .findValuesAsText("way"))
                .containsExactly("FETCH");
    }
}
