package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher script in a small tree of its own, with stand-ins for java and mvn that print how they were called. */
class LauncherTest {

    private static final List<String> TOOLS = List.of(
            "sh",
            "cat",
            "cksum",
            "dirname",
            "find",
            "head",
            "mkdir",
            "mv",
            "readlink",
            "rm",
            "sed",
            "sleep",
            "touch",
            "wc");

    private static final String TARGET = "runtime/tools/launcher/target";

    @TempDir
    Path directory;

    private Path root;
    private Path bin;
    private final Map<String, String> environment = new TreeMap<>();

    @BeforeEach
    void makeTree() throws IOException {
        root = Files.createDirectories(directory.resolve("a checkout"));
        Files.copy(Path.of("../../akkord"), root.resolve("akkord"));
        root.resolve("akkord").toFile().setExecutable(true);
        for (String module : List.of("runtime", "persistence", "actors", "cluster-config", "samples")) {
            Files.createDirectories(root.resolve(module).resolve("src/main/java"));
        }
        Files.writeString(root.resolve("pom.xml"), "<project/>");
        age(root.resolve("pom.xml"), 100);
        bin = Files.createDirectories(directory.resolve("bin"));
        for (String tool : TOOLS) {
            Files.createSymbolicLink(bin.resolve(tool), tool(tool));
        }
        environment.put("PATH", bin.toString());
        environment.put("JAVA_HOME", jdk("25.0.3").toString());
    }

    @Test
    void theFirstUseBuildsAndLaterOnesDoNot() throws Exception {
        maven();
        CommandRun first = run("--version");
        assertThat(first.code()).isZero();
        assertThat(first.err()).contains("building", "mvn ran: -B -q -ntp -Dquick ", "preparing a faster start");
        assertThat(first.out()).contains("io.akkord.cluster.cli.Main --version");
        CommandRun second = run("--version");
        assertThat(second.err()).isEmpty();
        assertThat(second.out()).isEqualTo(first.out());
    }

    @Test
    void aChangedSourceBuildsAgainButAChangedTestDoesNot() throws Exception {
        maven();
        run("--version");
        Path test = root.resolve("actors/src/test/java/ATest.java");
        Files.createDirectories(test.getParent());
        age(Files.writeString(test, "class ATest {}"), -100);
        assertThat(run("--version").err()).isEmpty();
        age(Files.writeString(root.resolve("actors/src/main/java/A.java"), "class A {}"), -100);
        assertThat(run("--version").err()).contains("building");
        environment.put("AKKORD_NO_BUILD", "1");
        assertThat(run("--version").err()).doesNotContain("building");
    }

    @Test
    void aSourceThatIsSavedWhileABuildRunsIsBuiltNext() throws Exception {
        maven();
        age(Files.writeString(directory.resolve("saved"), ""), -50);
        age(Files.writeString(directory.resolve("written"), ""), -100);
        String afterwards =
                "; echo 'class A {}' >actors/src/main/java/A.java; touch -r ../saved actors/src/main/java/A.java"
                        + "; touch -r ../written samples/target/akkord-samples-1.jar\n";
        Files.writeString(
                bin.resolve("mvn"), Files.readString(bin.resolve("mvn")).strip() + afterwards);
        assertThat(run("--version").err()).contains("building");
        maven();
        assertThat(run("--version").err()).contains("building");
    }

    @Test
    void theClassPathIsThatOfTheFolderWhereTheScriptLies() throws Exception {
        built();
        CommandRun run = run("list");
        Path target = root.resolve(TARGET).toRealPath();
        Path samples = root.resolve("samples/target/akkord-samples-1.jar").toRealPath();
        assertThat(run.out())
                .contains("-cp " + samples + ":" + target.resolve("lib/first.jar") + ":"
                        + target.resolve("lib/akkord-second.jar") + " io.akkord.cluster.cli.Main list");
        Path link = Files.createSymbolicLink(directory.resolve("link"), root.resolve("akkord"));
        assertThat(start(link, "list").out()).isEqualTo(run.out());
    }

    @Test
    void theJarsOfTestsSourcesAndJavadocAreNotTakenForTheProgram() throws Exception {
        built();
        for (String classifier : List.of("javadoc", "sources", "tests")) {
            Files.writeString(root.resolve("samples/target/akkord-samples-1-" + classifier + ".jar"), "jar");
        }
        Path samples = root.resolve("samples/target/akkord-samples-1.jar").toRealPath();

        assertThat(run("list").out()).contains("-cp " + samples + ":");
    }

