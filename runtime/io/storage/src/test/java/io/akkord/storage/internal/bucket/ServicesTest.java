package io.akkord.storage.internal.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.store.OutageWaits;
import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What OpenDAL would be told; no request is made. */
class ServicesTest {
    @TempDir
    Path home;

    private final Map<String, String> set = new HashMap<>();
    private final Variables variables = new Variables(set::get);

    @BeforeEach
    void makeHome() throws IOException {
        set.put("HOME", Files.createDirectory(home.resolve(".aws")).getParent().toString());
    }

    @Test
    void noMetadataAddressIsAskedUnlessAVariableSaysSo() throws IOException {
        assertThat(s3()).containsEntry("disable_ec2_metadata", "true").containsEntry("allow_anonymous", "true");
        assertThat(Google.service("b", variables).options()).containsEntry("disable_vm_metadata", "true");
        assertThat(S3.service("b", variables).keys()).isNull();
        set.put("AZURE_STORAGE_ACCOUNT", "account");
        assertThatThrownBy(() -> Azure.service("b", variables)).hasMessageContaining("AZURE_STORAGE_KEY");

        set.putAll(Map.of("AWS_EC2_METADATA_DISABLED", "false", "NO_GCE_CHECK", "false"));
        assertThat(S3.service("b", variables).identity()).isEqualTo("the role of this machine");
        assertThat(Google.service("b", variables).options()).doesNotContainKey("disable_vm_metadata");
    }

    @Test
    void keysComeFromTheVariablesOrElseTheProfileAndAreNeverMixed() throws IOException {
        Files.writeString(home.resolve(".aws/config"), "[default]\nregion=a\n[profile work]\nregion = eu-west-1\n");
        Files.writeString(
                home.resolve(".aws/credentials"),
                "# mine\n[work]\naws_access_key_id = id\naws_secret_access_key = se=cret\naws_session_token = t\n");
        set.put("AWS_PROFILE", "work");

        assertThat(s3())
                .containsEntry("region", "eu-west-1")
                .containsEntry("secret_access_key", "se=cret")
                .containsEntry("session_token", "t");
        assertThat(S3.service("b", variables).toString()).contains("'work'").doesNotContain("se=cret");

        set.put("AWS_ACCESS_KEY_ID", "other");
        assertThatThrownBy(this::s3).hasMessageContaining("set both");
        set.put("AWS_SECRET_ACCESS_KEY", "its own");
        assertThat(s3()).containsEntry("access_key_id", "other").doesNotContainKey("session_token");
    }

    @Test
    void aProfileThatIsMissingOrIsItsOwnSourceWithoutKeysIsNamed() throws IOException {
        set.put("AWS_PROFILE", "work");
        assertThatThrownBy(this::s3).hasMessageContainingAll("'work'", ".aws/credentials");

        Files.writeString(home.resolve(".aws/config"), "[profile work]\nrole_arn = r\nsource_profile = work\n");
        assertThatThrownBy(this::s3).hasMessageContainingAll("source_profile", "leads back");
    }

    @Test
    void aConnectionStringWinsAndItsSignatureIsInNoMessage() throws IOException {
        set.put("AZURE_STORAGE_KEY", "other");
        set.put(
                "AZURE_STORAGE_CONNECTION_STRING",
                "BlobEndpoint=http://127.0.0.1:1/a;SharedAccessSignature=sig=c2VjcmV0");
        Service service = Azure.service("b", variables);

        assertThat(service.options()).containsEntry("sas_token", "sig=c2VjcmV0").doesNotContainKey("account_key");
        assertThat(service.withoutSecrets("(http://127.0.0.1:1/a/b?x=1&sig=c2V%6AcmV0) and sig=c2VjcmV0"))
                .isEqualTo("(http://127.0.0.1:1/a/b) and ***");
    }

    @Test
    void aUrlMayNameOnlyTheAzureAccountWhoseCredentialsAreSet() throws IOException {
        set.putAll(Map.of("AZURE_STORAGE_ACCOUNT", "firm", "AZURE_STORAGE_SAS_TOKEN", "sig=x"));
        assertThat(Azure.service("shop.firm.blob.core.windows.net", variables))
                .isEqualTo(Azure.service("shop", variables));
        assertThatThrownBy(() -> Azure.service("shop.other.blob.core.windows.net", variables))
                .hasMessageContainingAll("'other'", "AZURE_STORAGE_ACCOUNT");
    }

    @Test
    void withoutOpenDalOrTheAwsSdkTheDependencyIsNamed() throws Exception {
        URL[] onlyStorage = {S3.class.getProtectionDomain().getCodeSource().getLocation()};
        try (URLClassLoader classes = new URLClassLoader(onlyStorage, ClassLoader.getPlatformClassLoader())) {
            Class<?> kind = classes.loadClass(Variables.class.getName());
            Object theirs = kind.getConstructors()[0].newInstance(variables.values());
            set.put("AWS_ENDPOINT_URL", "http://127.0.0.1:1");
            Object service = classes.loadClass(S3.class.getName())
                    .getMethod("service", String.class, kind)
                    .invoke(null, "b", theirs);

            assertThatThrownBy(() -> classes.loadClass(BucketStore.class.getName())
                            .getMethod("of", service.getClass(), kind, classes.loadClass(OutageWaits.class.getName()))
                            .invoke(null, service, theirs, null))
                    .cause()
                    .hasMessageContaining("<artifactId>opendal</artifactId>");
            Files.writeString(home.resolve(".aws/config"), "[default]\nsso_session = firm\n");
            assertThatThrownBy(() -> classes.loadClass(S3.class.getName())
                            .getMethod("service", String.class, kind)
                            .invoke(null, "b", theirs))
                    .cause()
                    .hasMessageContainingAll("sso_session", "software.amazon.awssdk");
        }
    }

    private Map<String, String> s3() throws IOException {
        return S3.service("b", variables).options();
    }
}
