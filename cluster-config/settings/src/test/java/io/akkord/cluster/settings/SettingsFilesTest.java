package io.akkord.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings as editors and people save them mean what they say, or are refused by their cause. */
class SettingsFilesTest {

    private static final String TEXT =
            "# a node\nakkord {\n  profile = coordinator\n\n  port = 2600\n  directory = \"/tmp/Büro\"\n}\n";

    @TempDir
    Path directory;

    private Path saved(String text, Charset charset) throws IOException {
        return Files.write(directory.resolve("node.conf"), text.getBytes(charset));
    }

    private static NodePlan plan(Path file) {
        Config user = SettingsFiles.parse(file);
        return SettingsReader.read(ConfigLayers.forNode(user.withFallback(ConfigFactory.defaultReferenceUnresolved())));
    }

    private AbstractThrowableAssert<?, ?> refused(String text, Charset charset) throws IOException {
        Path file = saved(text, charset);
        return assertThatThrownBy(() -> plan(file))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("node.conf");
    }

    @Test
    void aProgramsOwnApplicationConfKeepsItsOptionalIncludes() {
        assertThat(ConfigFactory.parseString("include \"absent.conf\"\na = 1", Includes.ofApplication())
                        .getInt("a"))
                .isEqualTo(1);
        assertThatThrownBy(
                        () -> ConfigFactory.parseString("include required(\"absent.conf\")", Includes.ofApplication()))
                .hasMessageContaining("absent.conf, which was not found");
    }

    @Test
    void aByteOrderMarkAndTheLineEndsOfWindowsChangeNothing() throws IOException {
        for (String text : new String[] {TEXT, "\uFEFF" + TEXT, TEXT.replace("\n", "\r\n"), TEXT.strip()}) {
            NodePlan plan = plan(saved(text, StandardCharsets.UTF_8));
            assertThat(plan.port()).isEqualTo(2600);
            assertThat(plan.directory()).isEqualTo(Path.of("/tmp/Büro"));
        }
    }