    @Test
    void theLauncherStartsWithoutTheSamples() throws Exception {
        built();
        Files.delete(root.resolve("samples/target/akkord-samples-1.jar"));
        environment.put("AKKORD_NO_BUILD", "1");
        Path target = root.resolve(TARGET).toRealPath();

        assertThat(run("list").out())
                .contains("-cp " + target.resolve("akkord-launcher-1.jar") + ":"
                        + target.resolve("lib/akkord-second.jar") + " io.akkord.cluster.cli.Main list");
    }

    @Test
    void onlyShortCommandsDoWithoutFullCompilation() throws Exception {
        built();
        assertThat(run("list").out()).contains("-XX:TieredStopAtLevel=1").contains("-XX:AOTCache=");
        for (String command : List.of("node", "demo", "run", "bench", "submit")) {
            assertThat(run("--verbose", command).out()).doesNotContain("TieredStopAtLevel");
        }
    }

    @Test
    void onlyACoordinatorCompilesEarly() throws Exception {
        built();
        assertThat(run("node", "--role", "coordinator,worker").out()).contains("-XX:Tier3InvocationThreshold=32");
        assertThat(run("node", "--role", "worker").out()).doesNotContain("Tier3");
    }

    @Test
    void javaIsKeptQuiet() throws Exception {
        built();
        assertThat(run("list").out())
                .contains("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");
    }

    @Test
    void aLaterJavaIsAcceptedButGetsNoDeprecatedOption() throws Exception {
        built();
        assertThat(run("sql").out()).contains("-XX:-FlightRecorder");
        environment.put("JAVA_HOME", jdk("26").toString());
        assertThat(run("sql").out()).contains("io.akkord.cluster.cli.Main sql").doesNotContain("FlightRecorder");
    }

    @Test
    void optionsForJavaAreHandedOn() throws Exception {
        built();
        environment.put("AKKORD_JAVA_OPTS", "-Xmx3g -Da=b");
        assertThat(run("list").out()).contains(" -Xmx3g -Da=b -cp ");
    }

    @Test
    void furtherJarsFollowThoseOfAkkord() throws Exception {
        built();
        environment.put("AKKORD_CLASSPATH", "/opt/tracing/*");
        assertThat(run("list").out()).contains(":/opt/tracing/* io.akkord.cluster.cli.Main");
    }

    @Test
    void whereThereIsNoLocaleFilesMayHaveAnyNameAllTheSame() throws Exception {
        built();
        script(jdk("25.0.3").resolve("bin/java"), "echo \"${LC_ALL:-none} ${LANG:-none}\"");
        assertThat(run("list").out()).isEqualTo("C.UTF-8 none\n");
        environment.put("LANG", "C");
        assertThat(run("list").out()).isEqualTo("C.UTF-8 C\n");
        environment.put("LANG", "de_DE.ISO-8859-1");
        assertThat(run("list").out()).isEqualTo("none de_DE.ISO-8859-1\n");
        environment.put("LC_ALL", "POSIX");
        assertThat(run("list").out()).isEqualTo("C.UTF-8 de_DE.ISO-8859-1\n");
    }

    @Test
    void aCollectorOfTheUsersStandsForThatOfTheCommand() throws Exception {
        built();
        assertThat(run("demo").out()).contains(" -XX:+UseParallelGC ");
        environment.put("AKKORD_JAVA_OPTS", "-Xmx3g -XX:+UseG1GC");
        for (String command : List.of("node", "demo", "simulate", "list")) {
            assertThat(run(command).out())
                    .contains(" -Xmx3g -XX:+UseG1GC ")
                    .doesNotContain("UseParallelGC", "UseSerialGC");
        }
        environment.put("AKKORD_JAVA_OPTS", "-XX:MaxGCPauseMillis=9");
        assertThat(run("demo").out()).contains(" -XX:+UseParallelGC ");
    }

    @Test
    void ownOptionsForClassDataSharingReplaceTheCache() throws Exception {
        built();
        environment.put("AKKORD_JAVA_OPTS", "-Xshare:off");
        assertThat(run("list").out()).contains(" -Xshare:off ").doesNotContain("AOTCache");
    }

    @Test
    void aMissingOrOldJavaIsNamed() throws Exception {
        built();
        environment.put("JAVA_HOME", directory.resolve("nowhere").toString());
        assertRefused("there is no bin/java in it");
        for (String version : List.of("1.8.0_472", "17.0.9", "24.0.2")) {
            environment.put("JAVA_HOME", jdk(version).toString());
            assertRefused("is Java " + version + ", but Akkord needs 25 or later");
        }
        environment.remove("JAVA_HOME");
        assertRefused("there is no java on the PATH");
    }

