package io.akkord.samples.privacy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.Redaction;
import io.akkord.bag.Bags;
import io.akkord.image.Images;
import io.akkord.storage.Storage;
import io.akkord.table.Tables;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each secret contains "Zebra". */
@Timeout(120)
public class SecretsTest {

    private static final String URLS_FILE = "AKKORD_SIGNED_URLS_FILE";

    public static final class RequestFailed extends Exception {
        final URI address;
        final Map<String, List<String>> headers;

        RequestFailed(URI address, Map<String, List<String>> headers) {
            super("401 for " + address + " with " + headers, new IOException("sent Authorization: Bearer Zebra"));
            this.address = address;
            this.headers = headers;
        }
    }

    @TempDir
    Path directory;

    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", SecretsTest::answer);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        System.clearProperty(URLS_FILE);
    }

    /** The number in a text file is the length of its signature, so signatures name different files. */
    private static void answer(HttpExchange request) throws IOException {
        try (request) {
            String query = String.valueOf(request.getRequestURI().getQuery());
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            if (request.getRequestURI().getPath().endsWith(".png")) {
                ImageIO.write(new BufferedImage(2, 2, BufferedImage.TYPE_INT_RGB), "png", body);
            } else {
                body.writeBytes(("n\n" + (query.length() - "sv=1&sig=".length()) + "\n").getBytes(UTF_8));
            }
            int status = request.getRequestURI().getPath().contains("busy") ? 503 : query.contains("Zebra") ? 200 : 403;
            request.getResponseHeaders().add("ETag", "\"1\"");
            request.sendResponseHeaders(status, body.size());
            body.writeTo(request.getResponseBody());
        }
    }

    private String signed(String file, String signature) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/" + file + "?sv=1&sig=" + signature;
    }

    private Session open() {
        return Akkord.local(LocalOptions.DEFAULT.withDirectory(directory.resolve("data")));
    }

    private String stored() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory.resolve("data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.append(Files.readString(file, ISO_8859_1));
            }
        }
        return all.toString();
    }

    private String report(String graph) throws IOException {
        Path file = directory.resolve("report.html");
        Commands.run("report", graph, "--directory", directory.resolve("data").toString(), "--out", file.toString());
        String packed = Files.readString(file).split("type=\"text/plain\">")[1].split("<")[0];
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    public static String request() throws RequestFailed {
        throw new RequestFailed(
                URI.create("https://shop.invalid/a?X-Amz-Signature=Zebra"),
                Map.of("Authorization", List.of("Basic Zebra")));
    }

    @Test
    void anExceptionKeepsItsTypeAndLosesItsCredentialsInEverySession() throws IOException {
        for (Session session : List.of(open(), Akkord.inline())) {
            try (session) {
                Throwable failure = catchThrowable(() -> session.compute("request", Task.call(SecretsTest::request)));

                RequestFailed cause = (RequestFailed) failure.getCause();
                assertThat(List.of(failure, cause, cause.getCause(), cause.address, cause.headers)
                                .toString())
                        .contains("401 for https://shop.invalid/a", "Authorization")
                        .doesNotContain("Zebra");
            }
        }
        assertThat(List.of(stored(), report("request")))
                .allMatch(text -> text.contains("401 for") && !text.contains("Zebra"));
    }

    @Test
    void aKeyLosesItsCredentialsAndStillFindsItsTask() throws IOException {
        try (Session akkord = open()) {
            Task<Integer> first = Task.call(Math::negateExact, 1).withKey(signed("a", "Zebra1"));
            Task<Integer> second = Task.call(Math::negateExact, 2).withKey(signed("a", "Zebra2"));
            GraphHandle<?> graph = akkord.submit(Graph.of(List.of(first, second)), GraphOptions.DEFAULT.withId("keys"));

            assertThat(Results.await(graph.result(signed("a", "Zebra2")))).isEqualTo(-2);
        }
        assertThat(stored()).contains("sig=***").doesNotContain("Zebra");
    }

    @Test
    void collectionsReadFromSignedUrlsWithoutStoringThem() throws IOException {
        try (Session akkord = open()) {
            Tables tables = Tables.in(akkord);
            String both = "select n from '" + signed("a.csv", "Zebra") + "' union all select n from read_csv('"
                    + signed("a.csv", "Zebra12") + "')";

            assertThat(tables.sql(both).named("both").toList(Long.class)).containsExactly(5L, 7L);
            assertThat(tables.csv(signed("b.csv", "Zebra")).named("one").toList(Long.class))
                    .containsExactly(5L);
            assertThat(Bags.in(akkord).lines(signed("c.txt", "Zebra")).toList()).containsExactly("n", "5");
            assertThat(akkord.compute(
                            "image", Images.files(signed("d.png", "Zebra")).rasters()))
                    .hasSize(1);
            assertThatThrownBy(() -> tables.sql("from 's3://ada:Zebra@bucket/a.csv'")
                            .named("user")
                            .count())
                    .hasMessageContaining("no user or password");
            assertThatThrownBy(() -> tables.sql("from 'az://box/a.csv?sv=1&sig=Zebra'")
                            .named("sas")
                            .count())
                    .hasMessageContaining("environment of the workers");
        }
        assertThat(stored()).contains("a.csv", "c.txt", "d.png").doesNotContain("Zebra");
    }

    @Test
    void aSignedUrlThatIsDataStaysAsItIs() {
        List<String> urls = List.of(signed("a", "Zebra"), signed("./a", "Zebra"), "ftp://ada:Zebra@host/it's");
        try (Session akkord = Akkord.inline()) {
            String query = "select unnest(['%s', '%s', '%s'])"
                    .formatted(urls.stream().map(url -> url.replace("'", "''")).toArray());

            assertThat(Tables.in(akkord).sql(query).toList(String.class)).isEqualTo(urls);
        }
    }

    @Test
    void aProcessThatWasNotGivenASignedUrlNeedsItInAFile() throws IOException {
        String url = signed(UUID.randomUUID() + ".csv", "Zebra");
        String standIn = url.split("\\?")[0] + "?akkord-signed=" + Redaction.digest(url);
        assertThatThrownBy(() -> Storage.unguarded().stat(standIn))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageContaining(URLS_FILE);

        System.setProperty(
                URLS_FILE,
                Files.write(directory.resolve("urls"), List.of("", url)).toString());

        assertThat(Storage.unguarded().stat(standIn).size()).isEqualTo(4);
    }

    @Test
    void aTaskThatRetriesAWebServerShowsInTheStatusWithoutItsSignature() {
        try (Session akkord = open()) {
            GraphHandle<?> graph = akkord.submit("busy", Task.call(SecretsTest::size, signed("busy", "Zebra")));
            GraphStatus status = Results.await(graph.status());
            while (!status.message().orElse("").contains("HTTP 503")) {
                akkord.compute(Task.after(Duration.ofMillis(200)));
                status = Results.await(graph.status());
            }

            assertThat(status.state()).isEqualTo(GraphStatus.State.RUNNING);
            assertThat(status.message().orElseThrow()).doesNotContain("Zebra");
        }
    }

    public static long size(String url) throws IOException {
        return Storage.guarded().stat(url).size();
    }

    @Test
    void aReportHoldsNoBoundValue() throws IOException {
        Path people = Files.writeString(directory.resolve("people.csv"), "iban,n\nx,1\n");
        try (Session akkord = open()) {
            Tables tables = Tables.in(akkord);
            tables.sql("select count(*) from '" + people + "' where iban = upper({0}) or n = {1}", "Zebra", 918273645)
                    .named("lookup")
                    .rows();
            assertThatThrownBy(() -> tables.sql("select cast(iban || {0} as int) from '" + people + "'", "Zebra")
                            .named("failing")
                            .rows())
                    .hasMessageContaining("xZebra");
        }
        assertThat(report("lookup"))
                .contains("WHERE")
                .doesNotContainIgnoringCase("Zebra")
                .doesNotContain("918273645");
        assertThat(report("failing")).contains("Conversion Error").doesNotContain("Zebra");
    }
}
