package io.akkord.samples.bench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
class LearnBenchTest {

    @Test
    void aPeerAgreesUnlessItIsMoreAccurateOrFindsMoreRareEvents(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("learn.py"), """
                echo '{"system":"oracle","case":"deep-forest","seconds":1,"value":1}'
                echo '{"system":"coin","case":"rare-boosting","seconds":1,"value":0.6,"recall":1.1}'
                echo '{"system":"coin","case":"svm","seconds":1,"value":0.6}'
                """);
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                LearnBenchCommand::new,
                "--only=svm,deep-forest,rare-boosting",
                "--rows=1000",
                "--runs=1",
                "--warm=0",
                "--json",
                "--peers=" + folder,
                "--python=sh",
                "--data=" + folder.resolve("data"),
                "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .map(line -> line.contains("\"agrees\":true"))
                .containsExactly(true, false, false);
    }
}