    @Test
    void aMissingMavenIsNamedIfItIsNeeded() throws Exception {
        assertRefused("there is no mvn on the PATH, which builds Akkord on first use. Install Maven 3.10 or later");
        built();
        assertThat(run("list").code()).isZero();
    }

    @Test
    void whereNothingCanBeWrittenNobodyWaitsForALock() throws Exception {
        maven();
        Path mkdir = bin.resolve("mkdir");
        Files.delete(mkdir);
        script(
                mkdir,
                "case $* in *.akkord-lock) echo 'mkdir: Read-only file system' >&2; exit 1;; esac; exec "
                        + tool("mkdir") + " \"$@\"");
        assertRefused("mkdir: Read-only file system. Make it writable");
        built();
        assertThat(run("list").out()).contains("-XX:AOTCache=");
        Files.delete(root.resolve(TARGET + "/akkord-25.0.3.aot"));
        CommandRun without = run("list");
        assertThat(without.out()).contains("io.akkord.cluster.cli.Main list").doesNotContain("AOTCache");
        assertThat(without.err()).isEmpty();
    }

    @Test
    void aLockOfADeadProcessHoldsNobodyUp() throws Exception {
        maven();
        Path lock = Files.createDirectories(root.resolve(TARGET + "/.akkord-lock"));
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        Files.writeString(lock.resolve("pid"), Long.toString(ended.pid()));
        assertThat(run("list").code()).isZero();
        assertThat(lock).doesNotExist();
    }

