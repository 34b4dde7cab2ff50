package io.akkord.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.actors.measure.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenSettingsTest {

    @Test
    void whatWasWrittenIsToldWithItsLineAndNoSecret(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("my.conf"), """
                akkord.worker.slots = 3
                akkord.journal.postgresql.url = "jdbc:postgresql://ada:sesame@db/graphs?password=sesame"
                akkord.journal.postgresql.password = sesame
                akkord.local.java-options = ["-Dtoken=sesame"]
                akkord.access.users.ada { right = viewer, tokens = [sesame] }
                """);

        List<Measurement.Setting> told = WrittenSettings.of(ConfigFactory.parseFile(file.toFile())
                .withFallback(ConfigFactory.defaultReference())
                .resolve());

        assertThat(told).hasSize(5).contains(new Measurement.Setting("akkord.worker.slots", "3", file + ":1"));
        assertThat(told.toString()).contains("@db/graphs").doesNotContain("sesame");
    }
}
