package io.akkord.samples.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Graphs that grow themselves, on processes that are killed. */
@Tag("processes")
@Timeout(300)
class GrowingProcessesTest {

    @TempDir
    Path folder;

    @Test
    void aCrawlerWhoseEveryProcessWasKilledReadsEachPageAndNoneAgainWhoseLinksWereSafe() {
        survives(CrawlCommand::new, "--pages");
    }

    @Test
    void tasksThatWaitedWhenEveryProcessWasKilledGetTheAnswersThatWereRecorded() {
        survives(NestedCommand::new, "--calls");
    }

    private void survives(Function<Terminal, Object> command, String size) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                command::apply,
                size,
                "300",
                "--task-millis",
                "20",
                "--workers",
                "1",
                "--json",
                "--runs-in",
                folder.toString());

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"wrong\":0", "\"recordedRunAgain\":0", "\"killsWhileRunning\":1");
    }
}
