package io.akkord.cluster.cli;

import static io.akkord.TestClassPath.withoutUnusedLibraries;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Session;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.FileTrees;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.spi.ToolProvider;
import jdk.jshell.JShell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real processes: a worker that was given no code, and programs that it has never seen. */
class SentCodeClusterTest {

    /** Its versions differ only in a class that holds no operation, which no fingerprint would tell. */
    private static final String PROGRAM = """
            import io.akkord.Akkord;
            import io.akkord.api.*;
            import java.nio.channels.FileChannel;
            import java.nio.file.*;

            public class Travelling {
                record Note(String text, long[] ballast) {}

                private static Note first() {
                    return new Note(Library.version(), new long[100_000]);
                }

                static Task<String> second(Note note, String gate) throws Exception {
                    try (FileChannel channel = FileChannel.open(Path.of(gate), StandardOpenOption.WRITE)) {
                        channel.lock();
                    }
                    boolean context = Thread.currentThread().getContextClassLoader() == Travelling.class.getClassLoader();
                    return Task.literal(note).map(same -> same.text() + " " + Library.version() + " " + context);
                }

                public static void main(String[] args) {
                    String gate = args[1];
                    try (Session session = Akkord.connect()) {
                        Task<Note> first = Task.call(Travelling::first).checkpointed().withKey("first");
                        GraphOptions named = GraphOptions.DEFAULT.withId(args[0]);
                        Results.await(session.submit(first.flatMap(note -> second(note, gate)), named).result("first"));
                    }
                }
            }

            class Library {
                static String version() {
                    return "VERSION";
                }
            }
            """;

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    @BeforeAll
    static void start() {
        cluster = ProcessCluster.start(ProcessCluster.Plan.of(directory.resolve("node"), 1)
                .withAllow()
                .withSlots(3)
                .withFlags(JvmFlags.QUICK));
    }

    @AfterAll
    static void end() {
        cluster.close();
        System.clearProperty("akkord.cluster");
        ConfigFactory.invalidateCaches();
    }

    @Test
    void twoVersionsRunSideBySideAndOutliveTheirJarsAndEveryProcess() throws Exception {
        try (FileChannel one = closedGate("one");
                FileChannel two = closedGate("two")) {
            Path old = jar("old");
            Path changed = jar("new");
            submit(old, "one");
            submit(changed, "two");
            assertThat(submitting(changed, "one").err()).contains("the code of Travelling.first");
            cluster.killAll();
            Files.delete(old);
            Files.delete(changed);
            FileTrees.delete(cluster.directory().resolve("code"));
        }
        cluster.startAgain();

        assertThat(result("one")).as("a name keeps its first code").isEqualTo("old old true");
        assertThat(result("two")).isEqualTo("new new true");
    }

    @Test
    void aProgramThatIsStartedFromItsSourceTravels() throws Exception {
        Path log = directory.resolve("source.log");
        Process program = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xlog:disable",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:MetaspaceSize=256m",
                        "-Dakkord.cluster=" + cluster.address(),
                        "-cp",
                        withoutUnusedLibraries(),
                        source("source").toString(),
                        "source",
                        Files.createFile(directory.resolve("open")).toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(program.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            program.destroyForcibly();
        }
        assertThat(program.exitValue()).as(Files.readString(log)).isZero();
        assertThat(result("source")).isEqualTo("source source true");
    }

