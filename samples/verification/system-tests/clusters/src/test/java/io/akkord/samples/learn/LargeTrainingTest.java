package io.akkord.samples.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Timeout(600)
@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
@Tag("release")
class LargeTrainingTest {

    @Test
    void workersThatStartTogetherEachLoadLightGbmAndAllModelsLearn(@TempDir Path folder) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(LargeTrainingCommand::new, "--rows=1000", "--json", "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data()).hasSize(3);
    }
}
