package io.akkord.stream.mqtt;

import com.hivemq.client.mqtt.MqttClientSslConfig;
import com.hivemq.client.mqtt.mqtt5.message.auth.Mqtt5SimpleAuth;
import com.hivemq.client.mqtt.mqtt5.message.auth.Mqtt5SimpleAuthBuilder;
import io.akkord.storage.Storage;
import io.akkord.stream.internal.client.SettingsFile;
import io.akkord.stream.value.StreamException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** The content of a settings file. No message shows any of it, because a misplaced password can be a name or a value. */
final class ClientSettings {

    private static final String EXPIRY = "session.expiry.seconds";
    private static final String IDLE = "idle.disconnect.seconds";
    private static final List<String> NAMES = List.of(
            "username",
            "password",
            "tls",
            "tls.ca",
            "tls.keystore",
            "tls.keystore.password",
            EXPIRY,
            IDLE,
            "mosquitto");

    private final MqttTopics source;
    private final Properties values;

    private ClientSettings(MqttTopics source, Properties values) {
        this.source = source;
        this.values = values;
    }

    static ClientSettings of(MqttTopics source) throws IOException {
        ClientSettings settings = new ClientSettings(source, SettingsFile.read(source.settingsFile()));
        settings.check();
        return settings;
    }

    private void check() {
        if (!NAMES.containsAll(values.stringPropertyNames())) {
            throw refusal("has a property that is not among " + NAMES);
        }
        for (String name : values.stringPropertyNames()) {
            String value = values.getProperty(name, "").strip();
            if ((name.equals("tls") || name.equals("mosquitto")) && !value.matches("true|false")) {
                throw refusal("must set " + name + " to true or false");
            }
            if (name.endsWith(".seconds") && !value.matches("[1-9]\\d{0,8}")) {
                throw refusal("must set " + name + " to a number from 1 to 999999999");
            }
            if (name.startsWith("tls.") && !flag("tls").orElse(false)) {
                throw refusal("sets " + name + " without tls=true");
            }
        }
    }

    Duration sessionExpiry() {
        return seconds(EXPIRY).orElse(Duration.ofDays(7));
    }

    Duration idleTime() {
        return seconds(IDLE).orElse(Duration.ofMinutes(15));
    }

    BrokerKind broker() {
        return flag("mosquitto").map(BrokerKind::of).orElse(BrokerKind.UNKNOWN);
    }

    @Nullable
    Mqtt5SimpleAuth credentials() {
        Mqtt5SimpleAuthBuilder empty = Mqtt5SimpleAuth.builder();
        Mqtt5SimpleAuthBuilder.Complete named =
                text("username").map(empty::username).orElse(null);
        String password = text("password").orElse(null);
        if (password == null) {
            return named == null ? null : named.build();
        }
        return (named == null ? empty : named)
                .password(password.getBytes(StandardCharsets.UTF_8))
                .build();
    }

    @Nullable
    MqttClientSslConfig tls() throws IOException {
        if (!flag("tls").orElse(false)) {
            return null;
        }
        return MqttClientSslConfig.builder()
                .trustManagerFactory(trusted())
                .keyManagerFactory(identity())
                .build();
    }

    private @Nullable TrustManagerFactory trusted() throws IOException {
        byte[] pem = file("tls.ca").orElse(null);
        if (pem == null) {
            return null;
        }
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            for (Certificate each :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
                store.setCertificateEntry("ca" + store.size(), each);
            }
            if (store.size() == 0) {
                throw new CertificateException();
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return factory;
        } catch (GeneralSecurityException e) {
            throw refusal("must set tls.ca to a file with certificates in PEM format");
        }
    }

    private @Nullable KeyManagerFactory identity() throws IOException {
        byte[] bytes = file("tls.keystore").orElse(null);
        if (bytes == null) {
            return null;
        }
        char[] password = text("tls.keystore.password").orElse("").toCharArray();
        try {
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(new ByteArrayInputStream(bytes), password);
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, password);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw refusal("must set tls.keystore to a PKCS #12 file that tls.keystore.password opens");
        }
    }

    private Optional<byte[]> file(String name) throws IOException {
        Optional<String> path = text(name);
        if (path.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(MessageLog.bytesOf(Storage.guarded(), path.get().strip())
                .orElseThrow(() -> refusal("sets " + name + " to a file that does not exist")));
    }

    private Optional<String> text(String name) {
        return Optional.ofNullable(values.getProperty(name));
    }

    private Optional<Boolean> flag(String name) {
        return text(name).map(String::strip).map(Boolean::valueOf);
    }

    private Optional<Duration> seconds(String name) {
        return text(name).map(value -> Duration.ofSeconds(Long.parseLong(value.strip())));
    }

    private StreamException refusal(String problem) {
        return new StreamException(
                "the settings file of " + source.label() + " " + problem + "; correct it, and resume the stream");
    }
}
