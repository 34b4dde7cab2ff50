package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.cli.node.NodeOptions;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class IgnoredSettingsTest {
    @TempDir
    Path directory;

    private String file(String settings) throws IOException {
        return Files.writeString(directory.resolve("a.conf"), settings).toString();
    }

    /** Returns what the doctor says of the settings, apart from the line with the roles. */
    private List<String> findings(String options, String settings) throws IOException {
        List<String> words =
                new ArrayList<>(List.of("doctor", "--port=0", "--directory=" + directory, "--conf=" + file(settings)));
        words.addAll(List.of(options.split(" ")));
        return CommandRun.of(words.toArray(String[]::new)).lines().stream()
                .filter(line -> line.matches("\\w+ +settings .*") && !line.contains("of the cluster"))
                .map(line -> line.replaceFirst(" +settings +", " ").replace(directory + File.separator, ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --role=coordinator | akkord.journal.postgresql.user = a | warning akkord.journal.postgresql.user (a.conf:1) has no effect
                    --profile=coordinator,postgresql | akkord.journal.backend = leveldb | warning the profile postgresql has no effect
                    --profile=coordinator,secure | akkord.tls.enabled = off | warning the profile secure has no effect
                    --profile=coordinator,worker | akkord.roles = [coordinator] | warning the profile worker has no effect
                    --role=coordinator | akkord.tls.directory = certs | warning akkord.tls.directory (a.conf:1) has no effect
                    --role=coordinator | akkord.http.host = localhost | warning akkord.http.host (a.conf:1) has no effect
                    --slots=1 | akkord.local.java-options = [-Xmx1g] | warning akkord.local.java-options (a.conf:1) has no effect
                    --role=coordinator | akkord.local.processes = 2 | ok akkord.local.processes (a.conf:1) has no effect
                    --role=coordinator | akkord.worker.resources.gpu = 2 | ok akkord.worker.resources (a.conf:1) has no effect
                    --role=coordinator --slots=2 | akkord {} | warning akkord.worker.slots (--slots) has no effect
                    --slots=2 | akkord.worker.slots = 3 | ok akkord.worker.slots (a.conf:1) is overridden by --slots
                    --slots=2 --set=akkord.worker.slots=3 | akkord {} | warning akkord.worker.slots (--set) is overridden by --slots
                    --set=worker.slots=3 | akkord {} | warning worker.slots (--set) has no effect
                    --role=coordinator | akord.name = a | warning akord.name (a.conf:1) has no effect
                    --role=coordinator | akka.cluster.seed-nodes = [a] | warning akka.cluster.seed-nodes (a.conf:1) has no effect
                    """)
    void aSettingWithoutEffectIsNamedWithItsPlace(String options, String settings, String expected) throws IOException {
        assertThat(findings(options, settings)).singleElement().asString().startsWith(expected);
    }

    @Test
    void defaultsProfilesAndVariablesOfTheUserAreNotReported() throws IOException {
        assertThat(findings("--role=coordinator --profile=fast", "team = sales, akkord.name = ${team}"))
                .isEmpty();
        assertThat(findings("--role=coordinator,worker --set=akkord.allow+=b.B", "akkord.allow = [a.A]"))
                .isEmpty();
        assertThat(findings("--role=coordinator", "akkord.storage.checkpoints = ${akkord.directory}/shared"))
                .isEmpty();
    }

    @Test
    void aToolOfTheJournalSaysOnceThatItDoesNotUseTheDatabase() {
        try (Logged log = new Logged()) {
            CommandRun.of("journal", "list", "--directory=" + directory, "--set=akkord.journal.postgresql.user=a");

            assertThat(log.text()).containsOnlyOnce("the database is not used");
        }
    }

    @Test
    void theClassPathSaysWhatMayRunOnlyWhereNothingElseDoes() throws IOException {
        Files.createFile(directory.resolve("InJar.class"));

        assertThat(allowed("--conf=" + file("akkord.allow = [app.Narrow]"))).containsExactly("app.Narrow");
        assertThat(allowed("--profile=" + file("akkord.allow = [app.Narrow]"))).containsExactly("app.Narrow");
        assertThat(allowed("--set=akkord.allow=app.Narrow")).containsExactly("app.Narrow");
        assertThat(allowed("--conf=" + file("akkord.allow = []"))).containsExactly("InJar");
        assertThat(allowed("--profile=local")).containsExactly("InJar");
    }

    private List<String> allowed(String option) {
        NodeOptions options =
                CommandLine.populateCommand(new NodeOptions(), "--role=worker", "--classpath=" + directory, option);
        return SettingsReader.read(ConfigLayers.forNode(options.config()))
                .settings()
                .allow();
    }

    @Test
    void aDirectoryThatComesTooLateToMoveTheJournalIsReported() {
        Config loaded = ConfigFactory.load(ConfigFactory.parseString("akkord.directory = first"));
        NodePlan plan = SettingsReader.read(ConfigLayers.forNode(
                ConfigFactory.parseString("akkord.directory = second").withFallback(loaded)));

        assertThat(plan.settings().storage().journal()).endsWithRaw(Path.of("first", "journal"));
        assertThat(IgnoredSettings.of(plan, IgnoredSettings.Use.PROGRAM))
                .singleElement()
                .asString()
                .contains("WARNING", "has no effect on akkord.storage.journal");
    }
}
