package io.akkord.samples.bench.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.process.Launcher;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.samples.support.RunOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class GuardTest {

    @TempDir
    Path folder;

    private final TestTerminal terminal = new TestTerminal();

    @Test
    void everyFigureIsMeasuredAndHasARecordedRatio() {
        int code = terminal.run(
                GuardCommand::new, "--rounds=1", "--warm-seconds=0", "--allow=0", "--json", "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .hasSameSizeAs(GuardCommand.recorded().keySet())
                .allMatch(line -> line.matches(".*\"ratio\":[^,]+,\"recorded\":[^,]+,\"share\":[^,]+,.*"));
    }

    @Test
    void theMedianOfTheRoundsIsComparedWithWhatWasRecorded() {
        GuardVerdict half = new GuardVerdict("merge", List.of(9.0, 1.0, 2.0), 4);
        assertThat(half.share()).isEqualTo(0.5);
        assertThat(half.isBelow(0.5)).isFalse();
        assertThat(half.isBelow(0.51)).isTrue();
    }

    @Test
    void pairsGiveAVerdictOnlyIfTheirSpreadAllowsIt() {
        assertThat(new PairedVerdict(List.of(0.79, 0.8, 0.81)).word(0.95)).isEqualTo("slower");
        assertThat(new PairedVerdict(List.of(0.6, 0.8, 1.05)).word(0.95)).isEqualTo("undecided");
        assertThat(new PairedVerdict(List.of(0.99, 1.0, 1.01)).word(0.95)).isEqualTo("no slower");
        assertThat(new PairedVerdict(List.of(1.9, 2.0, 2.2)).word(0.95)).isEqualTo("faster");
    }

    /** A launcher that lacks bench graphs, notes each run, and always gives the same figure. */
    private Build build(String name, int figure) throws IOException {
        Path script = Files.writeString(folder.resolve(name + ".sh"), """
                #!/bin/sh
                if [ "$2" = --help ]; then printf '  merge x\\n  submit x\\n  taskbench x\\n'; exit; fi
                echo %s >>../order
                echo '{"tasksPerSecond":%d,"metgMicros":%<d}'
                """.formatted(name, figure));
        assertThat(script.toFile().setExecutable(true)).isTrue();
        return new Build(Launcher.at(script), folder.resolve(name));
    }

    @Test
    void twoBuildsTakeTurnsAndALowerRateIsSlowerButALowerMetgIsNot() throws IOException {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream());
        Terminal silent = new Terminal(nowhere, nowhere, false, false);
        PairedGuard guard = new PairedGuard(build("new", 10), build("old", 20), silent, new RunOptions());

        assertThat(guard.isSlower(PairedFigure.MERGE, List.of(), 2, 0.95)).isTrue();
        assertThat(Files.readAllLines(folder.resolve("order"))).containsExactly("new", "old", "old", "new");
        assertThat(guard.isSlower(PairedFigure.METG, List.of(), 2, 0.95)).isFalse();
        assertThat(guard.figures(List.of())).hasSize(3).doesNotContain(PairedFigure.GRAPHS);
        assertThatThrownBy(() -> guard.figures(List.of(PairedFigure.GRAPHS)))
                .hasMessageContaining("has no bench graphs");
    }

    @Test
    void anAllowedShareAboveOneIsRefused() {
        assertThatThrownBy(() -> terminal.run(GuardCommand::new, "--allow=1.5")).hasMessageContaining("--allow is 1.5");
    }
}
