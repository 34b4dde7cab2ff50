package io.akkord.samples.nexmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class NexmarkProcessesTest {

    @Test
    @Timeout(900)
    void allQueriesAreRightWhenBothWorkersAreKilled(@TempDir Path runs) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                NexmarkCommand::new, "--events=30000", "--workers=2", "--kills=2", "--json", "--runs-in=" + runs);

        assertThat(terminal.data()).singleElement().asString().contains("\"queries\":23,\"right\":23,");
        assertThat(code).isEqualTo(ExitCode.OK);
    }
}
