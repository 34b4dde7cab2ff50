package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who gets into a cluster on loopback that lets everything run. */
class StrangersTest {

    private static final String NOBODY = "65534";

    @TempDir
    Path directory;

    private AkkordNode node;

    @BeforeEach
    void startACluster() {
        node = AkkordNode.start(settings("ours", "akkord.roles = [coordinator, worker], akkord.allow = [\"*\"]"));
    }

    @AfterEach
    void end() {
        node.close();
    }

    private Config settings(String secret, String more) {
        return ConfigFactory.parseString("akkord { port = 0, directory = \"" + directory + "\", secret-file = \""
                        + directory.resolve(secret) + "\" }, " + more)
                .withFallback(ConfigFactory.load());
    }

    private int compute(String secret) {
        try (ClusterClient client = ClusterClient.connect(settings(secret, ""), List.of(node.address()))) {
            Session session = client.session();
            return session.compute(Task.call(Math::abs, -4));
        }
    }

    @Test
    void aClientWithTheSecretGetsInAndAnotherIsToldWhatToDo() {
        assertThat(compute("ours")).isEqualTo(4);
        assertThatThrownBy(() -> compute("theirs"))
                .isInstanceOf(ClusterUnavailableException.class)
                .hasMessageContaining("the cluster at " + node.address() + " rejects this program")
                .hasMessageContaining(directory.resolve("theirs").toString())
                .hasMessageContaining("--secret-file");
    }

    @Test
    void aWorkerWithoutTheSecretEndsAtOnceInsteadOfWaiting() {
        String worker = "akkord { roles = worker, join = \"" + node.address() + "\" }";
        assertThatThrownBy(() -> AkkordNode.start(settings("theirs", worker)))
                .isInstanceOf(ClusterUnavailableException.class)
                .hasMessageContaining("rejects this program");
    }

    @Test
    void whoJustSendsBytesToAkkaIsHungUpOn() throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.address().port())) {
            socket.getOutputStream().write("AKKA\u0001".concat("x".repeat(100)).getBytes(StandardCharsets.US_ASCII));
            assertThat(hangsUp(socket)).isTrue();
        }
        assertThat(compute("ours")).isEqualTo(4);
    }

    private static boolean hangsUp(Socket socket) {
        try {
            return socket.getInputStream().read() < 0;
        } catch (IOException e) {
            return true; // reset, because it had not read everything
        }
    }

    @Test
    void anotherAccountOfTheMachineGetsInOnlyWithAFileOfTheOwners() throws Exception {
        Assumptions.assumeTrue(
                "root".equals(System.getProperty("user.name")) && Files.isExecutable(Path.of("/usr/bin/setpriv")),
                "only root can start a program as another account, which setpriv does");
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        String classes = readableClassPath();
        Path theirs = own(Files.createDirectory(directory.resolve("nobody"))).resolve("secret");

        assertThat(list(classes, theirs))
                .startsWith("6 ")
                .contains("rejects this program")
                .contains("--secret-file");
        Files.copy(directory.resolve("ours"), theirs, StandardCopyOption.REPLACE_EXISTING);
        own(theirs);
        assertThat(list(classes, theirs)).startsWith("0 ").contains("The cluster knows no graphs");
    }

    /** Exit code and output of {@code akkord list} as nobody. */
    private String list(String classes, Path secret) throws Exception {
        Process process = new ProcessBuilder(
                        "setpriv",
                        "--reuid=" + NOBODY,
                        "--clear-groups",
                        "--inh-caps=-all",
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:disable",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classes,
                        "io.akkord.cluster.cli.Main",
                        "list",
                        "--cluster",
                        node.address().toString(),
                        "--secret-file",
                        secret.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() + " " + said;
    }

    private static Path own(Path file) throws IOException {
        Files.setAttribute(file, "unix:uid", Integer.parseInt(NOBODY));
        return file;
    }

    /** Others may not be able to read the home of root, where Maven keeps jars. */
    private String readableClassPath() throws IOException {
        Path copies = Files.createDirectory(directory.resolve("classes"));
        List<String> all = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path from = Path.of(entry);
            Path to = copies.resolve(all.size() + "-" + from.getFileName());
            if (Files.exists(from)) {
                copy(from, to);
                all.add(to.toString());
            }
        }
        return String.join(File.pathSeparator, all);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
        }
    }
}
