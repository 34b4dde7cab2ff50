package io.akkord.samples.bench.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class StreamBenchTest {

    @Test
    @Timeout(900)
    void itFindsTheRightSumsInTheSinkAndGivesBothFigures(@TempDir Path runs) throws IOException {
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                StreamBenchCommand::new,
                "--clicks",
                "300000",
                "--seconds",
                "1",
                "--json",
                "--runs-in",
                runs.toString());

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        JsonNode outcome = new ObjectMapper().readTree(terminal.data().get(0));
        assertThat(outcome.get("right").asBoolean()).isTrue();
        assertThat(outcome.get("p50Millis").asLong()).isPositive();
    }
}
