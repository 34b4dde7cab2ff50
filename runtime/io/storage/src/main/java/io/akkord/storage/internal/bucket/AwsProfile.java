package io.akkord.storage.internal.bucket;

import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A section of the two files of AWS's tools. OpenDAL reads them too, but mixes their token with the keys of variables,
 * and takes a profile that is missing for none.
 */
record AwsProfile(String name, Map<String, String> values) {
    static AwsProfile chosen(Variables variables) throws IOException {
        return named(variables.first("AWS_PROFILE").orElse("default"), "AWS_PROFILE", variables);
    }

    /** Returns this profile and, in their order, those that provide the credentials for assuming its role. */
    List<AwsProfile> withSources(Variables variables) throws IOException {
        List<AwsProfile> chain = new ArrayList<>(List.of(this));
        for (AwsProfile last = this;
                last.get("role_arn").isPresent() && last.get("source_profile").isPresent(); ) {
            last = named(last.get("source_profile").orElseThrow(), "source_profile", variables);
            if (last.get("aws_access_key_id").isPresent()) {
                // A source with keys gives these even if it has a role, so that a profile may be its own source.
                last.values.remove("role_arn");
            }
            if (chain.contains(last)) {
                throw new IOException(
                        "The source_profile of " + last + " leads back to it; name a profile with credentials");
            }
            chain.add(last);
        }
        return chain;
    }

    static Path configFile(Variables variables) {
        return file(variables, "AWS_CONFIG_FILE", "config");
    }

    private static AwsProfile named(String name, String namedBy, Variables variables) throws IOException {
        Path config = configFile(variables);
        Path credentials = file(variables, "AWS_SHARED_CREDENTIALS_FILE", "credentials");
        Map<String, String> values = section(config, name);
        values.putAll(section(credentials, name));
        if (values.isEmpty() && !name.equals("default")) {
            throw new IOException(
                    namedBy + " is '" + name + "', which is neither in " + config + " nor in " + credentials);
        }
        return new AwsProfile(name, values);
    }

    Optional<String> get(String key) {
        return Optional.ofNullable(values.get(key)).filter(value -> !value.isEmpty());
    }

    private static Path file(Variables variables, String variable, String name) {
        String home = variables.first("HOME").orElse(System.getProperty("user.home"));
        return variables.first(variable).map(Path::of).orElse(Path.of(home, ".aws", name));
    }

    private static Map<String, String> section(Path file, String name) throws IOException {
        Map<String, String> values = new HashMap<>();
        boolean within = false;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] pair = line.strip().split("\\s*=\\s*", 2);
            if (pair[0].startsWith("[")) {
                within =
                        pair[0].replaceAll("^\\[\\s*(profile\\s+)?|\\s*].*", "").equals(name);
            } else if (within && pair.length == 2) {
                values.put(pair[0], pair[1]);
            }
        }
        return values;
    }

    @Override
    public String toString() {
        return "the profile '" + name + "'";
    }
}
