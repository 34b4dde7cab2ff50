package io.akkord.stream.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.protobuf.BytesValue;
import com.google.protobuf.StringValue;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a user of Confluent's serializers expects of names, contexts and settings. */
class RegistrySettingsTest {

    private static final String PAID = """
            {"type": "record", "name": "Paid", "fields": [{"name": "user_id", "type": "long"}]}""";
    private static final String LATEST = "auto.register.schemas=false\nuse.latest.version=true\n";
    private static final byte[] SEVEN = {0, 0, 0, 0, 1, 14};

    record Paid(long userId) {}

    record Renamed(@JsonProperty("user_id") long payer) {}

    record Wider(long userId, long cents) {}

    record Texts(String userId) {}

    record Empty() {}

    private RegistryMock mock;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws IOException {
        mock = new RegistryMock();
    }

    @AfterEach
    void stop() {
        mock.close();
    }

    private SchemaRegistry with(String settings) throws IOException {
        return SchemaRegistry.at(mock.url())
                .withSettings(Files.writeString(Files.createTempFile(directory, "", ""), settings)
                        .toString());
    }

    @Test
    void aComponentIsWrittenToTheFieldFromWhichItIsRead() throws IOException {
        SchemaRegistry registry = with("");

        for (Record value : List.of(new Paid(7), new Renamed(7))) {
            assertThat(registry.writeAvro("paid", PAID, value)).isEqualTo(SEVEN);
            assertThat(registry.readAvro(SEVEN, value.getClass())).isEqualTo(value);
        }
    }

    @Test
    void aClassThatDoesNotFitTheSchemaIsNoFaultOfARecord() {
        Map.of(new Wider(7, 1), "no field for cents", new Empty(), "needs a value", new Texts("7"), "type String")
                .forEach((value, cause) -> assertThatThrownBy(() -> with("").writeAvro("paid", PAID, value))
                        .isInstanceOf(StreamException.class)
                        .hasMessageContaining(cause));
    }

    @Test
    void referencesAreFoundInTheContextOfTheirSchemaEvenIfTheyAreDeleted() throws IOException {
        mock.add(Map.of("schema", PAID));
        mock.add(Map.of(
                "subject",
                ":.eu:outer",
                "schema",
                "[\"Paid\"]",
                "references",
                List.of(Map.of("name", "Paid", "subject", "paid", "version", 1))));

        assertThat(with("").readAvro("outer", new byte[] {0, 0, 0, 0, 2, 0, 14}, Paid.class))
                .isEqualTo(new Paid(7));
        assertThat(mock.requests)
                .containsExactly("/schemas/ids/2?subject=outer", "/subjects/%3A.eu%3Apaid/versions/1?deleted=true");
    }

    @Test
    void theSameIdIsAnotherSchemaInAnotherContext() throws IOException {
        SchemaRegistry registry = with("");
        mock.add(Map.of("schema", "\"long\""));
        assertThat(registry.readAvro(":.eu:a", SEVEN, Long.class)).isEqualTo(7);
        mock.schemas.clear();
        mock.add(Map.of("schema", PAID));

        assertThat(registry.readAvro(":.us:a", SEVEN, Paid.class)).isEqualTo(new Paid(7));
    }

    @Test
    void avroIsWrittenWithTheLatestVersionIfThatIsCompatible() throws IOException {
        mock.add(Map.of("schema", PAID));
        mock.add(Map.of("schema", PAID.replace("}]", "}, {\"name\": \"cents\", \"type\": \"int\", \"default\": 1}]")));
        byte[] latest = {0, 0, 0, 0, 2, 14, 2};
        String other = PAID.replace("long", "string");

        assertThat(with(LATEST).writeAvro("paid", PAID, new Paid(7))).isEqualTo(latest);
        assertThatThrownBy(() -> with(LATEST).writeAvro("paid", other, new Paid(7)))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("not compatible");
        assertThat(with(LATEST + "latest.compatibility.strict=false").writeAvro("paid", other, new Paid(7)))
                .isEqualTo(latest);
    }

