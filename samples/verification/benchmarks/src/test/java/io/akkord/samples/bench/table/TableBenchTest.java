package io.akkord.samples.bench.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class TableBenchTest {
    @TempDir
    Path folder;

    @Test
    void everyCaseIsRightAndAPeerWithAnotherAnswerIsFoundOut() throws IOException {
        Files.writeString(
                folder.resolve("beside.py"),
                "echo '{\"system\":\"guess\",\"case\":\"join-csv\",\"seconds\":1,\"value\":42}'");
        TestTerminal terminal = new TestTerminal();
        int code = terminal.run(
                TableBenchCommand::new,
                "--rows=2000",
                "--runs=1",
                "--warm=0",
                "--json",
                "--peers=" + folder,
                "--python=sh",
                "--data=" + folder.resolve("data"),
                "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .hasSize(9)
                .allMatch(line -> line.contains("\"right\":true"))
                .filteredOn(line -> line.contains("guess"))
                .singleElement()
                .asString()
                .contains("join-csv", "\"agrees\":false");
    }
}
