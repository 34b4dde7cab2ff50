package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Amazon S3, and all that speak like it. */
public final class S3 {
    private static final Service.Rights RIGHTS =
            new Service.Rights("s3:GetObject", "s3:ListBucket", "s3:PutObject", "s3:DeleteObject");
    private static final String ADD_SDK =
            "add the dependencies sts, sso, ssooidc and url-connection-client of software.amazon.awssdk";
    private static final boolean HAS_SDK = Stream.of(
                    "services/sts/StsClient", "http/urlconnection/UrlConnectionHttpClient")
            .allMatch(name -> S3.class.getResource("/software/amazon/awssdk/" + name + ".class") != null);

    private S3() {}

    public static Service service(String bucket, Variables variables) throws IOException {
        AwsProfile profile = AwsProfile.chosen(variables);
        String region = variables
                .first("AWS_REGION", "AWS_DEFAULT_REGION")
                .or(() -> profile.get("region"))
                .orElse("us-east-1");
        String endpoint = variables
                .first("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL")
                .or(() -> profile.get("endpoint_url"))
                .orElse("https://s3." + region + ".amazonaws.com");
        Map<String, String> options = new HashMap<>(Map.of("bucket", bucket, "region", region, "endpoint", endpoint));
        options.put("disable_config_load", "true");
        options.put("disable_ec2_metadata", "true");
        return withCredentials(options, variables, profile);
    }

    /** Takes them from one source only, and names it. Without the AWS SDK, OpenDAL serves the two kinds of roles that it knows. */
    private static Service withCredentials(Map<String, String> options, Variables variables, AwsProfile profile)
            throws IOException {
        if (addKeys(options, key -> variables.first(key.toUpperCase(Locale.ROOT)), "the variables")) {
            return fixed(options, "the key in AWS_ACCESS_KEY_ID");
        }
        if (variables.first("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
            AwsRole role = AwsRole.of(AwsRole.Kind.WEB_IDENTITY, "the role in AWS_ROLE_ARN", List.of(), variables);
            return HAS_SDK ? renewed(options, role) : byOpenDal(options, "disable_config_load", role);
        }
        for (String key : List.of("role_arn", "sso_session", "sso_start_url", "credential_process")) {
            if (profile.get(key).isPresent()) {
                if (!HAS_SDK) {
                    throw new IOException("To use the " + key + " of " + profile + ", " + ADD_SDK);
                }
                return renewed(
                        options,
                        AwsRole.of(
                                AwsRole.Kind.PROFILE,
                                "the " + key + " of " + profile,
                                profile.withSources(variables),
                                variables));
            }
        }
        return addKeys(options, profile::get, profile.toString())
                ? fixed(options, "the key of " + profile)
                : withRoleOfHost(options, variables);
    }

    private static Service withRoleOfHost(Map<String, String> options, Variables variables) {
        Optional<String> container = Stream.of(
                        "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                .filter(name -> variables.first(name).isPresent())
                .findFirst()
                .map(name -> "the container's role from " + name);
        if (container.isPresent() && HAS_SDK) {
            return renewed(options, AwsRole.of(AwsRole.Kind.CONTAINER, container.get(), List.of(), variables));
        }
        if (variables.first("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("false")) {
            AwsRole role = AwsRole.of(AwsRole.Kind.MACHINE, "the role of this machine", List.of(), variables);
            return HAS_SDK ? renewed(options, role) : byOpenDal(options, "disable_ec2_metadata", role);
        }
        options.put("allow_anonymous", "true");
        String advice = container
                .map(role -> "to use " + role + ", " + ADD_SDK)
                .orElse("set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE, or for the role of"
                        + " this machine AWS_EC2_METADATA_DISABLED=false");
        return fixed(options, "no credentials (" + advice + ")");
    }

    private static Service fixed(Map<String, String> options, String identity) {
        return new Service("s3", options, identity, RIGHTS);
    }

    private static Service byOpenDal(Map<String, String> options, String restriction, AwsRole role) {
        options.remove(restriction);
        return fixed(options, role.identity());
    }

    private static Service renewed(Map<String, String> options, AwsRole role) {
        return new Service(
                "s3",
                options,
                role.identity(),
                RIGHTS,
                new AwsSdkKeys(role, Objects.requireNonNull(options.get("region"))));
    }

    private static boolean addKeys(Map<String, String> options, Function<String, Optional<String>> source, String name)
            throws IOException {
        Optional<String> id = source.apply("aws_access_key_id");
        Optional<String> secret = source.apply("aws_secret_access_key");
        if (id.isEmpty() && secret.isEmpty()) {
            return false;
        }
        if (id.isEmpty() || secret.isEmpty()) {
            throw new IOException(
                    "Only one of AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY is in " + name + "; set both");
        }
        options.put("access_key_id", id.get());
        options.put("secret_access_key", secret.get());
        source.apply("aws_session_token").ifPresent(token -> options.put("session_token", token));
        return true;
    }
}
