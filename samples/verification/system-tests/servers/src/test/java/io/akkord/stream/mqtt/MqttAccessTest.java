package io.akkord.stream.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who may connect, and how. */
class MqttAccessTest extends MqttFixture {

    private static final String SECRET = "open-sesame";

    @Test
    void aBrokerThatTheWorkerDoesNotAllowIsRefused() throws Exception {
        startBroker();

        assertThatThrownBy(new Worker(List.of(directory.toString()))::batch)
                .hasMessageContaining("mqtt:" + broker.address() + " is not allowed");
    }

    @Test
    void malformedArgumentsAndSettingsAreRefusedWithoutShowingSecrets() throws Exception {
        startBroker();
        assertThatThrownBy(() -> MqttTopics.of("mqtt://ada:" + SECRET + "@" + broker.address(), "id", "log", "#"))
                .hasMessageContaining("HOST:PORT")
                .hasMessageNotContaining(SECRET);
        for (String filter : List.of("", "a/#/b", "a+")) {
            assertThatThrownBy(() -> topics(filter)).hasMessageContaining("are not valid");
        }
        for (String line : List.of(SECRET, "tls=" + SECRET, "tls.ca=" + SECRET, "session.expiry.seconds=0")) {
            source = withSettings(line);
            assertThatThrownBy(new Worker()::batch)
                    .hasMessageContaining("the settings file")
                    .hasMessageNotContaining(SECRET);
        }
    }

    @Test
    void aWrongPasswordFailsTheStreamAndTheRightOneConnects() throws Exception {
        String salt = "twelve bytes";
        byte[] hash = MessageDigest.getInstance("SHA-512").digest((SECRET + salt).getBytes(UTF_8));
        String entry = "ada:$6$" + base64(salt.getBytes(UTF_8)) + "$" + base64(hash) + "\n";
        startBroker("password_file " + Files.writeString(directory.resolve("users"), entry));

        source = withSettings("username=ada", "password=not-" + SECRET);
        assertThatThrownBy(new Worker()::batch)
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("NOT_AUTHORIZED")
                .hasMessageNotContaining(SECRET);
        source = withSettings("username=ada", "password=" + SECRET);
        new Worker().batch();
        assertThat(stream.last).hasSize(1);
    }

    @Test
    void aBrokerThatGrantsOnlyQos0IsRefused() throws Exception {
        startBroker("max_qos 0");

        assertThatThrownBy(() -> new Worker().readUpTo("nothing")).hasMessageContaining("needs QoS 1");
    }

    @Test
    void tlsChecksTheBrokerAndShowsTheClientsCertificate() throws Exception {
        Path store = directory.resolve("keys.p12");
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String options =
                " -genkeypair -alias own -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -ext bc:c -storepass ";
        List<String> command = new ArrayList<>(List.of(keytool, "-keystore", store.toString()));
        command.addAll(List.of((options + SECRET).strip().split(" ")));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance(store.toFile(), SECRET.toCharArray());
        Path certificate = pem("CERTIFICATE", keys.getCertificate("own").getEncoded());
        Path key = pem("PRIVATE KEY", keys.getKey("own", SECRET.toCharArray()).getEncoded());
        startBroker("cafile " + certificate, "certfile " + certificate, "keyfile " + key, "require_certificate true");

        source = withSettings("tls=true");
        assertThatThrownBy(new Worker()::batch).hasMessageContaining("does not accept the broker's certificate");
        source = withSettings(
                "tls=true", "tls.ca=" + certificate, "tls.keystore=" + store, "tls.keystore.password=" + SECRET);
        new Worker().batch();
        assertThat(stream.last).hasSize(1);
    }

    private Path pem(String kind, byte[] bytes) throws IOException {
        return Files.writeString(
                directory.resolve(kind.replace(' ', '-')),
                "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + kind
                        + "-----\n");
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }
}
