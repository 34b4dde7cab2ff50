package io.akkord.samples.learn;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(900)
@EnabledOnOs(value = OS.LINUX, architectures = "amd64")
@Tag("release")
class DigitsProcessesTest {

    @Test
    void weightsAreThoseOfOneThreadThoughAllProcessesAreKilled(@TempDir Path folder) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(DigitsCommand::new, "--epochs=3", "--kills=1", "--json", "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        try (Session inline = Akkord.inline()) {
            List<Digits.Fold> folds =
                    inline.compute(Digits.folds(Digits.NETWORK.withEpochs(3), SampleData.DIGITS.in(inline)));
            assertThat(folds).allSatisfy(fold -> assertThat(fold.accuracy()).isGreaterThan(0.9));
            assertThat(terminal.data())
                    .singleElement()
                    .asString()
                    .contains("\"digest\":\"" + DigitsCommand.digest(folds) + "\"");
        }
    }
}
