package io.akkord.samples.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A named limit on processes that are killed. */
@Timeout(300)
@Tag("release")
class LimitProcessesTest {

    @Test
    void aWitnessNeverSeesTooManyThoughAWorkerAndTheCoordinatorAreKilled(@TempDir Path folder) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                LimitCommand::new, "--clients=2", "--tasks=30", "--kills=1", "--json", "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data()).singleElement().asString().contains("\"killsWhileRunning\":2", "\"wrong\":0");
    }
}
