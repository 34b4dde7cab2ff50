package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class ClicksProcessesTest {

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachClickIsCountedOnceWhenEveryProcessIsKilledAndFilesGiveTheSameWindows(@TempDir Path runs)
            throws IOException {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                ClicksCommand::new,
                "--kafka",
                "--minutes",
                "0",
                "--kills",
                "2",
                "--rate",
                "500",
                "--json",
                "--runs-in",
                runs.toString());

        assertThat(code).as("%s", terminal.data()).isEqualTo(ExitCode.OK);
        JsonNode outcome = new ObjectMapper().readTree(terminal.data().get(0));
        assertThat(outcome.get("windows").asLong()).isPositive();
        assertThat(outcome.get("recordedAtKills").asLong()).isPositive();
        assertThat(outcome.get("graphsKept").asInt()).isLessThan(6);
    }
}
