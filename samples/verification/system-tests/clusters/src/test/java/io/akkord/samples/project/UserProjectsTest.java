package io.akkord.samples.project;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.akkord.TestSession;
import io.akkord.actors.RemoteSession;
import io.akkord.actors.link.CborMessageCodec;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.inline.InlineSession;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.samples.project.UserProject.Run;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Programs that have Akkord as a dependency: with nothing else, and beside what they had before. */
final class UserProjectsTest {

    private static final String LEARNED = "[Total[city=Bonn, price=3.5]]\nimage saved: true\naccuracy: 1.0\n";

    private static final Pattern HEAVY_PACKAGES = Pattern.compile(
            "^(com.fasterxml.jackson.(databind.(ser|deser)|datatype|module)"
                    + "|akka.(stream.impl|remote.artery|cluster.(ddata|sharding))|org.postgresql|com.zaxxer|com.google|picocli)\\.");

    @TempDir
    private Path directory;

    /** All that the node's tables may reach. */
    @TempDir
    private static Path files;

    private static NodeProcess node;

    @BeforeAll
    static void start(@TempDir Path home) {
        List<String> arguments =
                List.of("--role=coordinator,worker", "--port=0", "--directory=" + home, "--allow-files=" + files);
        node = NodeProcess.start("node", home.resolve("node.log"), JvmFlags.QUICK, arguments)
                .awaitReady();
    }

    @AfterAll
    static void end() {
        node.close();
    }

    @Test
    void aFirstProgramNeedsOneDependencyPrintsWhatItPrintsItselfAndLoadsOnlyWhatItUses() throws Exception {
        // Measurements begin after two seconds, which only a slow machine would reach.
        Run run = UserProject.resolve("plain", directory)
                .withJavaOptions("-Xlog:class+load:file=loaded.log:none", "-Dakkord.measurements.limit=0")
                .run();
        assertThat(run.out()).isEqualTo("Word[text=hello, length=5]\n");
        assertThat(run.err()).isEmpty();

        List<String> loaded = Files.readAllLines(directory.resolve("loaded.log")).stream()
                .filter(line -> line.contains(" source: file:") || line.matches("(io.akkord|akka|scala)\\..*"))
                .map(line -> line.split(" ")[0])
                .toList();
        // The whole run is counted, because much background work races with the first step.
        assertThat(loaded.size())
                .as("classes and lambdas outside the JDK that are loaded")
                .isBetween(1, 5300);
        assertThat(loaded).filteredOn(HEAVY_PACKAGES.asPredicate()).isEmpty();
    }

    @Test
    void theArtifactAkkordBringsNoSimulator() throws Exception {
        try (URLClassLoader classes = UserProject.resolve("plain", directory).loader()) {
            assertThat(classes.getResource("io/akkord/cluster/cli/Main.class")).isNotNull();
            assertThat(classes.getResource("io/akkord/simulation/Soak.class")).isNull();
        }
    }

    /** In every build, {@code SentCodeClusterTest} starts a program from its source. */
    @Test
    @Tag("release")
    void aProgramIsStartedFromItsSourceTooAndWithAnOptionThatIsNoSetting() throws Exception {
        Run run = UserProject.resolve("plain", directory).runFromSource("-Dakkord.log.format=json");
        assertThat(run.out()).as(run.err()).isEqualTo("Word[text=hello, length=5]\n");
    }

    @Test
    void aSmallClientRunsCodeThatNoWorkerHas() throws Exception {
        UserProject project = UserProject.resolve("client", directory);
        assertThat(project.libraries())
                .noneMatch(library ->
                        library.matches("(akka-cluster|akka-persistence|leveldb|postgresql|Hikari|picocli).*"));

        Run run = project.run(node.address().toString());

        assertThat(run.out())
                .as(run.err())
                .startsWith("500000\nWord[text=hello]\nas planned\nAkkord.local() starts a node");
        assertThat(run.err()).isEmpty();
    }

    @Test
    @Tag("release")
    void tablesNeedOneMoreDependency() throws Exception {
        Run run = UserProject.resolve("tables", directory).run();

        assertThat(run.out()).as(run.err()).isEqualTo("[Total[city=Bonn, price=3.5]]\n");
        assertThat(run.err())
                .containsOnlyOnce("guessed the format of")
                .contains("sales.csv", "to override, set header");
        assertThat(run.err().lines())
                .allMatch(line -> line.matches("WARNING: .*|.*guessed.*|  .*; to override, set .*|"));
    }

    @Test
    @Tag("release")
    void aMavenProjectRunsTablesImagesAndANetwork() throws Exception {
        Run run = UserProject.resolve("learning", directory)
                .withJavaOptions("-Xmx1g")
                .run();

        assertThat(run.out()).as(run.err()).isEqualTo(LEARNED);
        assertThat(run.err()).doesNotContain("does not load");
    }

    @Test
    @Tag("release")
    void aGradleProjectRunsTheSameWithTheSameNativeLibraries() throws Exception {
        Run run = UserProject.runWithGradle("learning", directory);

        assertThat(run.out()).as(run.err()).isEqualTo(LEARNED);
        assertThat(run.err()).doesNotContain("does not load");
        assertThat(UserProject.resolve("learning", directory).libraries())
                .filteredOn(jar -> jar.matches(".*-(linux|macosx|windows)-.*"))
                .isNotEmpty()
                .allMatch(jar -> Files.exists(
                        directory.resolve("build/install/program/lib").resolve(jar)));
    }

