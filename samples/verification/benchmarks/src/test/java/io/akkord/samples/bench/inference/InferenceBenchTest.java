package io.akkord.samples.bench.inference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class InferenceBenchTest {

    @TempDir
    Path folder;

    private final TestTerminal terminal = new TestTerminal();

    @Test
    void akkordAndThePlainLoopAgreeOnLabelsThatDependOnThePhoto() {
        assertThat(run()).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"images\":6", "\"plainLoopAgreement\":1.0", "\"ratioToPlainLoop\":", "\"load\":")
                .doesNotContain("\"distinctLabels\":1,", "ratioToRay");
    }

    @Test
    void aPeerWithOtherLabelsFailsTheCommand() {
        assertThatThrownBy(() -> runWithPeer("echo '{\"system\":\"Ray Data\",\"runs\":[1],\"labels\":[0,0,0,0,0,0]}'"))
                .hasMessageContaining("Akkord and Ray Data agree on only 0 of 6 labels");
    }

    @Test
    void aPeerThatLacksAPackageIsQuoted() {
        assertThatThrownBy(() -> runWithPeer("echo 'install ray-data' >&2; exit 1"))
                .hasMessageContaining("(install ray-data)");
    }

    @Test
    void aMissingPythonIsExplained() {
        assertThatThrownBy(() -> run("--peers=" + folder, "--python=" + folder.resolve("absent")))
                .hasMessageContaining("Install Python 3");
    }

    private void runWithPeer(String script) throws IOException {
        Files.writeString(folder.resolve("inference.py"), script);
        run("--peers=" + folder, "--python=sh");
    }

    private int run(String... more) {
        Stream<String> usual = Stream.of("--images=6", "--runs=1", "--warm-seconds=0", "--json", "--runs-in=" + folder);
        return terminal.run(
                InferenceBenchCommand::new,
                Stream.concat(usual, Stream.of(more)).toArray(String[]::new));
    }
}
