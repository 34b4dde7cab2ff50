package io.akkord.cluster.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskOptions;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.core.admin.WorkerActivity;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator with certificates has graphs wait, gets a worker in a process of its own, and loses it. */
class WatchedClusterTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    static Path directory;

    private static Path certificates;
    private static AkkordNode coordinator;
    private static Port port;
    private static String withoutWorker;
    private static String ofCoordinator;
    private static String ofWorker;
    private static String workerAddress;
    private static int lastTry;
    private static WorkerActivity printed;
    private static final List<JsonNode> workerLog = new ArrayList<>();

    @BeforeAll
    static void watch() throws IOException {
        certificates = directory.resolve("certs");
        CertificateFiles.make(certificates, List.of(), Optional.empty(), Duration.ofDays(40));
        coordinator = AkkordNode.start(
                ConfigFactory.parseMap(Map.of(
                                "akkord.port",
                                0,
                                "akkord.http.port",
                                0,
                                "akkord.allow",
                                Work.class.getName(),
                                "akkord.worker.slots",
                                2,
                                "akkord.access",
                                Map.of(
                                        "unnamed",
                                        "operator",
                                        "users",
                                        Map.of("ada", Map.of("right", "submitter", "slots", 4))),
                                "akkord.directory",
                                directory.toString(),
                                "akkord.tls.enabled",
                                true))
                        .withFallback(ConfigFactory.load()),
                "coordinator");
        port = Port.withCertificate(coordinator.http().orElseThrow(), certificates);

        TaskOptions ofAMinute = TaskOptions.DEFAULT.withExpectedRun(Duration.ofMinutes(1));
        GraphHandle<List<Integer>> squares = coordinator
                .akkord()
                .submit(Task.gather(IntStream.range(0, 6)
                        .mapToObj(number -> Task.call(Work::square, number).withOptions(ofAMinute))
                        .toList()));
        withoutWorker = settled("akkord_tasks{state=\"ready\"} 6.0", "akkord_open_graphs 1.0");

        try (NodeProcess worker = startWorker()) {
            squares.await();
            Task<Integer> complaining = Task.call(Work::complain).withRetry(RetryPolicy.tries(2));
            lastTry = assertThrows(
                            TaskFailedException.class,
                            () -> coordinator.akkord().compute("noisy", complaining))
                    .attempt();
            printed = coordinator.access().admin().tasks().log(GraphId.of("noisy"));
            coordinator.akkord().submit(Task.call(Work::hold));

            workerAddress = worker.address().toString();
            for (String line : Files.readAllLines(worker.log())) {
                if (line.startsWith("{")) {
                    workerLog.add(JSON.readTree(line));
                }
            }
            URI url = URI.create(JSON.valueToTree(workerLog).findValue("http").asText());
            Port workerPort = Port.withCertificate(url, certificates);
            workerPort.until("/health/ready", "\"ready\":true");
            ofWorker = workerPort.metricsWith("akkord_worker_busy_slots 1.0");
        }
        ofCoordinator = settled(
                "akkord_workers 0.0", "akkord_tasks{state=\"dispatched\"} 0.0", "akkord_tasks{state=\"ready\"} 1.0");
    }

    /** A scrape reads one meter after the other, so that the first with these lines may have others from before. */
    private static String settled(String... lines) {
        port.metricsWith(lines);
        return port.metricsWith(lines);
    }

    private static NodeProcess startWorker() {
        List<String> arguments = List.of(
                "--role=worker",
                "--http=0",
                "--json-logs",
                "--slots=2",
                "--join=" + coordinator.address(),
                "--certs=" + certificates,
                "--directory=" + directory,
                "--allow=" + Work.class.getName());
        return NodeProcess.start("worker", directory.resolve("worker.log"), JvmFlags.QUICK, arguments)
                .awaitReady();
    }

    @AfterAll
    static void close() {
        coordinator.close();
    }

    private static double value(String metrics, String series) {
        return metrics.lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow(() -> new AssertionError(series + " is not in\n" + metrics));
    }

    @Test
    void workThatWaitsAsksForWorkers() {
        assertThat(withoutWorker).contains("akkord_graphs{state=\"waits_for_workers\"} 1.0");
        assertThat(value(withoutWorker, "akkord_tasks{state=\"waiting\"}")).isEqualTo(1);
        assertThat(value(withoutWorker, "akkord_expected_work_seconds")).isCloseTo(360, within(1.0));
        assertThat(value(withoutWorker, "akkord_desired_workers")).isEqualTo(3);
    }

    @Test
    void whatWasDoneAndLostIsCounted() {
        assertThat(value(ofCoordinator, "akkord_task_run_seconds_count{operation=\"Work.square\"}"))
                .isGreaterThanOrEqualTo(6);
        assertThat(value(ofCoordinator, "akkord_task_queue_seconds_count{operation=\"gather\"}"))
                .isPositive();
        assertThat(value(ofCoordinator, "akkord_attempts_total{outcome=\"completed\"}"))
                .isEqualTo(7);
        assertThat(value(ofCoordinator, "akkord_attempts_total{outcome=\"failed\"}"))
                .isEqualTo(1);
        assertThat(value(ofCoordinator, "akkord_attempts_total{outcome=\"lost\"}"))
                .isPositive();
        assertThat(value(ofCoordinator, "akkord_graphs_ended_total{state=\"completed\"}"))
                .isEqualTo(1);
        assertThat(value(ofCoordinator, "akkord_graphs_ended_total{state=\"failed\"}"))
                .isEqualTo(1);
        assertThat(value(ofWorker, "akkord_worker_failed_tries_total")).isEqualTo(2);
        assertThat(value(ofCoordinator, "akkord_workers_lost_total")).isPositive();
        assertThat(value(ofCoordinator, "akkord_journal_write_seconds_count")).isPositive();
        assertThat(value(ofCoordinator, "akkord_journal_failures_total")).isZero();
    }

    @Test
    void whatATaskLogsAndThrowsHasItsFields() {
        List<JsonNode> lines = workerLog.stream()
                .filter(line -> line.path("graph").asText().equals("noisy") && line.has("attempt"))
                .toList();

        assertThat(lines)
                .extracting(line -> line.get("attempt").intValue() + " "
                        + line.get("message").asText())
                .containsSubsequence(
                        lastTry - 1 + " " + Work.ODD_TEXT,
                        lastTry + " " + Work.ODD_TEXT,
                        lastTry + " the task threw an exception");
        assertThat(lines).allSatisfy(line -> {
            assertThat(line.get("task").numberValue()).isEqualTo(0);
            assertThat(line.get("node").asText()).isEqualTo(workerAddress);
            assertThat(line.get("level").asText()).isEqualTo("WARN");
        });
        assertThat(JSON.valueToTree(lines).findValue("error").asText())
                .contains("IllegalStateException: broken", "Work.complain");
    }

    @Test
    void aNodeKeepsWhatTheLoggerOfATaskWrites() {
        assertThat(printed.log())
                .filteredOn(line -> line.text().contains("\"level\":\"WARN\""))
                .extracting(WorkerActivity.LogLine::tryNumber)
                .contains(1, 2);
    }

    @Test
    void withoutACertificateOnlyHealthIsAnswered() throws Exception {
        Port probe = new Port(port.url(), trustingOnly());

        assertThat(probe.get("/health/live").status()).isEqualTo(200);
        probe.until("/health/ready", "\"ready\":true");
        assertThat(probe.get("/metrics")).extracting(Port.Answer::status).isEqualTo(403);
        assertThatThrownBy(() -> Port.plain(URI.create("http://" + port.url().getAuthority()))
                        .get("/metrics"))
                .isInstanceOf(UncheckedIOException.class);
    }

    private static SSLContext trustingOnly() throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream authority = Files.newInputStream(certificates.resolve("ca.pem"))) {
            trusted.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(authority));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    @Test
    void aRenewedCertificateIsShownAndCounted() throws Exception {
        String remaining = "akkord_certificate_remaining_seconds";
        assertThat(value(ofCoordinator, remaining) / 86_400).isCloseTo(40, within(1.0));

        CertificateFiles.renew(certificates, List.of(), certificates, Duration.ofDays(400));

        assertThat(value(port.get("/metrics").body(), remaining) / 86_400).isCloseTo(400, within(1.0));
        try (SSLSocket socket = (SSLSocket) trustingOnly()
                        .getSocketFactory()
                        .createSocket("127.0.0.1", port.url().getPort());
                InputStream renewed = Files.newInputStream(certificates.resolve("node.pem"))) {
            assertThat(socket.getSession().getPeerCertificates()[0])
                    .isEqualTo(CertificateFactory.getInstance("X.509").generateCertificate(renewed));
        }
    }

    @Test
    void rulesAndDashboardUseOnlyWhatNodesServe() throws IOException {
        String served = ofCoordinator + ofWorker;

        assertThat(ShippedQueries.unknownIn(
                        "sum by (colour) (akord_graphs + akkord_tasks{state=~\"ready|red\"})", served))
                .containsExactly("akord_graphs", "state=\"red\"", "colour");
        assertThat(ShippedQueries.all(false))
                .hasSizeGreaterThan(40)
                .allSatisfy(query -> assertThat(ShippedQueries.unknownIn(query, served))
                        .as(query)
                        .isEmpty());
    }

    /** This cluster has no stream. StreamCommandsTest compares the metrics of streams. */
    @Test
    void theManualNamesEachMetricAndNoOther() throws IOException {
        assertThat((ofCoordinator + ofWorker)
                        .lines()
                        .filter(line -> line.startsWith("# TYPE akkord_"))
                        .map(line -> line.split(" ")[2]))
                .hasSameElementsAs(ShippedQueries.ofManual().stream()
                        .filter(name -> !name.startsWith("akkord_stream_"))
                        .toList());
    }

    @Test
    void prometheusTakesRulesQueriesAndMetrics() throws Exception {
        boolean installed = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> new File(folder, "promtool").canExecute());
        if (!installed) {
            System.err.println("Left out: there is no promtool on the PATH, which checks alert rules and metrics.");
        }
        assumeTrue(installed, "there is no promtool on the PATH");

        String rules = "groups:\n- name: dashboard\n  rules:\n";
        List<String> queries = ShippedQueries.ofDashboard();
        for (int i = 0; i < queries.size(); i++) {
            rules += "  - {record: query" + i + ", expr: '" + queries.get(i) + "'}\n";
        }
        Path dashboard = Files.writeString(directory.resolve("dashboard.yml"), rules);
        promtool("", "check", "rules", ShippedQueries.ALERTS.toString(), dashboard.toString());
        Path tests = ShippedQueries.ALERTS.resolveSibling("alerts-test.yml");
        assertThat(ShippedQueries.alertNames(tests)).isEqualTo(ShippedQueries.alertNames(ShippedQueries.ALERTS));
        promtool("", "test", "rules", tests.toString());
        // Some of Micrometer's names for the JVM are not in its style.
        for (String served : List.of(ofCoordinator, ofWorker)) {
            promtool(served.replaceAll("(?m)^(# \\w+ )?(jvm|process|system)_.*\n", ""), "check", "metrics");
        }
    }

    private static void promtool(String input, String... check) throws Exception {
        Path output = directory.resolve("promtool.txt");
        Process process = new ProcessBuilder(
                        Stream.concat(Stream.of("promtool"), Stream.of(check)).toList())
                .redirectInput(
                        Files.writeString(directory.resolve("input.txt"), input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    }
}
