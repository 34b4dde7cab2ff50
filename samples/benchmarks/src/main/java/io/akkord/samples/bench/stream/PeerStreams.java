package io.akkord.samples.bench.stream;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.storage.testkit.Jars;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A program of one file of Java, in a JVM of its own. Its lines {@code //DEPS group:name:version} say what it needs; it ends with its input. */
record PeerStreams(Path program, Path directory) implements Contender {

    private static final String NEEDS = "//DEPS ";

    static List<Contender> in(Path peers, Path directory) throws IOException {
        try (Stream<Path> files = Files.list(peers)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .sorted()
                    .<Contender>map(file -> new PeerStreams(file.toAbsolutePath(), directory))
                    .toList();
        }
    }

    @Override
    public String name() {
        return String.valueOf(program.getFileName()).replace("Clicks.java", "");
    }

    @Override
    public Running start(Job job, String servers, String from, String to) throws IOException {
        String[] needs = Files.readAllLines(program).stream()
                .filter(line -> line.startsWith(NEEDS))
                .map(line -> line.substring(NEEDS.length()))
                .toArray(String[]::new);
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JvmFlags.FULL.flags());
        command.addAll(List.of(
                "-cp",
                String.join(File.pathSeparator, Jars.of(needs)),
                program.toString(),
                job.name(),
                servers,
                from,
                to));
        Path log = directory.resolve(to + ".log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        return new Running() {
            @Override
            public void requireAlive() {
                if (!process.isAlive()) {
                    throw new AkkordException(name() + " has ended; what it said is in " + log);
                }
            }

            @Override
            public void close() {
                process.destroyForcibly().onExit().join();
            }
        };
    }
}
