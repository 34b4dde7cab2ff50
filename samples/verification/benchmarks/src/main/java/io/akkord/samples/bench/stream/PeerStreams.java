package io.akkord.samples.bench.stream;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.samples.bench.JavaPeer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A {@link JavaPeer} in a JVM of its own, which ends with its input. */
record PeerStreams(Path program, Path directory) implements Contender {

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
        List<String> command = new ArrayList<>(List.of(JavaPeer.java()));
        command.addAll(JvmFlags.FULL.flags());
        command.addAll(
                List.of("-cp", new JavaPeer(program).libraries(), program.toString(), job.name(), servers, from, to));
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
