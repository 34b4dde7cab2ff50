package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.NodeStartException;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.JvmFlags;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real worker processes, really killed. */
class LocalOptionsTest {

    private static final String[] QUICK =
            JvmFlags.UNVERIFIED.with("-Xmx200m").flags().toArray(String[]::new);

    @TempDir
    private Path directory;

    @Test
    void aWorkerProcessThatDiesIsReplacedAndAllEndWithTheSession() throws IOException {
        Path first = directory.resolve("first");
        long second;
        LocalOptions options = LocalOptions.DEFAULT.withProcesses(1).withThreads(2);
        options = options.withJavaOptions(QUICK);
        try (Session akkord = Akkord.local(options.withDirectory(directory))) {
            second = akkord.compute(Task.call(LocalOptionsTest::dieOnce, first, pid()), Duration.ofMinutes(3));
        }
        assertThat(second).isNotIn(pid(), Long.valueOf(Files.readString(first)));
        assertThat(ProcessHandle.of(second)).isEmpty();
    }

    @Test
    @Timeout(180)
    void aBusyWorkerProcessEndsWhenItsProgramIsKilled() throws Exception {
        Process program = JavaCommand.of(LocalOptionsTest.class.getName(), directory.toString())
                .redirectErrorStream(true)
                .start();
        try (FileChannel held =
                FileChannel.open(directory.resolve("held"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            assertThat(program.inputReader().lines().anyMatch("holding"::equals))
                    .as("what a task prints")
                    .isTrue();
            assertThat(program.children()).hasSize(1);
            assertThat(held.tryLock()).isNull();
            program.destroyForcibly();
            assertThat(held.lock().isValid()).isTrue();
        } finally {
            program.destroyForcibly();
        }
    }

    @Test
    void aWorkerProcessThatCannotStartSaysWhyAndLeavesTheDirectoryFree() {
        LocalOptions here = LocalOptions.DEFAULT.withDirectory(directory);
        assertThatThrownBy(() -> Akkord.local(here.withProcesses(2).withJavaOptions("-Xmxlots")))
                .isInstanceOf(NodeStartException.class)
                .hasMessageContainingAll("-Xmxlots", "akkord.local.java-options");
        try (Session akkord = Akkord.local(here.withThreads(1))) {
            assertThat(akkord.compute(Task.call(LocalOptionsTest::pid))).isEqualTo(pid());
        }
    }

    @Test
    void wrongOptionsAreRefusedByName() {
        LocalOptions here = LocalOptions.DEFAULT.withDirectory(directory);
        assertThatThrownBy(() -> Akkord.local(here.withThreads(-1)))
                .hasMessageContaining("akkord.worker.slots is -1 (LocalOptions)");
        assertThatThrownBy(() -> here.withSetting("local.resume", "on")).hasMessageContaining("akkord.local.resume");
        assertThatThrownBy(() -> here.withSetting("akkord.storage.spill", directory))
                .hasMessageContaining("pass it as a string");
    }

    public static void main(String[] args) {
        Akkord.local(LocalOptions.DEFAULT
                        .withProcesses(1)
                        .withJavaOptions(QUICK)
                        .withDirectory(Path.of(args[0])))
                .compute(Task.call(LocalOptionsTest::hold, Path.of(args[0], "held")));
    }

    /** Only the end of its process frees the file. */
    static Object hold(Path file) throws IOException {
        try (FileChannel held = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            held.lock();
            System.out.println("holding");
            return new CompletableFuture<>().join();
        }
    }

    static long dieOnce(Path note, long program) throws IOException {
        if (pid() != program && !Files.exists(note)) {
            Files.writeString(note, Long.toString(pid()));
            Runtime.getRuntime().halt(9);
        }
        return pid();
    }

    static long pid() {
        return ProcessHandle.current().pid();
    }
}
