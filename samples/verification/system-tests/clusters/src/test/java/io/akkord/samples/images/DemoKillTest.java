package io.akkord.samples.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.execution.inline.InlineSession;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The demonstration with real processes that are really killed. */
@Timeout(900)
class DemoKillTest {

    /** Enough for a kill in the middle, also if this process stands still for a moment. */
    private static final int IMAGES = 300;

    private static String expected = "";

    @TempDir
    Path folder;

    @Test
    @Tag("release")
    void aWorkerKilledInTheMiddleDoesNotChangeTheDigest() {
        TestTerminal terminal = demo("worker");

        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"images\":" + IMAGES, "\"killed\":\"worker\"", "\"digest\":\"" + digest() + "\"");
        assertThat(terminal.messages()).contains("killed worker-2");
    }

    @Test
    void aCoordinatorKilledInTheMiddleCostsNeitherAWorkerNorTheDigest() {
        TestTerminal terminal = demo("coordinator");

        assertThat(terminal.data()).singleElement().asString().contains("\"digest\":\"" + digest() + "\"");
        assertThat(terminal.messages()).containsPattern("workers before \\[(\\d+, \\d+)\\], after \\[\\1\\]");
    }

    private TestTerminal demo(String kill) {
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(
                DemoCommand::new,
                "--images",
                Integer.toString(IMAGES),
                "--kill",
                kill,
                "--json",
                "--runs-in",
                folder.toString());
        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        return terminal;
    }

    /** What it must be, computed in this thread. */
    private String digest() {
        if (expected.isEmpty()) {
            try (Session akkord = new InlineSession()) {
                expected = ImagePipeline.digest(akkord.compute(
                        ImagePipeline.graph(ImagePipeline.photographs(IMAGES), folder.resolve("inline"))));
            }
        }
        return expected;
    }
}