    @Test
    void lambdasOfJshellTravelWithItsMethodsTypesAndVariablesAsTheyAreNow() {
        try (JShell shell = JShell.builder()
                .executionEngine("jdi:hostname(127.0.0.1),timeout(120000)")
                .remoteVMOptions(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:MetaspaceSize=256m",
                        "-cp",
                        directory.resolve("nothing").toString())
                .build()) {
            shell.addToClasspath(withoutUnusedLibraries());
            eval(
                    shell,
                    "import io.akkord.api.*;",
                    "var akkord = io.akkord.Akkord.connect(\"" + cluster.address() + "\");",
                    "int rate = 3;",
                    "String unit = \"m\";",
                    "int scale(int x) { return x * rate; }",
                    "record Length(int n) { public String toString() { return n + unit; } }",
                    "var task = Task.call((Integer x) -> new Length(scale(x)), 2);");

            assertThat(eval(shell, "akkord.compute(task)")).isEqualTo("6m");
            assertThat(eval(shell, "rate = 5", "akkord.compute(task)")).isEqualTo("10m");
            assertThat(eval(shell, "int scale(int x) { assert x > 0; return x + rate; }", "akkord.compute(task)"))
                    .isEqualTo("7m");
            assertThat(eval(shell, "Object any = new Length(1);", "akkord.compute(Task.call(Object::toString, any))"))
                    .isEqualTo("\"1m\"");
            assertThat(eval(shell, "akkord.compute(Task.call(() -> 1).flatMap(x -> Task.call(() -> x + \"+\" + any)))"))
                    .isEqualTo("\"1+1m\"");
            assertThat(eval(shell, "akkord.compute(Task.call(() -> rate++))"))
                    .contains("assigns to the shell's variable rate");
            assertThat(eval(shell, "akkord.compute(Task.call(() -> akkord.hashCode()))"))
                    .contains("variable akkord", "cannot be encoded");

            eval(
                    shell,
                    "@Step(\"shell-charge\") int charge(int x) { return x; }",
                    "int pay(int x) { return charge(x); }",
                    "var paying = Task.call(() -> pay(4));");
            assertThat(eval(shell, "akkord.compute(paying)")).contains("calls the step \"shell-charge\"");
            assertThat(eval(shell, "int pay(int x) { return x; }", "akkord.compute(paying)"))
                    .isEqualTo("4");

            assertThat(eval(shell, "var open = akkord.open();", "Results.await(open.submit(task).result())"))
                    .isEqualTo("7m");
            assertThat(eval(shell, "rate = 6", "open.submit(task.map(Length::n))"))
                    .contains("lacks the current value of rate");
            assertThat(eval(shell, "rate = 5", "Results.await(open.submit(task.map(Length::n)).result())"))
                    .isEqualTo("7");

            eval(
                    shell,
                    "var here = io.akkord.Akkord.local(java.nio.file.Path.of(\"" + directory.resolve("shell")
                            + "\"));");
            assertThat(eval(shell, "here.compute(task)")).isEqualTo("7m");
            eval(shell, "here.close()", "akkord.close()");
        }
    }

    /** The value of the last snippet, or the message of the first that throws. */
    private static String eval(JShell shell, String... snippets) {
        String value = "";
        for (String snippet : snippets) {
            var event = shell.eval(snippet).get(0);
            assertThat(event.status().isDefined()).as(snippet).isTrue();
            if (event.exception() != null) {
                return event.exception().getMessage();
            }
            value = event.value();
        }
        return value;
    }

    private static FileChannel closedGate(String graph) throws IOException {
        FileChannel gate = FileChannel.open(Files.createFile(directory.resolve(graph)), StandardOpenOption.WRITE);
        gate.lock();
        return gate;
    }

    private static void submit(Path jar, String graph) {
        CommandRun run = submitting(jar, graph);
        assertThat(run.code()).as(run.err()).isZero();
    }

    private static CommandRun submitting(Path jar, String graph) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        CommandRun run = CommandRun.of(
                ClusterClient::connect,
                "submit",
                jar.toString(),
                "--cluster=" + cluster.address(),
                "--main=Travelling",
                "--",
                graph,
                directory.resolve(graph).toString());
        Thread.currentThread().setContextClassLoader(before);
        return run;
    }

    private static Object result(String graph) throws Exception {
        try (Session session = cluster.connect()) {
            return session.attach(new GraphId(graph))
                    .result()
                    .toCompletableFuture()
                    .get(3, TimeUnit.MINUTES)
                    .values()
                    .iterator()
                    .next();
        }
    }

    private static Path source(String version) throws IOException {
        return Files.writeString(
                Files.createDirectories(directory.resolve(version)).resolve("Travelling.java"),
                PROGRAM.replace("VERSION", version));
    }

    private static Path jar(String version) throws IOException {
        Path source = source(version);
        Path jar = directory.resolve(version + ".jar");
        run("javac", "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());
        run("jar", "cf", jar.toString(), "-C", source.getParent().toString(), ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
