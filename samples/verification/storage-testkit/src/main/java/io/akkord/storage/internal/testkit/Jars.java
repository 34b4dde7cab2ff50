package io.akkord.storage.internal.testkit;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Class paths from Maven's repositories, untouched by the versions that Akkord pins. By {@code mvn}, which keeps its resolver out of the launcher. */
public final class Jars {

    private static final String GOAL = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath";

    private static final String POM = """
        <project>
          <modelVersion>4.0.0</modelVersion>
          <groupId>io.akkord</groupId><artifactId>fetched</artifactId><version>1</version>
          <dependencies>%s</dependencies>
        </project>""";

    private Jars() {}

    /** @param artifacts each as {@code group:name:version} */
    public static synchronized List<String> of(String... artifacts) throws IOException {
        // Two Mavens that download one file at the same time may spoil it.
        Path turn = Path.of(
                System.getProperty("java.io.tmpdir"), "akkord-jars-" + System.getProperty("user.name") + ".lock");
        try (FileChannel lock = FileChannel.open(turn, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock();
            return fetch(artifacts);
        }
    }

    private static List<String> fetch(String... artifacts) throws IOException {
        Path pom = Files.createTempFile("akkord-jars-", ".xml");
        Path answer = Files.createTempFile("akkord-jars-", ".txt");
        try {
            Files.writeString(
                    pom,
                    POM.formatted(Stream.of(artifacts).map(Jars::dependency).collect(Collectors.joining())));
            Process maven = start(pom, answer, artifacts);
            String said = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (maven.onExit().join().exitValue() != 0) {
                throw new IOException("Maven cannot fetch " + List.of(artifacts) + ":\n" + said);
            }
            return List.of(Files.readString(answer).strip().split(File.pathSeparator));
        } finally {
            Files.delete(pom);
            Files.delete(answer);
        }
    }

    private static String dependency(String artifact) {
        return artifact.replaceFirst(
                "(.*):(.*):(.*)",
                "<dependency><groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version></dependency>");
    }

    /** In a test, with the local repository of the build. */
    private static Process start(Path pom, Path answer, String... artifacts) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-q",
                "-f",
                pom.toString(),
                GOAL,
                "-DincludeScope=runtime",
                "-Dmdep.outputFile=" + answer));
        Optional.ofNullable(System.getProperty("localRepository"))
                .ifPresent(folder -> command.add("-Dmaven.repo.local=" + folder));
        ProcessBuilder maven = new ProcessBuilder(command).redirectErrorStream(true);
        maven.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC", (own, quick) -> own);
        try {
            return maven.start();
        } catch (IOException e) {
            throw new IOException(
                    "Maven fetches " + List.of(artifacts) + ", and there is no mvn on the PATH; install it", e);
        }
    }
}
