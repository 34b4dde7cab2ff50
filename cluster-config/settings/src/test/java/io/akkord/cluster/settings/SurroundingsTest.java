package io.akkord.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.Version;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import io.akkord.cluster.classpath.JacksonVersion;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What a program brings with it, and what is said where Akkord cannot live with that. */
class SurroundingsTest {

    @Test
    void aJacksonThatLacksWhatWeCallIsRefusedWithTheWayToAnother() {
        assertThatThrownBy(() -> JacksonVersion.require(version(2, 15)))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("has Jackson 2.15.3")
                .hasMessageContaining("akkord-bom")
                .hasMessageContaining("jackson-bom.version");
        assertThatCode(() -> JacksonVersion.require(version(2, 16))).doesNotThrowAnyException();
    }

    private static Version version(int major, int minor) {
        return new Version(major, minor, 3, null, "com.fasterxml.jackson.core", "jackson-core");
    }

    @Test
    void aJarThatKeptOneOfManyReferenceFilesIsNamedAsTheCause() {
        Config whole = ConfigFactory.defaultReferenceUnresolved();
        assertThatCode(() -> ConfigLayers.requireComplete(whole)).doesNotThrowAnyException();
        assertThatThrownBy(() -> ConfigLayers.requireComplete(whole.withoutPath("akka.cluster")))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("the defaults of akka.cluster")
                .hasMessageContaining("AppendingTransformer");
    }

    @Test
    void aFolderWhoseNameTheLocaleCannotWriteIsRecognised() {
        assertThat(FileNameEncoding.isMisread("/home/M??ller", StandardCharsets.US_ASCII))
                .isTrue();
        assertThat(FileNameEncoding.isMisread("/home/M\uFFFDller", StandardCharsets.US_ASCII))
                .isTrue();
        assertThat(FileNameEncoding.isMisread("/home/Miller", StandardCharsets.US_ASCII))
                .isFalse();
        assertThat(FileNameEncoding.isMisread("/home/why?", StandardCharsets.UTF_8))
                .isFalse();
    }

    @Test
    void whatOnlyJavaReadsIsRefusedInAFile() {
        Config file = ConfigFactory.parseString("akkord.log.format = json");
        assertThatThrownBy(() -> SettingsReader.read(ConfigLayers.forNode(file)))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("Start Java with -Dakkord.log.format=json");
    }

    @Test
    void settingsOfAProgramsOtherActorSystemsAreNotOurs() {
        Config program = ConfigFactory.parseString(
                "akka { extensions = [its.own], persistence.journal.plugin = its.own, loglevel = ERROR }");
        Config ours = ConfigLayers.forNode(program);
        assertThat(ours.getStringList("akka.extensions")).isEmpty();
        assertThat(ours.getString("akka.persistence.journal.plugin")).isEqualTo("akka.persistence.journal.leveldb");
        assertThat(ours.getString("akka.loglevel")).isEqualTo("ERROR");
    }
}
