package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.TestInstance.Lifecycle.PER_CLASS;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.Statuses;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.tls.CertificateFiles;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.execution.handshake.TlsHandshake;
import io.akkord.execution.transfer.TransferServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** What people get wrong when they set a cluster up is named, with what to do, by the doctor and by the node itself. */
@TestInstance(PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class MisconfigurationsTest {

    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    /** Too long for DNS, so that no server is asked. */
    private static final String UNKNOWN_NAME = "x".repeat(70) + ".invalid";

    /**
     * @param check the first that fails
     * @param endsNode whether a node ends with the same words; otherwise it waits, or runs
     */
    record Mistake(String name, String check, int code, boolean endsNode, List<String> options, List<String> words) {

        Mistake says(String cause, String remedy) {
            return new Mistake(name, check, code, endsNode, options, List.of(cause, remedy));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /** What nodes in this JVM tell their users. */
    private static final class Notices extends AppenderBase<ILoggingEvent> implements AutoCloseable {

        private final Logger logger = (Logger) LoggerFactory.getLogger("akkord");
        private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

        Notices() {
            start();
            logger.addAppender(this);
        }

        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }

        String await(String words) throws InterruptedException {
            String line = lines.take();
            return line.contains(words) ? line : await(words);
        }

        @Override
        public void close() {
            logger.detachAppender(this);
        }
    }

    private Path directory;
    private AkkordNode plain;
    private AkkordNode secure;
    private ServerSocket mute;

    /** Keeps a port from others, and does not listen. */
    private final Socket vacant = new Socket();

    @BeforeAll
    void startCoordinators(@TempDir Path temporary) throws IOException {
        directory = temporary;
        mute = new ServerSocket(0, 50, HERE);
        vacant.bind(new InetSocketAddress(HERE, 0));
        CertificateFiles.make(directory.resolve("certs"), List.of(), Optional.empty());
        CertificateFiles.make(directory.resolve("other-certs"), List.of(), Optional.empty());
        Files.writeString(directory.resolve("open.conf"), "akkord {\n  worker { slots = 2\n}\n");
        plain = AkkordNode.start(settings("plain", "port = 0"), "coordinator");
        secure = AkkordNode.start(
                settings("secure", "port = 0, profile = secure, tls.directory = \"" + path("certs") + "\""),
                "coordinator");
    }

    @AfterAll
    void end() throws IOException {
        plain.close();
        secure.close();
        mute.close();
        vacant.close();
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private Config settings(String node, String more) {
        return ConfigFactory.parseString("akkord { allow = [\"*\"], directory = \"" + path(node) + "\", " + more + " }")
                .withFallback(ConfigFactory.load());
    }

    private static String join(Object coordinator) {
        return "join = \"" + coordinator + "\"";
    }

    private static String at(int port) {
        return "127.0.0.1:" + port;
    }

    private List<String> worker(Object coordinator, String... more) {
        List<String> all = new ArrayList<>(List.of("--role=worker", "--join=" + coordinator));
        all.addAll(List.of(more));
        if (all.stream().noneMatch(option -> option.startsWith("--directory"))) {
            all.add("--directory=" + path("plain"));
        }
        return all;
    }

    private List<String> coordinator(int port, String... more) {
        return Stream.concat(
                        Stream.of("--role=coordinator", "--port=" + port, "--directory=" + path("new")),
                        Stream.of(more))
                .toList();
    }

    private static Mistake ends(String name, String check, int code, List<String> options) {
        return new Mistake(name, check, code, true, options, List.of());
    }

    private static Mistake stays(String name, String check, int code, List<String> options) {
        return new Mistake(name, check, code, false, options, List.of());
    }

    Stream<Mistake> mistakes() {
        return Stream.of(ofJoins(), ofMachines(), ofSettings()).flatMap(List::stream);
    }

    private List<Mistake> ofJoins() {
        HostPort open = plain.address();
        HostPort closed = secure.address();
        String certs = "--certs=" + path("certs");
        int code = ExitCode.UNREACHABLE;
        return List.of(
                stays("a name that nobody knows", "name", code, worker(UNKNOWN_NAME + ":" + vacant.getLocalPort()))
                        .says("cannot resolve the name", "/etc/hosts"),
                stays("no coordinator", "port", code, worker(at(vacant.getLocalPort())))
                        .says("nothing listens at", "akkord node --role coordinator"),
                stays("another program's port", "secret", code, worker(at(mute.getLocalPort()), "--timeout=200ms"))
                        .says("does not respond for 200 ms", "another program"),
                ends("another secret", "secret", code, worker(open, "--secret-file=" + path("other-secret")))
                        .says("its secret differs from the secret in", "--secret-file"),
                stays("no certificates", "secret", code, worker(closed)).says("closed the connection", "--certs DIR"),
                stays("certificates on one side", "tls", code, worker(open, certs))
                        .says("during the TLS handshake", "both with --certs"),
                ends("another authority", "authority", code, worker(closed, "--certs=" + path("other-certs")))
                        .says("issued by another authority", "akkord certs --ca"),
                ends("another cluster", "cluster-name", code, worker(open, "--set=akkord.name=test"))
                        .says("is called akkord", "--set akkord.name=akkord"),
                ends("another name of the coordinator", "join-address", code, worker("localhost:" + open.port()))
                        .says("calls itself " + open, "Write " + open),
                ends("another protocol", "version", ExitCode.VERSION_MISMATCH, worker(open, "--set=akkord-protocol=99"))
                        .says("(protocol 99)", "the release that the cluster runs"),
                stays(
                                "checkpoints of its own",
                                "shared-checkpoints",
                                ExitCode.USAGE,
                                worker(open, "--directory=" + path("own")))
                        .says("is not the checkpoint store of the coordinator", "the same akkord.storage.checkpoints"));
    }

    private List<Mistake> ofMachines() {
        String certs = "--certs=" + path("certs");
        int taken = mute.getLocalPort();
        int code = ExitCode.NO_RESOURCES;
        return List.of(
                ends("an address that is not ours", "listen", code, coordinator(0, certs, "--host=192.0.2.1"))
                        .says("not an address of this machine", "127.0.0.1"),
                ends(
                                "a certificate for others",
                                "certificate",
                                ExitCode.USAGE,
                                coordinator(0, certs, "--set=akka.remote.artery.canonical.hostname=127.0.0.2"))
                        .says("not for 127.0.0.2", "akkord certs --renew"),
                ends(
                                "a port that is taken",
                                "listen",
                                code,
                                coordinator(plain.address().port()))
                        .says("cannot listen on " + plain.address(), "--port"),
                ends(
                                "a range that is full",
                                "listen",
                                code,
                                coordinator(0, "--set=akkord.port-range=" + taken + "-" + taken))
                        .says("no port from " + taken, "widen akkord.port-range"),
                ends(
                                "another's journal",
                                "journal",
                                code,
                                coordinator(0, "--set=akkord.storage.journal=\"" + path("plain/journal") + "\""))
                        .says("is open in this process", "a directory of its own"),
                ends(
                                "a file for checkpoints",
                                "checkpoints",
                                code,
                                coordinator(0, "--set=akkord.storage.checkpoints=\"" + path("open.conf") + "\""))
                        .says("of akkord.storage.checkpoints cannot be", "set akkord.storage.checkpoints to another"),
                stays(
                                "more results than heap",
                                "memory",
                                code,
                                List.of(
                                        "--profile=local",
                                        "--directory=" + path("new"),
                                        "--set=akkord.worker.memory-limit=1TiB"))
                        .says("the heap has", "-Xmx"));
    }

    private List<Mistake> ofSettings() {
        return List.of(
                setting("a unit of size", "--set=akkord.journal.min-free-space=256 Mb")
                        .says("Mb is not a unit", "MiB"),
                setting("no unit", "--set=akkord.coordinator.lease=3").says("means milliseconds", "add ms, s"),
                setting("a unit of time", "--set=akkord.worker.orphan-timeout=3 minuts")
                        .says("minuts is not a unit", "minutes"),
                setting("an open brace", "--conf=" + path("open.conf"))
                        .says("open.conf ends while a { is open", "add the }"));
    }

    private Mistake setting(String name, String option) {
        return ends(name, "settings", ExitCode.USAGE, coordinator(0, option));
    }

    private static CommandRun run(String command, List<String> options) {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(options);
        if (command.equals("doctor")) {
            all.add("--json");
            if (options.stream().noneMatch(option -> option.startsWith("--timeout"))) {
                all.add("--timeout=2m");
            }
        }
        return CommandRun.of(all.toArray(String[]::new));
    }

    private static List<String> checks(CommandRun doctor, String verdict) throws IOException {
        List<JsonNode> lines = new ObjectMapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(doctor.out())
                .readAll();
        return lines.stream()
                .filter(line -> line.get("verdict").asText().equals(verdict))
                .map(line -> line.get("check").asText())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsNamedWithWhatToDo(Mistake mistake) throws IOException {
        CommandRun doctor = run("doctor", mistake.options());
        assertThat(checks(doctor, "failed")).as(doctor.out()).startsWith(mistake.check());
        assertThat(doctor.err()).contains(mistake.words());
        assertThat(doctor.code()).isEqualTo(mistake.code());
        if (mistake.endsNode()) {
            CommandRun node = run("node", mistake.options());
            assertThat(node.err()).contains(mistake.words());
            assertThat(node.code()).isEqualTo(mistake.code());
        }
    }

    /** Certificates are always for 127.0.0.1, and other systems have no second address of loopback. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void soIsAnAddressThatTheCoordinatorsCertificateLacks() throws IOException {
        TlsMaterial files = TlsMaterial.load(
                directory.resolve("certs/ca.pem"),
                directory.resolve("certs/node.pem"),
                directory.resolve("certs/node-key.pem"));
        try (TransferServer elsewhere = TransferServer.start(
                new InetSocketAddress("127.0.0.2", 0),
                new TlsHandshake(files::context),
                (graph, task) -> Optional.empty(),
                4)) {
            List<String> options = worker("127.0.0.2:" + elsewhere.port(), "--certs=" + path("certs"));
            aMistakeIsNamedWithWhatToDo(ends("another address", "certificate-names", ExitCode.UNREACHABLE, options)
                    .says("is not for 127.0.0.2", "akkord certs --renew"));
        }
    }

    @Test
    void aWorkerThatIsSetUpWellPassesEveryCheckOfItsWayIn() throws IOException {
        CommandRun doctor =
                run("doctor", worker(secure.address(), "--certs=" + path("certs"), "--directory=" + path("secure")));
        assertThat(checks(doctor, "ok"))
                .as(doctor.out())
                .contains("certificate", "authority", "cluster-name", "version", "way-back", "transfer-port", "clock")
                .contains("shared-checkpoints");
        assertThat(doctor.code()).isZero();
    }

    @Test
    void theDoctorLeavesNothingBehind(@TempDir Path empty) {
        CommandRun doctor =
                run("doctor", List.of("--role=coordinator,worker", "--port=0", "--directory=" + empty.resolve("node")));
        assertThat(doctor.code()).as(doctor.out()).isZero();
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void aClientOfAnotherClusterIsToldAtOnce() {
        assertThatThrownBy(() -> ClusterClient.connect(settings("client", "name = test"), List.of(plain.address())))
                .isInstanceOf(ClusterUnavailableException.class)
                .hasMessageContaining("--set akkord.name=akkord");
    }

    @Test
    void aWorkerSaysWhyItWaitsAndJoinsWhenThatIsMended() throws Exception {
        int port = FreePorts.choose(1).get(0);
        try (Notices notices = new Notices()) {
            CompletableFuture<AkkordNode> worker = CompletableFuture.supplyAsync(
                    () -> AkkordNode.start(settings("late", join(at(port))), "worker"),
                    body -> new Thread(body).start());
            assertThat(notices.await("nothing listens at " + at(port))).startsWith("waiting to join");
            try (AkkordNode coordinator = AkkordNode.start(settings("late", "port = " + port), "coordinator")) {
                worker.get().close();
                CommandRun beside =
                        run("doctor", List.of("--role=coordinator", "--port=" + port, "--directory=" + path("late")));
                assertThat(beside.out()).contains("this node runs at " + coordinator.address());
                assertThat(beside.code()).isZero();
            }
        }
    }

    @Test
    void aWorkerThatTheCoordinatorCannotReachSaysSo() throws Exception {
        Config hidden = ConfigFactory.parseString(
                        "akka.remote.artery { canonical.port = " + vacant.getLocalPort() + ", bind.port = 0 }")
                .withFallback(settings("plain", join(plain.address())));
        Thread worker = new Thread(() -> assertThatThrownBy(() -> AkkordNode.start(hidden, "worker")));
        try (Notices notices = new Notices()) {
            worker.start();
            assertThat(notices.await("has not reached " + at(vacant.getLocalPort())))
                    .contains("firewall");
        } finally {
            worker.interrupt();
            worker.join();
        }
    }

    public static byte[] zeros(int length) {
        return new byte[length];
    }

    @Test
    void aWorkerWithAnotherStoreLosesNoResultAndStoresAgainWhenItHasTheRightOne() throws Exception {
        Path own = directory.resolve("apart/checkpoints");
        String range = "port-range = 20000-31999, ";
        try (Notices notices = new Notices();
                AkkordNode worker = AkkordNode.start(settings("apart", range + join(plain.address())), "worker")) {
            assertThat(worker.address().port()).isBetween(20_000, 31_999);
            assertThat(notices.await(own + " is not the checkpoint store")).contains("akkord.storage.checkpoints");
            Session session = plain.akkord();

            assertThat(session.compute(Task.call(MisconfigurationsTest::zeros, 3)))
                    .hasSize(3);
            GraphHandle<byte[]> large = session.submit(Task.call(MisconfigurationsTest::zeros, 100_000));
            assertThat(Statuses.awaitMessage(large, "waits for the checkpoint store"))
                    .contains("is not the checkpoint store");

            Files.delete(own);
            Files.createSymbolicLink(own, directory.resolve("plain/checkpoints"));
            assertThat(large.await()).hasSize(100_000);
        }
    }
}
