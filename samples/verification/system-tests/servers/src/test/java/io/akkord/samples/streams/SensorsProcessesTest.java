package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.postgres.Mosquitto;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.samples.sensors.SensorsCommand;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class SensorsProcessesTest {

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachReadingIsWrittenOnceOrIsADeadLetterWhenNodesAreKilledAndCodeIsDeployed(@TempDir Path runs)
            throws IOException {
        assumeTrue(Mosquitto.isInstalled(), "mosquitto is not installed");
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                SensorsCommand::new,
                "--devices",
                "100",
                "--kills",
                "1",
                "--deploys",
                "1",
                "--json",
                "--runs-in",
                runs.toString());

        assertThat(code).as("%s", terminal.data()).isEqualTo(ExitCode.OK);
        JsonNode outcome = new ObjectMapper().readTree(terminal.data().get(0));
        assertThat(outcome.get("deadLetters").asLong()).isPositive();
        assertThat(outcome.get("duplicatesRemoved").asLong()).isPositive();
        assertThat(outcome.get("rowsByVersion")).hasSize(2);
    }
}
