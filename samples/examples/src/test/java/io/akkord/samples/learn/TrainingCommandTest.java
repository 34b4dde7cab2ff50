package io.akkord.samples.learn;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf(
        value = "io.akkord.learn.tree.internal.lightgbm.NativeLibrary#loads",
        disabledReason = "LightGBM lacks OpenMP")
class TrainingCommandTest {

    private final Session session = Akkord.inline();

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        session.close();
    }

    private JsonNode run(Function<Terminal, Object> command) throws IOException {
        TestTerminal terminal = new TestTerminal();
        terminal.run(command::apply, "--json", "--runs-in=" + folder, "--out=" + folder.resolve("out"));
        return new ObjectMapper().readTree(terminal.data().get(0));
    }

    private Inference saved(JsonNode outcome) {
        return Inference.of(session, Models.load(outcome.get("model").asText()));
    }

    @Test
    void boostingTellsTumoursApartAndItsSavedModelDoesToo() throws IOException {
        JsonNode outcome = run(BoostingCommand::new);
        Table predicted = saved(outcome)
                .predict(Tables.in(session).csv(outcome.get("data").asText()));

        assertThat(outcome.get("accuracy").asDouble()).isGreaterThan(0.92);
        assertThat(predicted.where("prediction = diagnosis").count()).isGreaterThan(555);
    }

    @Test
    void aForestTellsPhotographsApartAndItsSavedModelTakesImages() throws IOException {
        JsonNode outcome = run(PhotographsCommand::new);
        Table predicted = saved(outcome).predictImages(outcome.get("data").asText() + "/coffee");

        assertThat(outcome.get("accuracy").asDouble()).isGreaterThan(0.85);
        assertThat(predicted.where("prediction = 'coffee'").count()).isGreaterThan(17);
    }
}