    @Test
    void protobufIsWrittenWithTheIndexesOfTheLatestVersion() throws IOException {
        mock.add(Map.of("schemaType", "PROTOBUF", "schema", "message A {} message StringValue { string value = 1; }"));

        assertThat(with(LATEST).writeProtobuf("names", StringValue.of(""))).containsExactly(0, 0, 0, 0, 1, 2, 2);
        assertThatThrownBy(() -> with(LATEST).writeProtobuf("names", BytesValue.getDefaultInstance()))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("no message BytesValue");
    }

    @ParameterizedTest
    @CsvSource({
        "bearer.auth.credentials.source=OAUTHBEARER|bearer.auth.client.secret=Zebra, OAuth is not supported",
        "bearer.auth.client.secret=Zebra, neither is OAuth",
        "basic.auth.credentials.source=SASL_INHERIT, can only be USER_INFO",
        "use.schema.id=3, use.schema.id",
        "use.latest.version=true, auto.register.schemas=false",
        "auto.register.schemas=no, neither true nor false",
        "schema.registry.url=http://ada:Zebra@127.0.0.1:1, differs",
        "schema.registry.ssl.truststore.password=Zebra, https",
        "basic.auth.user.info=ada:Zebra|bearer.auth.token=Zebra, both",
        "basic.auth.user.info=ada:|Zebra, a line without"
    })
    void aSettingThatWouldBeIgnoredIsRefused(String lines, String cause) {
        assertThatThrownBy(() -> with(lines.replace('|', '\n')).readAvro(SEVEN, Paid.class))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining("Zebra");
        assertThat(mock.requests).isEmpty();
    }

    @Test
    void theSettingsThatConfluentGivesItsUsersAreAccepted() throws IOException {
        mock.authorization = "Basic YWRhOlplYnJh";

        with("schema.registry.url=" + mock.url() + "\nbasic.auth.credentials.source=USER_INFO\n"
                        + "schema.registry.basic.auth.user.info=ada:Zebra\nnormalize.schemas=true")
                .writeAvro("paid", PAID, new Paid(7));

        assertThat(mock.requests).containsExactly("/subjects/paid/versions?normalize=true");
    }

    @Test
    void theKeyStoreAndTheTrustStoreComeFromTheSettings() throws Exception {
        Path store = directory.resolve("store.p12");
        mock.close();
        mock = new RegistryMock(mutualTls(store));
        mock.add(Map.of("schema", PAID));
        String settings = "ssl.#store.type=PKCS12\nssl.#store.password=secret\nschema.registry.ssl.#store.location="
                + store.toString().replace('\\', '/') + "\n";

        assertThatThrownBy(() -> with("").readAvro(SEVEN, Paid.class))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("not trusted");
        assertThatThrownBy(() -> with(settings.replace("#", "trust").replace("secret", "Zebra"))
                        .readAvro(SEVEN, Paid.class))
                .isInstanceOf(StreamException.class)
                .hasMessageNotContaining("Zebra");
        assertThat(with(settings.replace("#", "trust") + settings.replace("#", "key"))
                        .readAvro(SEVEN, Paid.class))
                .isEqualTo(new Paid(7));
    }

    /** Both sides use the same self-signed certificate. */
    private static HttpsServer mutualTls(Path file) throws Exception {
        List<String> keytool = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", file.toString()));
        keytool.addAll(
                List.of("-genkeypair -keyalg EC -storepass secret -dname CN=test -ext san=ip:127.0.0.1".split(" ")));
        assertThat(new ProcessBuilder(keytool).start().waitFor()).isZero();
        KeyStore store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context) {
            @Override
            public void configure(HttpsParameters connection) {
                SSLParameters parameters = context.getDefaultSSLParameters();
                parameters.setNeedClientAuth(true);
                connection.setSSLParameters(parameters);
            }
        });
        return server;
    }
}
