package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.node.Doctor;
import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.settings.Setting;
import io.akkord.cluster.settings.SettingTable;
import io.akkord.cluster.settings.WrittenSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Puts a marked password into every setting and option, and searches all that comes out. */
class NoSecretIsRepeatedTest {
    private static final String MARK = "Zebra7";
    private static final String CLOSED = "127.0.0.1:" + FreePorts.choose(1).get(0);
    private static final List<String> URLS = List.of(
            "postgresql://ada:" + MARK + "@" + CLOSED + "/db", "jdbc:postgresql://" + CLOSED + "/db?password=" + MARK);

    @TempDir
    Path directory;

    private final Logged log = new Logged();
    private final List<String> output = new ArrayList<>();

    @AfterEach
    void search() {
        log.close();
        output.add(log.text());
        assertThat(output.stream().flatMap(String::lines).filter(line -> line.contains(MARK)))
                .isEmpty();
    }

    private CommandRun run(String... arguments) {
        CommandRun run = CommandRun.of(
                (config, addresses) -> {
                    throw new ClusterUnavailableException("nothing listens at " + addresses);
                },
                Stream.concat(Stream.of("--verbose"), Stream.of(arguments)).toArray(String[]::new));
        output.add(run.out() + run.err());
        return run;
    }

    private String node() {
        return """
                akkord { profile = [coordinator, worker, postgresql], port = 0, http.port = 0, directory = "%s" }
                akkord.journal.postgresql { url = "%s", password = %s }
                """.formatted(directory, URLS.get(1), MARK);
    }

    @Test
    void noSettingIsRepeatedByTheDoctorOrOnTheSettingsPage() {
        Config node = ConfigFactory.parseString(node()).withFallback(ConfigFactory.load());
        for (Setting setting : SettingTable.ALL) {
            for (String url : URLS) {
                Config config = node.withValue(setting.path(), ConfigValueFactory.fromAnyRef(url));
                Doctor.examine(() -> config, Duration.ofSeconds(1), finding -> output.add(finding.text()));
                output.add(WrittenSettings.of(config).toString());
            }
        }
        assertThat(output).anyMatch(text -> text.startsWith("akkord.directory is \"postgresql://***@"));
    }

    @Test
    void noOptionIsRepeated() throws IOException {
        String conf = "--conf=" + Files.writeString(directory.resolve("node.conf"), node());
        assertThat(run("node", conf).code()).isEqualTo(ExitCode.NO_RESOURCES);
        for (String command : List.of("doctor", "list", "journal verify")) {
            List<String> words = List.of(command.split(" "));
            CommandLine line = Main.commandLine(new CommandContext(Terminal.system(), ClusterClient::connect), words);
            for (String word : words) {
                line = line.getSubcommands().get(word);
            }
            for (OptionSpec option : line.getCommandSpec().options()) {
                for (String url : URLS) {
                    List<String> all = new ArrayList<>(words);
                    all.add(option.longestName() + "=" + url);
                    if (!command.equals("list") && !option.longestName().equals("--conf")) {
                        all.add(conf);
                    }
                    assertThat(run(all.toArray(String[]::new)).code())
                            .as("%s", all)
                            .isNotZero();
                }
            }
        }
    }

    @Test
    void aRunningProgramKeepsThemOutOfItsLogAndOfTheArgumentsOfItsWorkers() {
        LocalOptions options = LocalOptions.DEFAULT
                .withDirectory(directory)
                .withProcesses(1)
                .withJavaOptions(JvmFlags.UNVERIFIED
                        .with("-Ddb.password=" + MARK + " \"#\\")
                        .flags()
                        .toArray(String[]::new))
                .withSetting("akka.log-config-on-start", true)
                .withSetting("akkord.journal.postgresql.url", URLS.get(1))
                .withSetting("akkord.journal.postgresql.password", MARK);

        try (Session akkord = Akkord.local(options)) {
            assertThat(akkord.compute(Task.call(NoSecretIsRepeatedTest::property, "db.password")))
                    .isEqualTo(MARK + " \"#\\");
            ProcessHandle.current()
                    .children()
                    .forEach(worker -> output.add(worker.info().toString()));
        }

        assertThat(log.text()).contains("akkord.journal.postgresql.password = (hidden)", "the database is not used");
    }

    static String property(String name) {
        return System.getProperty(name);
    }

    @Test
    void theListOfSettingsShowsDefaultsOnly() {
        String key = "akkord.journal.postgresql.password";
        System.setProperty(key, MARK);
        ConfigFactory.invalidateCaches();
        try {
            assertThat(run("settings").out()).contains(key);
        } finally {
            System.clearProperty(key);
            ConfigFactory.invalidateCaches();
        }
    }
}
