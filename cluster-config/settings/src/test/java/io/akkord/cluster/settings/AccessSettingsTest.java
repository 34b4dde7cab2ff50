package io.akkord.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import io.akkord.cluster.tls.Tokens;
import io.akkord.core.access.Quota;
import io.akkord.core.access.Right;
import io.akkord.core.access.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessSettingsTest {

    private static Config config(Config above) {
        return ConfigLayers.forProfile(above.atPath("akkord.access").withFallback(ConfigFactory.load()), "coordinator");
    }

    private static Users users(String access) {
        return SettingsReader.read(config(ConfigFactory.parseString(access)))
                .settings()
                .access()
                .users();
    }

    @Test
    void clientsWithoutANameMayEverythingUntilAUserIsListed() {
        assertThat(users("")).isEqualTo(Users.NOBODY);
        assertThat(users("users.ada.right = viewer").unnamed()).isEqualTo(Right.NONE);
        assertThat(users("users.ada.right = viewer, unnamed = submitter").unnamed())
                .isEqualTo(Right.SUBMITTER);
    }

    @Test
    void aQuotaHasOnlyTheLimitsThatAreWritten() {
        assertThat(users("users.\"ada@lab.org\" { right = submitter, slots = 8, stored-bytes = 1 MiB }")
                        .quotaOf("ada@lab.org"))
                .isEqualTo(new Quota(8, 0, 1 << 20));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            users.ada.right = admin                          | allowed: none, viewer, submitter, operator
            users.ada.slots = 3                              | akkord.access.users.ada.right has no value
            users.ada { right = viewer, slot = 3 }           | akkord.access.users.ada.slot
            users.ada { right = viewer, slots = 0 }          | allowed: 1 to
            users.ada { right = viewer, stored-bytes = 10 }  | without a unit
            users.ada { right = viewer, tokens = ["ada:42"] }| not the tokens
            users.ada.l.right = viewer                       | needs quotes
            users.ada = viewer                               | { right = ... }
            users."a b".right = viewer                       | is not a valid user name
            """)
    void aMistakeIsNamedAndNoTokenIsShown(String access, String told) {
        assertThatThrownBy(() -> users(access))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(told)
                .hasMessageNotContaining("ada:42");
    }

    @Test
    void aTokenIsReadAsWindowsSavesItAndAnyOtherFileIsNamed(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("token");
        Tokens.make("ada", file);
        String token = Files.readString(file).strip();
        Config client = config(ConfigFactory.parseMap(Map.of("token-file", file.toString())));

        Files.writeString(file, "\uFEFF" + token + "\r\n");
        assertThat(AccessSettings.pass(client, "host:1").orElseThrow().get().proof())
                .isEqualTo(token);
        Files.writeString(file, token.substring(0, 20));
        assertThatThrownBy(AccessSettings.pass(client, "host:1").orElseThrow()::get)
                .hasMessageContaining("there is no token in " + file);
    }
}
