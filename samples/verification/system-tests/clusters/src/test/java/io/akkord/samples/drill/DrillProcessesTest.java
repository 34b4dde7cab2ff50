package io.akkord.samples.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.terminal.TestTerminal;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Small drills with real processes. */
@Timeout(900)
@Tag("release")
class DrillProcessesTest {

    @TempDir
    Path folder;

    @Test
    void aGraphWhoseEveryProcessWasKilledEndsRightAndRunsNothingDurableAgain() {
        survives(DrillCommand::new, "--tasks=600", "--task-millis=20");
    }

    @Test
    void aCrawlerWhoseEveryProcessWasKilledReadsEachPageAndNoneAgainWhoseLinksWereSafe() {
        survives(CrawlCommand::new, "--pages=300", "--task-millis=20");
    }

    @Test
    void tasksThatWaitedWhenEveryProcessWasKilledGetTheAnswersThatWereRecorded() {
        survives(NestedCommand::new, "--calls=300", "--task-millis=20");
    }

    @Test
    void aSearchWhoseEveryProcessWasKilledFindsTheSameAndTrainsNoFinishedTrialAgain() {
        survives(SearchCommand::new, "--data=breast-cancer", "--candidates=9", "--task-millis=200");
    }

    private void survives(Function<Terminal, Object> command, String... options) {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                command::apply,
                Stream.concat(
                                Stream.of(options),
                                Stream.of("--kills=1", "--seed=3", "--workers=1", "--json", "--runs-in=" + folder))
                        .toArray(String[]::new));

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"wrong\":0", "\"recordedRunAgain\":0", "\"killsWhileRunning\":1");
    }
}
