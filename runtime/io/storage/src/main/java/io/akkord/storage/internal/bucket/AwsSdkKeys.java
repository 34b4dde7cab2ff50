package io.akkord.storage.internal.bucket;

import io.akkord.api.internal.Redaction;
import io.akkord.storage.internal.store.Unavailable;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkServiceException;

/** Gets a role's keys from a provider of the AWS SDK, which caches them and renews them before they expire. */
record AwsSdkKeys(AwsRole role, String region) implements Service.TemporaryKeys {
    private static final Map<AwsSdkKeys, AwsCredentialsProvider> PROVIDERS = new ConcurrentHashMap<>();

    @Override
    public Map<String, String> current() throws IOException {
        AwsCredentials keys;
        try {
            keys = PROVIDERS
                    .computeIfAbsent(this, _ -> new AwsProviders(role, region).provider())
                    .resolveCredentials();
        } catch (RuntimeException e) {
            // The next try reads the files again, which a new login may have changed.
            PROVIDERS.remove(this);
            throw explained(e);
        }
        Map<String, String> options =
                new HashMap<>(Map.of("access_key_id", keys.accessKeyId(), "secret_access_key", keys.secretAccessKey()));
        if (keys instanceof AwsSessionCredentials session) {
            options.put("session_token", session.sessionToken());
        }
        return options;
    }

    /** The cause is not kept, because a parser's message may quote the keys. */
    private IOException explained(RuntimeException failure) {
        Set<String> reasons = new LinkedHashSet<>();
        boolean mayPass = false;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message =
                    Objects.toString(cause.getMessage(), "").lines().findFirst().orElse("");
            reasons.add(
                    cause.toString().contains("jackson")
                            ? "The answer is not valid JSON."
                            : Redaction.message(message));
            mayPass |= cause instanceof SocketException
                    || cause instanceof SocketTimeoutException
                    || (cause instanceof SdkServiceException refusal
                            && (refusal.statusCode() >= 500 || refusal.isThrottlingException()));
        }
        String why = String.join(" ", reasons) + (role.identity().contains("sso_") ? "; run 'aws sso login'" : "");
        return mayPass
                ? new Unavailable("for " + role, why)
                : new IOException("Cannot get AWS credentials for " + role + ": " + why);
    }
}