    @Test
    void aProgramWithoutLoggingGetsWarningsOnStandardError() throws Exception {
        UserProject project = UserProject.resolve("plain", directory);

        Run run = project.await(project.start("example.UnreadSignal"));

        assertThat(run.err())
                .startsWith("akkord: graph order: it has ended")
                .contains("aproved")
                .hasLineCount(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void ctrlCEndsAProgramWithOneLineAndNoStackTrace() throws Exception {
        UserProject project = UserProject.resolve("plain", directory);
        ProcessBuilder command = project.compile("example.Waiting").get();
        // A build in the background of a shell ignores the signal, and so would its children.
        command.command().addAll(0, List.of("env", "--default-signal=INT"));
        Process program = command.start();
        assertThat(program.inputReader().readLine()).isEqualTo("running");

        new ProcessBuilder("sh", "-c", "kill -INT " + program.pid()).start().waitFor();

        assertThat(project.await(program).err()).isEqualTo("akkord: stopping after Ctrl-C\n");
        assertThat(program.exitValue()).isEqualTo(130);
    }

    @Test
    void aClientWithoutDuckdbQueriesWithItsOwnRecordsAndFunctions() throws Exception {
        UserProject project = UserProject.resolve("tables-client", directory);
        assertThat(project.libraries()).noneMatch(library -> library.contains("duckdb"));

        Run run = project.run(node.address().toString(), files.toString());

        assertThat(run.out().lines())
                .as(run.err())
                .containsExactly(
                        "[Total[city=BONN, gross=7.0], Total[city=ULM, gross=8.0]]",
                        "[Sale[city=Bonn, price=1.5, size=SMALL], Sale[city=Bonn, price=2.0, size=LARGE]]",
                        "3 3 2",
                        "NumberFormatException",
                        "Binder Error: Referenced column \"prize\" not found in FROM clause!",
                        "Candidate bindings: \"price\", \"size\"",
                        "refused: true");
    }

    @Test
    void kotlinsValuesLambdasAndReferencesRunInEverySession() throws Exception {
        Run run = UserProject.resolve("kotlin", directory)
                .runKotlin(node.address().toString());

        assertThat(run.out()).as(run.err()).isEqualTo("right\n".repeat(3));
    }

    @Test
    void aSmallClientLacksNoClassThatItsSessionsAndMessagesName() throws Exception {
        List<String> roots = Stream.concat(
                        Stream.of(
                                        RemoteSession.class,
                                        InlineSession.class,
                                        TestSession.class,
                                        SettingsReader.class,
                                        GraphEventSchema.class,
                                        CborMessageCodec.class)
                                .map(Class::getName),
                        new ClassFileImporter()
                                        .importPackages(
                                                "io.akkord.core.protocol",
                                                "io.akkord.actors.protocol",
                                                "io.akkord.actors.serialization")
                                        .stream()
                                        .map(JavaClass::getName))
                .toList();

        UserProject client = UserProject.resolve("client", directory);
        assertThat(client.missingBehind(roots))
                .as("in a module that akkord-client excludes: move the class")
                .isEmpty();
    }

    @Test
    void aPlainActorSystemNeedsNoSettingsOfOurs() throws Exception {
        Run run = UserProject.resolve("existing-system", directory).run();
        assertThat(run.out()).as(run.err()).isEqualTo("42\n");
        assertThat(directory.resolve(".akkord/journal/CURRENT")).isNotEmptyFile();
    }

    @Test
    void springBootKeepsItsLoggingAndItsJackson() throws Exception {
        UserProject project = UserProject.resolve("spring-boot", directory);
        assertThat(project.libraries()).contains("jackson-core-2.21.4.jar", "logback-classic-1.5.34.jar");
        Run run = project.run("--logging.file.name=program.log");
        assertThat(run.out()).as(run.err()).contains("Started Program in", "computed [4,9]");
        assertThat(run.err()).isEmpty();
        assertThat(Files.readString(directory.resolve("program.log"))).contains("computed [4,9]");
    }

    @Test
    void aProgramKeepsItsJacksonItsLogbackAndTheSettingsOfItsActorSystems() throws Exception {
        UserProject project = UserProject.resolve("own-choices", directory);
        assertThat(project.libraries()).contains("jackson-databind-2.16.2.jar", "logback-classic-1.5.16.jar");
        Run run = project.run();
        assertThat(run.out())
                .as(run.err())
                .contains("INFO example.Program -- computed {\"me\":{\"customer\":\"sorted\",\"items\":[1,2,3]}}");
        assertThat(run.err()).isEmpty();
        assertThat(directory.resolve(".akkord/journal/CURRENT")).isNotEmptyFile();
    }

    @Test
    void akkordCallsNothingThatTheOldestSupportedJacksonLacks() throws Exception {
        try (URLClassLoader oldest =
                UserProject.resolve("own-choices", directory).loader()) {
            assertThat(JacksonCalls.missingIn(oldest))
                    .as("Numeral looks at the version first, and ExactParser overrides what only later versions call")
                    .containsExactlyInAnyOrder(
                            "Numeral calls NumberInput.parseDouble",
                            "ExactParser calls JsonParserDelegate.getNumberTypeFP");
        }
    }
}
