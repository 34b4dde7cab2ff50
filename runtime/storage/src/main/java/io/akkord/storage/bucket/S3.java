package io.akkord.storage.bucket;

import io.akkord.storage.store.Variables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Amazon S3, and all that speak like it. */
public final class S3 {
    private static final Service.Rights RIGHTS =
            new Service.Rights("s3:GetObject", "s3:ListBucket", "s3:PutObject", "s3:DeleteObject");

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
        String identity = addCredentials(options, variables, profile);
        return new Service("s3", options, identity, RIGHTS);
    }

    /** Takes them from one source only, and names it. */
    private static String addCredentials(Map<String, String> options, Variables variables, AwsProfile profile)
            throws IOException {
        if (addKeys(options, key -> variables.first(key.toUpperCase(Locale.ROOT)), "the variables")) {
            return "the key in AWS_ACCESS_KEY_ID";
        }
        if (variables.first("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
            options.remove("disable_config_load");
            return "the role in AWS_ROLE_ARN";
        }
        for (String key : List.of("role_arn", "sso_session", "sso_start_url", "credential_process")) {
            if (profile.get(key).isPresent()) {
                throw new IOException("Of AWS, " + profile + " has " + key + ", but only keys are read from profiles;"
                        + " set the variables that 'aws configure export-credentials --format env' prints");
            }
        }
        if (addKeys(options, profile::get, profile.toString())) {
            return "the key of " + profile;
        }
        if (variables.first("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("false")) {
            options.remove("disable_ec2_metadata");
            return "the role of this machine";
        }
        options.put("allow_anonymous", "true");
        return "no credentials (set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE, or for the role of"
                + " this machine AWS_EC2_METADATA_DISABLED=false)";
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