    @Test
    void aFailedBuildEndsTheCommand() throws Exception {
        script(bin.resolve("mvn"), "echo 'cannot compile'; exit 1");
        CommandRun run = run("list");
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).contains("cannot compile", "the build failed");
    }

    @Test
    void anInstallationIsFoundThroughALinkAndNeitherBuiltNorWritten() throws Exception {
        Path lib = installed().resolve("lib");
        Path link = Files.createSymbolicLink(bin.resolve("akkord"), Path.of("../an installation/bin/akkord"));

        CommandRun run = start(link, "simulate", "mutants");

        assertThat(run.out())
                .contains("-cp " + lib.resolve("akkord-samples-1.jar") + ":" + lib.resolve("akkord-second.jar"))
                .contains("-XX:AOTCache=" + directory.resolve("home/.cache/akkord"));
        assertThat(lib.toFile().list())
                .containsExactlyInAnyOrder("akkord-samples-1.jar", "akkord-second.jar", "classpath.txt");
        assertThat(start(link, "simulate", "mutants").err()).isEmpty();
    }

    @Test
    void anUpgradeIsNoticedThoughItsJarsHaveTheSameTimeAndSize() throws Exception {
        Path jar = installed().resolve("lib/akkord-second.jar");
        String before = run("list").out();

        FileTime time = Files.getLastModifiedTime(jar);
        Files.setLastModifiedTime(Files.writeString(jar, "JAR"), time);

        assertThat(run("list").out()).contains("-XX:AOTCache=").isNotEqualTo(before);
    }

    @Test
    void sqlUnpacksTheEnginePrivatelyAndAgainIfItIsTruncated() throws Exception {
        Path lib = installed().resolve("lib");
        Files.writeString(lib.resolve("classpath.txt"), "./duckdb_jdbc-1.jar");
        Path unpacked = directory.resolve("home/.cache/akkord/duckdb_jdbc-1");

        assertThat(run("sql").out()).contains(":" + unpacked.resolve("duckdb_jdbc-1.jar"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(unpacked)))
                .isEqualTo("rwx------");
        assertThat(run("node").out()).contains(":" + lib.resolve("duckdb_jdbc-1.jar"));
        assertThat(run("sql").err()).isEmpty();

        Files.writeString(unpacked.resolve("libduckdb"), "who");
        run("sql");
        assertThat(unpacked.resolve("libduckdb")).hasContent("whole");

        Files.delete(unpacked.resolve("libduckdb"));
        script(jdk("25.0.3").resolve("bin/java"), "case $* in *EngineUnpacker*) exit 1;; esac; echo \"$*\"");
        assertThat(run("sql").out()).contains(":" + lib.resolve("duckdb_jdbc-1.jar"));
    }

    @Test
    void anInstallationStartsWithoutACache() throws Exception {
        installed();
        environment.remove("HOME");
        assertStartsWithoutArchive();
        environment.put("AKKORD_CACHE", "off");
        assertStartsWithoutArchive();
        environment.put("AKKORD_CACHE", root.resolve("akkord/below a file").toString());
        assertStartsWithoutArchive();
    }

    @Test
    void theRuntimeOfAnInstallationComesFirstAndNeedsNoOtherProgram() throws Exception {
        Path runtime = Files.move(jdk("25"), installed().resolve("runtime"));
        environment.put("JAVA_HOME", jdk("17.0.9").toString());
        environment.put("PATH", directory.resolve("nowhere").toString());
        environment.put("AKKORD_CACHE", "off");

        CommandRun run = run("list");
        assertThat(run.out()).contains("io.akkord.cluster.cli.Main list");
        assertThat(run.err()).isEmpty();

        Files.delete(runtime.resolve("bin/java"));
        assertRefused("there is no bin/java in " + runtime);
    }

    @Test
    void anInstallationThatIsNotWholeSaysSo() throws Exception {
        Path lib = installed().resolve("lib");

        Files.delete(lib.resolve("akkord-samples-1.jar"));
        assertRefused("jars are missing in " + lib);
        Files.delete(lib.resolve("classpath.txt"));
        assertRefused("make a symbolic link to it");
    }

    private void assertStartsWithoutArchive() throws Exception {
        CommandRun run = run("list");
        assertThat(run.out()).contains("io.akkord.cluster.cli.Main list").doesNotContain("AOTCache");
        assertThat(run.err()).isEmpty();
    }

    private void assertRefused(String message) throws Exception {
        CommandRun run = run("list");
        assertThat(run.err()).contains(message).startsWith("akkord: ");
        assertThat(run.out()).isEmpty();
        assertThat(run.code()).isEqualTo(ExitCode.NO_RESOURCES);
    }

    private CommandRun run(String... args) throws Exception {
        return start(root.resolve("akkord"), args);
    }

    private CommandRun start(Path script, String... args) throws Exception {
        List<String> command = new ArrayList<>(List.of(script.toString()));
        command.addAll(List.of(args));
        Path err = directory.resolve("stderr");
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(err.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        Process process = builder.start();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new CommandRun(process.waitFor(), out, Files.readString(err));
    }

    /** A tree in which a build has been. */
    private void built() throws IOException {
        Path target = Files.createDirectories(root.resolve(TARGET + "/lib")).getParent();
        Path samples = Files.createDirectories(root.resolve("samples/target"));
        age(Files.writeString(target.resolve("akkord-launcher-1.jar"), "jar"), 10);
        age(Files.writeString(target.resolve("lib/akkord-second.jar"), "jar"), 10);
        age(Files.writeString(samples.resolve("akkord-samples-1.jar"), "jar"), 10);
        Files.writeString(target.resolve("classpath.txt"), "./akkord-second.jar");
        Files.writeString(samples.resolve("classpath.txt"), "./first.jar:./akkord-second.jar");
        Files.writeString(target.resolve("akkord-25.0.3.aot"), "archive");
    }

    /** A tree as the archive has it; its script is the one that is run from then on. */
    private Path installed() throws IOException {
        Path installation = directory.toRealPath().resolve("an installation");
        Path lib = Files.createDirectories(installation.resolve("lib"));
        for (String jar : List.of("akkord-samples-1.jar", "akkord-second.jar")) {
            age(Files.writeString(lib.resolve(jar), "jar"), 10);
        }
        Files.writeString(lib.resolve("classpath.txt"), "./akkord-second.jar");
        Path script = root.resolve("akkord");
        root = Files.createDirectories(installation.resolve("bin"));
        Files.move(script, root.resolve("akkord"));
        environment.put("HOME", directory.resolve("home").toString());
        return installation;
    }

    private void maven() throws IOException {
        script(
                bin.resolve("mvn"),
                "echo \"mvn ran: $*\"; mkdir -p samples/target " + TARGET + "/lib;"
                        + " echo jar >samples/target/akkord-samples-1.jar;"
                        + " echo /x/lib/first.jar >samples/target/classpath.txt");
    }

    private Path jdk(String version) throws IOException {
        Path jdk = Files.createDirectories(directory.resolve("jdk-" + version));
        Files.createDirectories(jdk.resolve("bin"));
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        script(
                jdk.resolve("bin/java"),
                "for a in \"$@\"; do case $a in -XX:AOTCacheOutput=*) echo x >\"${a#*=}\";;"
                        + " */duckdb_jdbc-1.[0-9]*) echo jar >\"$a/duckdb_jdbc-1.jar\"; echo whole >\"$a/libduckdb\";;"
                        + " esac; done; echo \"$*\"");
        return jdk;
    }

    private static void script(Path file, String body) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + body + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private static Path tool(String name) {
        return List.of("/usr/bin", "/bin").stream()
                .map(folder -> Path.of(folder, name))
                .filter(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
    }

    private static void age(Path file, int seconds) throws IOException {
        Files.setLastModifiedTime(file, FileTime.from(Instant.now().minusSeconds(seconds)));
    }
}
