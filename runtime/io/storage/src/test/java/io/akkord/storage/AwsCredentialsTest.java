package io.akkord.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.akkord.storage.internal.testkit.MockS3;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every address that the AWS SDK may ask is a server of this test, on loopback. */
class AwsCredentialsTest {
    private final List<Setting> settings = new ArrayList<>();
    private final List<String> asked = new CopyOnWriteArrayList<>();
    private volatile Duration lifetime = Duration.ofHours(1);
    private MockS3 bucket;
    private HttpServer issuer;
    private String address;

    @TempDir
    Path home;

    @BeforeEach
    void start() throws IOException {
        bucket = new MockS3();
        bucket.put("a", new byte[2]);
        issuer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext("/", this::issue);
        issuer.start();
        address = "http://127.0.0.1:" + issuer.getAddress().getPort();
        Stream.of(
                        "ACCESS_KEY_ID",
                        "SECRET_ACCESS_KEY",
                        "WEB_IDENTITY_TOKEN_FILE",
                        "EC2_METADATA_DISABLED",
                        "CONTAINER_CREDENTIALS_RELATIVE_URI",
                        "CONTAINER_CREDENTIALS_FULL_URI")
                .forEach(name -> set("AWS_" + name, ""));
        Stream.of(
                        "AWS_ENDPOINT_URL_STS",
                        "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                        "aws.ec2MetadataServiceEndpoint",
                        "aws.containerServiceEndpoint",
                        "aws.endpointUrl")
                .forEach(name -> set(name, address));
        set("AWS_CONFIG_FILE", home.resolve("config"));
    }

    @AfterEach
    void stop() {
        settings.forEach(Setting::close);
        issuer.stop(0);
        bucket.close();
    }

    @Test
    void theMetadataAddressIsAskedOnlyAfterAVariableHasSaidSo() throws IOException {
        assertThat(keysOfARead()).containsOnly("");
        assertThat(asked).isEmpty();
        set("AWS_EC2_METADATA_DISABLED", "false");
        assertThat(keysOfARead()).containsOnly("key" + asked.size());
    }

    @Test
    void aContainerPresentsItsTokenAndItsKeysAreKept() throws IOException {
        set("AWS_CONTAINER_CREDENTIALS_FULL_URI", address + "/pod");
        set("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", Files.writeString(home.resolve("token"), "of-pod"));
        assertThat(keysOfARead()).containsOnly("key1");
        assertThat(asked).singleElement().asString().contains("/pod", "of-pod");
    }

    @Test
    void keysAreRenewedBeforeTheyExpire() throws IOException {
        set("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "/task");
        lifetime = Duration.ofSeconds(30);
        assertThat(keysOfARead()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aChainOfRolesBeginsWithTheKeysOfAProcess() throws IOException {
        Files.writeString(home.resolve("config"), """
                [default]
                role_arn = reader
                external_id = agreed
                source_profile = hub
                [profile hub]
                role_arn = hub
                source_profile = tool
                [profile tool]
                credential_process = echo '{"Version":1,"AccessKeyId":"of-tool","SecretAccessKey":"s"}'
                """);
        assertThat(keysOfARead()).containsOnly("key2");
        assertThat(asked).hasSize(2);
        assertThat(asked.get(0)).contains("Credential=of-tool/", "RoleArn=hub");
        assertThat(asked.get(1)).contains("Credential=key1/", "RoleArn=reader", "ExternalId=agreed");
    }

    @Test
    void aWebIdentityIsExchangedForKeys() throws IOException {
        set("AWS_WEB_IDENTITY_TOKEN_FILE", Files.writeString(home.resolve("token"), "of-pod"));
        set("AWS_ROLE_ARN", "reader");
        assertThat(keysOfARead()).containsOnly("key1");
        assertThat(asked).singleElement().asString().contains("WebIdentityToken=of-pod");
    }

    @ParameterizedTest
    @CsvSource({
        "credential_process = echo Zebra, not valid JSON",
        "role_arn = r, set source_profile",
        "sso_session = firm, aws sso login"
    })
    void aProfileThatGivesNoKeysIsNamedWithoutWhatItsProcessPrinted(String line, String advice) throws IOException {
        Files.writeString(home.resolve("config"), "[default]\n" + line);
        assertThatThrownBy(this::keysOfARead)
                .hasMessageContainingAll("the profile 'default'", advice)
                .hasMessageNotContaining("Zebra")
                .hasNoCause();
        assertThat(bucket.requests()).isEmpty();
    }

    private List<String> keysOfARead() throws IOException {
        bucket.resetCounts();
        Storage storage = Storage.unguarded();
        assertThat(storage.read(storage.stat(MockS3.BUCKET + "/a"), 0, 2)).hasSize(2);
        return bucket.requests().stream().map(MockS3.Request::accessKey).toList();
    }

    private void set(String name, Object value) {
        settings.add(0, Setting.of(name, value));
    }

    private void issue(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
        asked.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization") + " " + form);
        String answer = form.isEmpty() ? """
                {"AccessKeyId":"key%s","SecretAccessKey":"secret","Token":"token","Expiration":"%s"}""" : """
                <%3$sResponse><%3$sResult><Credentials><AccessKeyId>key%1$s</AccessKeyId>
                <SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken>
                <Expiration>%2$s</Expiration></Credentials></%3$sResult></%3$sResponse>""";
        String body = path.matches(".*(/token|credentials/)")
                ? "name"
                : answer.formatted(
                        asked.size(), Instant.now().plus(lifetime), form.replaceFirst(".*Action=(\\w+).*", "$1"));
        exchange.sendResponseHeaders(200, body.length());
        exchange.getResponseBody().write(body.getBytes(UTF_8));
        exchange.close();
    }
}
