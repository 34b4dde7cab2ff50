package io.akkord.stream.internal.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.stream.internal.client.SettingsFile;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings of a registry, with the names and meanings of Confluent's serializers. Each one either has its effect or is refused.
 * No message shows a value, which may be a password.
 *
 * @param values by their names without the optional prefix
 */
record RegistrySettings(Map<String, String> values) {

    private static final String PREFIX = "schema.registry.";
    private static final String USER = "basic.auth.user.info";
    private static final String TOKEN = "bearer.auth.token";
    private static final String REGISTERS = "auto.register.schemas";
    private static final String LATEST = "use.latest.version";
    private static final String STRICT = "latest.compatibility.strict";
    private static final String NORMALIZES = "normalize.schemas";

    private static final Map<String, String> HEADERS = Map.of(
            "bearer.auth.logical.cluster", "target-sr-cluster",
            "bearer.auth.identity.pool.id", "Confluent-Identity-Pool-Id");

    /** These settings are only supported with one value. */
    private static final Map<String, String> FIXED = Map.of(
            "basic.auth.credentials.source", "USER_INFO",
            "bearer.auth.credentials.source", "STATIC_TOKEN",
            "ssl.endpoint.identification.algorithm", "https");

    private static final Set<String> FLAGS = Set.of(REGISTERS, LATEST, STRICT, NORMALIZES);

    private static final Set<String> TLS = Set.of(
            "ssl.protocol",
            "ssl.key.password",
            "ssl.keystore.type",
            "ssl.keystore.location",
            "ssl.keystore.password",
            "ssl.keystore.key",
            "ssl.keystore.certificate.chain",
            "ssl.truststore.type",
            "ssl.truststore.location",
            "ssl.truststore.password",
            "ssl.truststore.certificates");

    static RegistrySettings read(String url, Optional<String> file) throws IOException {
        Properties given = SettingsFile.read(file);
        Map<String, String> values = new TreeMap<>();
        for (String name : given.stringPropertyNames()) {
            String plain = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
            String value = given.getProperty(name);
            String other = values.put(plain, value);
            require(other == null || other.equals(value), shown(plain) + " twice, with different values; remove one");
        }
        RegistrySettings settings = new RegistrySettings(values);
        settings.check(url);
        return settings;
    }

    private void check(String url) {
        values.keySet().stream().filter(FIXED::containsKey).forEach(this::checkFixed);
        values.keySet().stream().filter(name -> !FIXED.containsKey(name)).forEach(name -> check(name, url));
        require(
                !values.containsKey(USER) || !values.containsKey(TOKEN),
                "both " + USER + " and " + TOKEN + "; remove one");
        require(
                !usesLatest() || !registers(),
                LATEST + "=true, which has no effect without " + REGISTERS + "=false; add that");
        require(tls().isEmpty() || url.startsWith("https:"), "settings for TLS, but the URL does not begin with https");
    }

    private void checkFixed(String name) {
        require(
                text(name).equalsIgnoreCase(FIXED.get(name)),
                "a value of " + name + " that is not supported; it can only be " + FIXED.get(name)
                        + (name.startsWith("bearer.") ? ". OAuth is not supported, so put a token into " + TOKEN : ""));
    }

    private void check(String name, String url) {
        if (FLAGS.contains(name)) {
            require(text(name).matches("(?i)true|false"), "a value of " + name + " that is neither true nor false");
        } else if (name.equals("url")) {
            require(
                    text(name).replaceFirst("/+$", "").equals(url),
                    "a " + PREFIX + "url that differs from " + url + ", which the program uses; remove it");
        } else {
            require(
                    name.equals(USER) || name.equals(TOKEN) || HEADERS.containsKey(name) || TLS.contains(name),
                    shown(name) + ", which is not supported"
                            + (name.startsWith("bearer.") ? ", and neither is OAuth" : "")
                            + "; remove it, and keep the settings of Kafka's clients in another file");
        }
    }

    /** The rest of a password that has slipped into a line of its own looks like a name. */
    private static String shown(String name) {
        return name.matches("[a-z]+(\\.[a-z]+)+") ? name : "a line without the name of a setting";
    }

    private static void require(boolean isValid, String otherwise) {
        if (!isValid) {
            throw new StreamException("The settings file of the schema registry has " + otherwise);
        }
    }

    boolean registers() {
        return flag(REGISTERS, true);
    }

    boolean usesLatest() {
        return flag(LATEST, false);
    }

    boolean isStrict() {
        return flag(STRICT, true);
    }

    boolean normalizes() {
        return flag(NORMALIZES, false);
    }

    Map<String, String> tls() {
        return values.entrySet().stream()
                .filter(setting -> TLS.contains(setting.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Map<String, String> headers() {
        Map<String, String> headers = new TreeMap<>();
        HEADERS.forEach((name, header) -> headers.put(header, word(name)));
        headers.values().removeIf(String::isEmpty);
        String user = values.get(USER);
        if (user != null) {
            headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
        } else if (values.containsKey(TOKEN)) {
            headers.put("Authorization", "Bearer " + word(TOKEN));
        }
        return headers;
    }

    /** The JDK would quote a header with a line break in its exception. */
    private String word(String name) {
        return text(name).replaceAll("\\s", "");
    }

    private boolean flag(String name, boolean otherwise) {
        return values.containsKey(name) ? Boolean.parseBoolean(text(name)) : otherwise;
    }

    private String text(String name) {
        return values.getOrDefault(name, "").strip();
    }
}
