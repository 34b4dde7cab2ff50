package io.akkord.samples.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class CommandsTest {

    @TempDir
    Path folder;

    private final TestTerminal terminal = new TestTerminal();

    @Test
    void oneTaskThereAndBackIsTimedInThisJvm() {
        int code =
                terminal.run(LatencyCommand::new, "--samples=20", "--warm-seconds=0", "--json", "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .matches("\\{\"benchmark\":\"latency\",\"samples\":20,\"p50Micros\":[^,]+,\"p99Micros\":[^,]+,.*}");
    }

    @Test
    void manyGraphsAtOnceAreTimedWithTheirProcessorTime() {
        int code = terminal.run(
                GraphsCommand::new, "--graphs=50", "--warm-seconds=0", "--runs=1", "--json", "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"graphs\":50", "\"graphsPerSecond\":", "\"cpuMillisPerGraph\":", "\"heapBytesAfter\":");
    }

    @Test
    void aLargeGraphIsTimedFromItsTasksToItsEnd() {
        int code = terminal.run(
                SubmitBenchCommand::new,
                "--tasks=3000",
                "--workers=0",
                "--warm-seconds=0",
                "--json",
                "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"buildSeconds\":", "\"compileSeconds\":", "\"submitSeconds\":", "\"completeSeconds\":");
    }

    @Test
    void optionsOutOfRangeAreNamedWithTheirValues() {
        assertThatThrownBy(() -> terminal.run(TransferCommand::new, "--bytes=0"))
                .hasMessageContaining("--bytes is 0");
        assertThatThrownBy(() -> terminal.run(SpillCommand::new, "--roots=0")).hasMessageContaining("--roots is 0");
        assertThatThrownBy(() -> terminal.run(StartupCommand::new, "--runs=0")).hasMessageContaining("--runs is 0");
    }
}
