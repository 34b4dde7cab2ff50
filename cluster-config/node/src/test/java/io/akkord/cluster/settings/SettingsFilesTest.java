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
                .hasMessageContaining("akkord.directory")
                .hasMessageContaining("save the file as UTF-8");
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
}
