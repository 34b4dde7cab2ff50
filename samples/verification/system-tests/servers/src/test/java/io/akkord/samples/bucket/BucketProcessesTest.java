package io.akkord.samples.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.S3Server;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes that have a directory each, and nothing in common but a bucket. */
@Timeout(400)
class BucketProcessesTest {

    /** Workers do not have it. Each producer notes that it runs; the readers of their parts wait at a gate. */
    private static final String PROGRAM = """
            import io.akkord.Akkord;
            import io.akkord.api.*;
            import java.nio.channels.FileChannel;
            import java.nio.file.*;
            import java.util.*;
            import java.util.stream.*;

            public class Exchanging {
                static Parts<long[]> produce(int producer, String notes) throws Exception {
                    Files.writeString(Path.of(notes), producer + " ", StandardOpenOption.APPEND);
                    return Parts.of(IntStream.range(0, 2)
                            .mapToObj(part -> LongStream.range(0, 50_000).map(i -> 10L * producer + part).toArray())
                            .toList());
                }

                static String read(List<long[]> parts, String gate) throws Exception {
                    try (FileChannel channel = FileChannel.open(Path.of(gate), StandardOpenOption.WRITE)) {
                        channel.lock();
                    }
                    return parts.stream().map(part -> part[49_999]).toList().toString();
                }

                public static void main(String[] args) {
                    String gate = args[1];
                    List<Task<Parts<long[]>>> producers = IntStream.range(1, 4)
                            .mapToObj(n -> Task.call(Exchanging::produce, n, args[0]).checkpointed().withKey("p" + n))
                            .toList();
                    Task<Integer> made = Task.gather(producers).map(List::size).checkpointed().withKey("made");
                    List<Task<String>> readers = Parts.exchange(producers, 2).stream()
                            .map(parts -> Task.combine((all, count) -> read(all, gate), parts, made))
                            .toList();
                    try (Session session = Akkord.connect()) {
                        Results.await(session.submit("exchange", Task.gather(readers)).result("made"));
                    }
                }
            }
            """;

    @TempDir
    Path directory;

    private final List<NodeProcess> nodes = new ArrayList<>();
    private JvmFlags flags = JvmFlags.QUICK;
    private String bucket;

    @BeforeEach
    void newBucket() throws IOException {
        S3Server server = S3Server.shared();
        bucket = server.newFolder();
        for (Map.Entry<String, String> variable : server.variables().entrySet()) {
            flags = flags.with("-D" + variable.getKey() + "=" + variable.getValue());
        }
        flags = flags.with("-Djava.io.tmpdir=" + directory);
    }

    @AfterEach
    void killAll() {
        nodes.forEach(NodeProcess::kill);
    }

    /** In every build, {@code BucketCheckpointsTest} uses a bucket and {@code SentCodeClusterTest} kills all nodes. */
    @Test
    @Tag("release")
    void aGraphGoesOnFromTheBucketAfterAllWereKilledAndNothingRecordedRunsAgain() throws IOException {
        Path notes = Files.createFile(directory.resolve("notes"));
        Path gate = Files.createFile(directory.resolve("gate"));
        try (FileChannel closed = FileChannel.open(gate, StandardOpenOption.WRITE)) {
            closed.lock();
            String cluster = "--cluster=" + start("first-worker");
            Command submit =
                    Command.run("submit", jar(), cluster, "--main=Exchanging", "--", notes.toString(), gate.toString());
            assertThat(submit.code()).as(submit.said()).isZero();
            killAll();
        }

        try (Session session = Akkord.connect(start("second-worker"))) {
            assertThat(Results.await(session.attach(new GraphId("exchange")).result())
                            .values())
                    .contains(List.of("[10, 20, 30]", "[11, 21, 31]"));
        }

        assertThat(Files.readString(notes).split(" ")).containsExactlyInAnyOrder("1", "2", "3");
        assertThat(Storage.unguarded().names(bucket)).contains(".code", "exchange");
        assertThat(directory.resolve("coordinator/checkpoints")).doesNotExist();
    }

    /** The coordinator, in the directory of its journal, and a worker in a new one; gives the cluster's address. */
    private String start(String worker) {
        String address = node("coordinator", "--role=coordinator").address().toString();
        node(worker, "--role=worker", "--slots=1", "--join=" + address);
        return address;
    }

    private NodeProcess node(String name, String... more) {
        List<String> words = new ArrayList<>(List.of(more));
        words.addAll(List.of(
                "--port=0",
                "--directory=" + directory.resolve(name),
                "--set=akkord.storage.checkpoints=\"" + bucket + "\""));
        NodeProcess node = NodeProcess.start(name, directory.resolve(name + ".log"), flags, words);
        nodes.add(node);
        return node.awaitReady();
    }

    private String jar() throws IOException {
        Path sources = Files.createDirectory(directory.resolve("program"));
        Path source = Files.writeString(sources.resolve("Exchanging.java"), PROGRAM);
        String jar = directory.resolve("program.jar").toString();
        run("javac", "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());
        run("jar", "cf", jar, "-C", sources.toString(), ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        assertThat(ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments))
                .isZero();
    }
}
