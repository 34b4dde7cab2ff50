package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Google Cloud Storage. */
public final class Google {
    private static final Service.Rights RIGHTS = new Service.Rights(
            "storage.objects.get", "storage.objects.list", "storage.objects.create", "storage.objects.delete");

    private Google() {}

    public static Service service(String bucket, Variables variables) throws IOException {
        String endpoint = variables.first("STORAGE_EMULATOR_HOST").orElse("https://storage.googleapis.com");
        Map<String, String> options = new HashMap<>(Map.of("bucket", bucket));
        options.put("endpoint", endpoint.contains("://") ? endpoint : "http://" + endpoint);
        options.put("disable_config_load", "true");
        options.put("disable_vm_metadata", "true");
        String identity = addCredentials(options, variables);
        return new Service("gcs", options, identity, RIGHTS);
    }

    private static String addCredentials(Map<String, String> options, Variables variables) throws IOException {
        Optional<String> token = variables.first("GOOGLE_OAUTH_ACCESS_TOKEN");
        if (token.isPresent()) {
            options.put("token", token.get());
            return "the token in GOOGLE_OAUTH_ACCESS_TOKEN";
        }
        Optional<String> file = variables.first("GOOGLE_APPLICATION_CREDENTIALS");
        if (file.isPresent()) {
            if (!Files.isReadable(Path.of(file.get()))) {
                // Without the value, which may be the key itself.
                throw new IOException("GOOGLE_APPLICATION_CREDENTIALS is not the path of a file that can be read");
            }
            options.put("credential_path", file.get());
            return "the account in " + file.get();
        }
        if (variables.first("NO_GCE_CHECK").orElse("").equalsIgnoreCase("false")) {
            options.remove("disable_vm_metadata");
            return "the account of this machine";
        }
        options.put("allow_anonymous", "true");
        return "no credentials (set GOOGLE_APPLICATION_CREDENTIALS, or for the account of this machine"
                + " NO_GCE_CHECK=false)";
    }
}
