package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Variables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * All that decides which temporary credentials a process gets from AWS. Equal roles share their credentials, and a change of a
 * variable or a profile counts at once.
 *
 * @param identity for messages
 * @param profiles the chosen profile and its sources, if the kind is {@code PROFILE}
 */
record AwsRole(Kind kind, String identity, List<AwsProfile> profiles, Map<String, String> values) {
    private static final List<String> VARIABLES = List.of(
            "AKKORD_STORAGE_TIMEOUT_SECONDS",
            "AWS_CONFIG_FILE",
            "AWS_CONTAINER_AUTHORIZATION_TOKEN",
            "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
            "AWS_CONTAINER_CREDENTIALS_FULL_URI",
            "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
            "AWS_EC2_METADATA_DISABLED",
            "AWS_EC2_METADATA_SERVICE_ENDPOINT",
            "AWS_ENDPOINT_URL",
            "AWS_ENDPOINT_URL_STS",
            "AWS_ROLE_ARN",
            "AWS_ROLE_SESSION_NAME",
            "AWS_WEB_IDENTITY_TOKEN_FILE",
            "HOME");

    enum Kind {
        WEB_IDENTITY,
        PROFILE,
        CONTAINER,
        MACHINE
    }

    static AwsRole of(Kind kind, String identity, List<AwsProfile> profiles, Variables variables) {
        Map<String, String> values = new HashMap<>();
        VARIABLES.forEach(name -> variables.first(name).ifPresent(value -> values.put(name, value)));
        return new AwsRole(kind, identity, profiles, values);
    }

    Variables variables() {
        return new Variables(values::get);
    }

    @Override
    public String toString() {
        return identity;
    }
}
