package io.akkord.recovery;

import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The log and the threads of each node, for the message of a failed test. Its temporary folder does not outlive the build. */
final class ClusterDump {

    private ClusterDump() {}

    static String of(ProcessCluster cluster) {
        return Stream.concat(cluster.coordinators().stream(), cluster.workers().stream())
                .map(ClusterDump::of)
                .collect(Collectors.joining("\n"));
    }

    private static String of(NodeProcess node) {
        Path threads = Path.of(node.log() + ".threads");
        try {
            Process jstack = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "jstack")
                                    .toString(),
                            Long.toString(node.pid()))
                    .redirectErrorStream(true)
                    .redirectOutput(threads.toFile())
                    .start();
            // A JVM that cannot reach a safepoint never answers.
            jstack.onExit()
                    .completeOnTimeout(jstack, 15, TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
            return "== " + node.log().getFileName() + "\n" + Files.readString(node.log()) + Files.readString(threads);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
