package io.akkord.storage.internal.bucket;

import io.akkord.api.internal.Redaction;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How to reach one bucket, in OpenDAL's words.
 *
 * @param identity who asks, for messages: "the key of AWS_ACCESS_KEY_ID"
 * @param keys gives the options that expire, if there are any
 */
public record Service(
        String kind,
        Map<String, String> options,
        String identity,
        Rights rights,
        @Nullable TemporaryKeys keys) {
    private static final Pattern SECRET = Pattern.compile("key|token");

    /** What the owner of a bucket grants, by the names that its provider has for it. */
    public record Rights(String read, String list, String write, String delete) {}

    /** Credentials that are renewed before they expire. For any thread. */
    public interface TemporaryKeys {
        Map<String, String> current() throws IOException;
    }

    Service(String kind, Map<String, String> options, String identity, Rights rights) {
        this(kind, options, identity, rights, null);
    }

    public Service {
        options = Map.copyOf(options);
    }

    /** Returns the service with all options that the next request needs. */
    Service withCurrentKeys() throws IOException {
        if (keys == null) {
            return this;
        }
        Map<String, String> all = new HashMap<>(options);
        all.putAll(keys.current());
        return new Service(kind, all, identity, rights);
    }

    String server() {
        return Redaction.address(options.getOrDefault("endpoint", kind));
    }

    String withoutSecrets(String text) throws IOException {
        String rest = Redaction.message(text);
        for (Map.Entry<String, String> option : withCurrentKeys().options.entrySet()) {
            if (SECRET.matcher(option.getKey()).find()) {
                rest = rest.replace(option.getValue(), Redaction.MASK);
            }
        }
        return rest;
    }

    @Override
    public String toString() {
        return server() + " with " + identity;
    }
}
