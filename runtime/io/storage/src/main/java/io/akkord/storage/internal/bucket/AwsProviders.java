package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Variables;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.StsClientBuilder;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Composes the credential providers of the AWS SDK. Its default chain is not used, and neither is its own way to assume the role of
 * a profile, because both ask the metadata address of EC2 without being told to: for credentials, or for the region.
 */
record AwsProviders(AwsRole role, String region) {
    private static final String SESSION_NAME = "akkord";

    /** The system properties of the SDK that {@link #passOn} has set. */
    private static final Set<String> PASSED_ON = new HashSet<>();

    /** @throws IllegalArgumentException if the configuration is incomplete */
    AwsCredentialsProvider provider() {
        Variables variables = role.variables();
        return switch (role.kind()) {
            case WEB_IDENTITY -> webIdentity(key -> variables.first("AWS_" + key.toUpperCase(Locale.ROOT)));
            case PROFILE -> ofProfile(0);
            case CONTAINER -> container();
            case MACHINE -> machine();
        };
    }

    private AwsCredentialsProvider ofProfile(int index) {
        AwsProfile profile = role.profiles().get(index);
        if (profile.get("role_arn").isPresent()) {
            return profile.get("web_identity_token_file").isPresent()
                    ? webIdentity(profile::get)
                    : assumed(profile, sourceOf(index));
        }
        if (profile.get("sso_session").or(() -> profile.get("sso_start_url")).isPresent()) {
            ProfileFile config = ProfileFile.builder()
                    .type(ProfileFile.Type.CONFIGURATION)
                    .content(AwsProfile.configFile(role.variables()))
                    .build();
            return ProfileCredentialsProvider.builder()
                    .profileFile(config)
                    .profileName(profile.name())
                    .build();
        }
        return profile.get("credential_process").map(AwsProviders::process).orElseGet(() -> keys(profile::get));
    }

    private AwsCredentialsProvider sourceOf(int index) {
        if (index + 1 < role.profiles().size()) {
            return ofProfile(index + 1);
        }
        return switch (role.profiles().get(index).get("credential_source").orElse("")) {
            case "EcsContainer" -> container();
            case "Ec2InstanceMetadata" -> machine();
            default ->
                throw new IllegalArgumentException(
                        "set source_profile, or set credential_source to EcsContainer or Ec2InstanceMetadata");
        };
    }

    private AwsCredentialsProvider assumed(AwsProfile profile, AwsCredentialsProvider source) {
        if (profile.get("mfa_serial").isPresent()) {
            throw new IllegalArgumentException(
                    "a worker cannot ask for the code of an mfa_serial; set the variables that"
                            + " 'aws configure export-credentials --format env' prints");
        }
        return StsAssumeRoleCredentialsProvider.builder()
                .stsClient(sts(source))
                .refreshRequest(request -> {
                    request.roleArn(required(profile::get, "role_arn"))
                            .roleSessionName(profile.get("role_session_name").orElse(SESSION_NAME));
                    profile.get("external_id").ifPresent(request::externalId);
                    profile.get("duration_seconds").map(Integer::valueOf).ifPresent(request::durationSeconds);
                })
                .build();
    }

    private AwsCredentialsProvider webIdentity(Function<String, Optional<String>> settings) {
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(sts(AnonymousCredentialsProvider.create()))
                .roleArn(required(settings, "role_arn"))
                .roleSessionName(settings.apply("role_session_name").orElse(SESSION_NAME))
                .webIdentityTokenFile(Path.of(required(settings, "web_identity_token_file")))
                .build();
    }

    private StsClient sts(AwsCredentialsProvider caller) {
        StsClientBuilder client = StsClient.builder()
                .region(Region.of(region))
                .defaultsMode(DefaultsMode.STANDARD)
                .credentialsProvider(caller)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .socketTimeout(role.variables().timeout()));
        role.variables()
                .first("AWS_ENDPOINT_URL_STS", "AWS_ENDPOINT_URL")
                .or(() -> role.profiles().stream().findFirst().flatMap(profile -> profile.get("endpoint_url")))
                .map(URI::create)
                .ifPresent(client::endpointOverride);
        return client.build();
    }

    private AwsCredentialsProvider container() {
        passOn(
                SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_RELATIVE_URI,
                SdkSystemSetting.AWS_CONTAINER_CREDENTIALS_FULL_URI,
                SdkSystemSetting.AWS_CONTAINER_AUTHORIZATION_TOKEN,
                SdkSystemSetting.AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE);
        return ContainerCredentialsProvider.builder().build();
    }

    private AwsCredentialsProvider machine() {
        passOn(SdkSystemSetting.AWS_EC2_METADATA_DISABLED, SdkSystemSetting.AWS_EC2_METADATA_SERVICE_ENDPOINT);
        return InstanceProfileCredentialsProvider.create();
    }

    /** Akkord also takes a variable as a system property of the same name, which the SDK expects under another. */
    private void passOn(SdkSystemSetting... settings) {
        synchronized (PASSED_ON) {
            for (SdkSystemSetting setting : settings) {
                String value = role.values().get(setting.environmentVariable());
                if (value != null && !value.equals(System.getenv(setting.environmentVariable()))) {
                    System.setProperty(setting.property(), value);
                    PASSED_ON.add(setting.property());
                } else if (PASSED_ON.remove(setting.property())) {
                    System.clearProperty(setting.property());
                }
            }
        }
    }

    @SuppressWarnings("deprecation") // A profile holds a command line for the shell, and not a list of arguments.
    private static AwsCredentialsProvider process(String command) {
        return ProcessCredentialsProvider.builder().command(command).build();
    }

    private static AwsCredentialsProvider keys(Function<String, Optional<String>> settings) {
        String id = required(settings, "aws_access_key_id");
        String secret = required(settings, "aws_secret_access_key");
        return StaticCredentialsProvider.create(settings.apply("aws_session_token")
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, secret, token))
                .orElseGet(() -> AwsBasicCredentials.create(id, secret)));
    }

    private static String required(Function<String, Optional<String>> settings, String key) {
        return settings.apply(key).orElseThrow(() -> new IllegalArgumentException(key + " is not set"));
    }
}
