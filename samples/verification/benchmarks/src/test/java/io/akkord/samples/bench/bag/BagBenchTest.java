package io.akkord.samples.bench.bag;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class BagBenchTest {

    @Test
    void bothWaysFindWhatAPlainCountFinds(@TempDir Path folder) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                BagBenchCommand::new,
                "--megabytes=1",
                "--runs=1",
                "--warm=0",
                "--json",
                "--data=" + folder.resolve("data"),
                "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data()).hasSize(2).allMatch(line -> line.contains("\"right\":true"));
    }
}
