package io.akkord.cluster.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class JournalOptionsTest {

    @TempDir
    Path home;

    @BeforeEach
    void makeRuns() throws IOException {
        Files.createDirectories(home.resolve("runs/demo-brave-otter/journal"));
        Files.createDirectories(home.resolve("runs/merge-calm-owl/journal"));
    }

    @Test
    void aGraphIsFoundInTheRunThatHasItsName() {
        assertThat(JournalOptions.runOf("demo-brave-otter", home)).contains(home.resolve("runs/demo-brave-otter"));
    }

    @Test
    void aNumberedGraphIsFoundInTheRunThatNamedIt() {
        assertThat(JournalOptions.runOf("merge-calm-owl-17", home)).contains(home.resolve("runs/merge-calm-owl"));
    }

    @Test
    void withADatabaseStoredResultsAreWhereTheCoordinatorsSettingsSay() {
        assertThat(storedResults("--set", "akkord.storage.checkpoints=/shared/results"))
                .hasToString("/shared/results");
        assertThat(storedResults("--set", "akkord.directory=/var/akkord"))
                .isEqualTo(Path.of("/var/akkord/checkpoints"));
        assertThat(storedResults("--directory", "/var/akkord")).isEqualTo(Path.of("/var/akkord/checkpoints"));
        assertThat(storedResults()).isEqualTo(Path.of(".akkord/checkpoints").toAbsolutePath());
    }

    private static Path storedResults(String... words) {
        return options(Stream.concat(Stream.of("--profile", "postgresql"), Stream.of(words))
                        .toArray(String[]::new))
                .checkpoints("a-graph")
                .directory()
                .orElseThrow();
    }

    private static JournalOptions options(String... words) {
        JournalOptions options = new JournalOptions();
        new CommandLine(options).parseArgs(words);
        return options;
    }

    @Test
    void theSettingsOfACoordinatorSayWhereItsDirectoriesAre() throws IOException {
        Path node = Files.createDirectories(home.resolve("node"));
        Path journal = Files.createDirectories(node.resolve("journal"));
        Path conf = Files.writeString(
                home.resolve("node.conf"),
                "akkord { directory = \"" + node + "\", storage.checkpoints = /shared/results }");

        for (JournalOptions options : List.of(
                options("--conf", conf.toString()),
                options("--directory", node.toString(), "--set", "akkord.storage.checkpoints=/shared/results"))) {
            assertThat(options.journal()).isEqualTo(journal);
            assertThat(options.checkpoints("any")).hasToString("/shared/results");
            assertThat(options.snapshotDirectory("any")).isEqualTo(node.resolve("snapshots"));
        }
        Files.createFile(journal.resolve("CURRENT"));
        assertThat(options("--directory", journal.toString()).checkpoints("any"))
                .as("beside the journal itself")
                .hasToString(node.resolve("checkpoints").toString());
    }

    @Test
    void aGraphOfNoRunIsFoundInNone() {
        assertThat(JournalOptions.runOf("nightly", home)).isEmpty();
        assertThat(JournalOptions.runOf("demo-brave", home)).isEmpty();
    }
}
