package io.akkord.samples.bench.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ExchangeBenchTest {
    @Test
    void allRowsOfABagAndOfATableArriveAtBothWidths(@TempDir Path folder) {
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(
                ExchangeBenchCommand::new,
                "--rows=5001",
                "--narrow=2",
                "--wide=17",
                "--runs=1",
                "--warm-seconds=0",
                "--json",
                "--runs-in=" + folder);
        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("\"right\":true", "\"width\":17", "\"costRatio\":"));
    }
}