    @Test
    void otherEncodingsAndLineEndsAreRefusedByTheirName() throws IOException {
        refused("\uFEFF" + TEXT, StandardCharsets.UTF_16LE).hasMessageContaining("save it as UTF-8");
        refused(TEXT, StandardCharsets.UTF_16BE).hasMessageContaining("save it as UTF-8");
        refused(TEXT.replace('\n', '\r'), StandardCharsets.UTF_8).hasMessageContaining("CR alone");
        refused(TEXT, StandardCharsets.ISO_8859_1)
                .hasMessageContaining("is not UTF-8 at line")
                .hasMessageContaining("save it as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Akkord.port = 1", "AKKORD { port = 1 }"})
    void keysInAnotherCaseAreRefused(String text) throws IOException {
        refused(text, StandardCharsets.UTF_8).hasMessageContaining("write akkord");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"akkord {", "akkord {\n port = 1\n", "akkord { port = 1", "akkord { worker { slots = 1 }\n"})
    void aBraceThatIsNeverClosedIsNamed(String text) throws IOException {
        refused(text, StandardCharsets.UTF_8).hasMessageContaining("add the } that is missing");
    }

    @Test
    void keysWithoutTheirPrefixAreRefusedWhereTheyCanBeNothingElse() throws IOException {
        refused("worker.slots = 4", StandardCharsets.UTF_8).hasMessageContaining("akkord.worker");
        refused("port = 2600", StandardCharsets.UTF_8).hasMessageContaining("akkord.port");
        for (String text : new String[] {"", "# nothing", "my-app.port = 1", "port = 7, akkord.port = ${port}"}) {
            Path file = saved(text, StandardCharsets.UTF_8);
            assertThatCode(() -> SettingsFiles.parse(file)).doesNotThrowAnyException();
        }
    }

    private Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private static <T> T withNamedFile(Path file, Supplier<T> action) {
        System.setProperty("config.file", file.toString());
        ConfigFactory.invalidateCaches();
        try {
            return action.get();
        } finally {
            System.clearProperty("config.file");
            ConfigFactory.invalidateCaches();
        }
    }

    @Test
    void aFileThatIsNamedWithoutAFolderHasItsIncludes() throws IOException {
        // Only a file in the working directory has such a name.
        Path users = Files.createTempFile(Path.of(""), "users", ".conf");
        Path main = Files.createTempFile(Path.of(""), "akkord", ".conf");
        try {
            Files.writeString(users, "akkord.name = team");
            Files.writeString(main, "include \"" + users + "\"\ninclude \"akkord/worker.conf\"");
            assertThat(main).hasNoParentRaw();

            for (Config config : List.of(SettingsFiles.parse(main), withNamedFile(main, SettingsFiles::load))) {
                assertThat(config.getString("akkord.name")).isEqualTo("team");
                assertThat(config.getStringList("akkord.roles")).containsExactly("worker");
            }
        } finally {
            Files.delete(users);
            Files.delete(main);
        }
    }

    @Test
    void eachIncludeIsRelativeToTheFileThatContainsIt() throws IOException {
        write("parts/access.conf", "include \"users\"");
        write("parts/users.conf", "akkord.name = inner");
        write("users.conf", "akkord.port = 2600");

        Config config = SettingsFiles.parse(write("a.conf", "include \"parts/access.conf\"\ninclude \"users.conf\""));

        assertThat(config.getString("akkord.name")).isEqualTo("inner");
        assertThat(config.getInt("akkord.port")).isEqualTo(2600);
    }

    @Test
    void theIncludesOfALinkAreLookedForBesideItAndThenBesideItsTarget() throws IOException {
        write("etc/users.conf", "akkord.name = target");
        Path link =
                Files.createSymbolicLink(directory.resolve("link.conf"), write("etc/a.conf", "include \"users.conf\""));
        assertThat(SettingsFiles.parse(link).getString("akkord.name")).isEqualTo("target");

        write("users.conf", "akkord.name = link");
        assertThat(SettingsFiles.parse(link).getString("akkord.name")).isEqualTo("link");
    }

    @Test
    void aShippedProfileDoesNotIncludeAFileOfTheUserThatHasTheSameName() throws IOException {
        write("base.conf", "mine = true");

        assertThat(SettingsFiles.parse(write("a.conf", "include \"akkord/worker.conf\""))
                        .root())
                .containsKey("akka")
                .doesNotContainKey("mine");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"absent.conf\"",
                "\"absent\"",
                "required(\"absent.conf\")",
                "file(\"absent.conf\")",
                "classpath(\"absent.conf\")",
                "url(\"file:///absent.conf\")"
            })
    void anIncludeThatFindsNothingIsAnErrorThatNamesBothFiles(String include) throws IOException {
        write("inner.conf", "include " + include);
        Path file = write("a.conf", "include \"inner\"");

        assertThatThrownBy(() -> SettingsFiles.parse(file))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("inner.conf includes", "absent", "remove the include");
        assertThatThrownBy(() -> withNamedFile(file, SettingsFiles::load)).hasMessageContaining("absent");
        assertThatThrownBy(() -> SettingsFiles.parse("include " + include, "--set"))
                .hasMessageContaining("absent");
    }

    @Test
    void anIncludedFileMayBeEmptyButMustBeReadableText() throws IOException {
        Path file = write("a.conf", "include \"users.conf\"");
        Path users = write("users.conf", "");
        assertThat(SettingsFiles.parse(file).isEmpty()).isTrue();

        write("users.conf", "# users\rakkord.name = team\r");
        assertThatThrownBy(() -> SettingsFiles.parse(file)).hasMessageContainingAll("users.conf", "CR alone");

        Files.delete(users);
        Files.createDirectory(users);
        assertThatThrownBy(() -> SettingsFiles.parse(file)).hasMessageContainingAll("users.conf", "cannot be read");
    }

    @Test
    void aNodeDoesNotStartWithSettingsThatAProgramLoadedWithoutTheirIncludes() throws IOException {
        write("etc/users.conf", "akkord.access.users.ada.right = viewer");
        Path target = write("etc/a.conf", "include \"users.conf\"");
        Path link = Files.createSymbolicLink(directory.resolve("link.conf"), target);
        Supplier<NodePlan> byProgram = () -> SettingsReader.read(ConfigLayers.forNode(ConfigFactory.load()));
        Supplier<NodePlan> byAkkord = () -> SettingsReader.read(ConfigLayers.forNode(SettingsFiles.load()));

        assertThatThrownBy(() -> withNamedFile(link, byProgram))
                .hasMessageContainingAll("akkord.access.users.ada.right", "users.conf", "absolute path");
        for (NodePlan plan : List.of(withNamedFile(target, byProgram), withNamedFile(link, byAkkord))) {
            assertThat(plan.config().getString("akkord.access.users.ada.right")).isEqualTo("viewer");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "akkord.journal.postgresql.password = Zebra!x",
                "akkord.journal.postgresql.password = x,Zebra",
                "akkord.journal.postgresql.password = x,Zebra..x = 1",
                "akkord.journal.postgresql.password Zebra",
                "akkord.journal.postgresql.password = \"Zebra",
                "akkord.journal.postgresql.password = Zebra[x]",
                "akkord.journal.postgresql.password = x${Zebra}",
                "akkord.journal.postgresql.password = [Zebra]",
                "akkord.journal.postgresql.url = \"postgresql://ada:Zebra@127.0.0.1:1/akkord\"",
                "akkord.journal.postgresql.url = \"jdbc:postgresql://ada:Zebra@127.0.0.1/akkord\"",
                "akkord.journal.postgresql.url = \"jdbc:postgresql://127.0.0.1:1?password=Zebra\"",
                "akkord.journal.postgresql.url = \"jdbc:postgresql://127.0.0.1:1/akkord?password=Zebra%x\"",
                "akkord.journal.postgresql.url { password = Zebra }",
                "akkord.storage.checkpoints = \"s3://key:Zebra/x@bucket/results\"",
                "akkord.files.allow = [\"https://ada:Zebra@127.0.0.1/*\"]",
                "akkord.access.users.ada = Zebra"
            })
    void aMistakeBesideASecretIsLocatedWithoutRepeatingTheSecret(String line) throws IOException {
        Path file = write("node.conf", "akkord.profile = [coordinator, postgresql]\n" + line);

        assertThatThrownBy(() -> plan(file))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("node.conf:2")
                .hasMessageNotContaining("Zebra")
                .hasNoCause();
    }

    @Test
    void aVariableThatIsNotSetAndACycleOfIncludesAreNamed() throws IOException {
        refused("akkord.host = ${UNSET_POD_IP}", StandardCharsets.UTF_8).hasMessageContaining("${UNSET_POD_IP}");
        refused("include \"node.conf\"", StandardCharsets.UTF_8).hasMessageContaining("includes itself");
    }
}
