package io.akkord.jdbc;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.EncodedText;
import io.akkord.cluster.settings.HostPort;
import io.akkord.table.internal.source.sql.SqlScript;
import java.io.CharConversionException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a URL and its properties ask for. The URL wins.
 *
 * @param address the URL without its properties, which may hold secrets
 */
record ConnectionUrl(String address, SharedSession.Key session, Optional<String> init, String timeZone) {
    static final Map<String, String> PROPERTIES = new TreeMap<>(Map.of(
            "init", "Names a SQL script that each new connection runs, for example to create views.",
            "timeZone", "Sets the time zone of queries. The default is the time zone of the JVM.",
            "certs", "Names the directory that contains ca.pem, node.pem and node-key.pem for TLS.",
            "secretFile", "Names the file with the shared secret, for a cluster without certificates.",
            "tokenFile", "Names the file with your access token, for a cluster that has user accounts."));

    private static final Map<String, String> SETTINGS = Map.of(
            "certs",
            SharedSession.CERTIFICATES,
            "secretFile",
            "akkord.secret-file",
            "tokenFile",
            "akkord.access.token-file");
    private static final Pattern FORM =
            Pattern.compile("(" + AkkordDriver.PREFIX + "(?:local|//([^/?@;]+)/?)?)(?:\\?(.*))?");

    static ConnectionUrl parse(String url, Properties properties) {
        Matcher parts = FORM.matcher(url);
        if (!parts.matches()) {
            throw new SettingsException(
                    "the URL must be jdbc:akkord:local or jdbc:akkord://HOST:PORT, with any properties as ?NAME=VALUE&NAME=VALUE");
        }
        Map<String, String> given = new HashMap<>();
        // Tools add properties of their own, such as user, so only those of the URL must be known.
        properties.stringPropertyNames().forEach(name -> given.put(name, properties.getProperty(name)));
        for (String property : split(parts.group(3), "&")) {
            String[] pair = property.split("=", 2);
            if (pair.length < 2 || !(PROPERTIES.containsKey(pair[0]) || isSetting(pair[0]))) {
                throw new SettingsException("the URL has "
                        + (pair.length < 2 ? "a property without a value" : "the unknown property " + pair[0])
                        + "; there are " + PROPERTIES.keySet() + " and the settings akkord.*");
            }
            given.put(pair[0], URLDecoder.decode(pair[1].replace("+", "%2B"), StandardCharsets.UTF_8));
        }
        given.entrySet().removeIf(property -> property.getValue().isEmpty() && !isSetting(property.getKey()));
        Map<String, String> settings = new HashMap<>();
        given.forEach((name, value) -> settings.put(SETTINGS.getOrDefault(name, name), value));
        settings.keySet().removeIf(name -> !isSetting(name));
        return new ConnectionUrl(
                parts.group(1),
                new SharedSession.Key(
                        split(parts.group(2), ",").stream().map(HostPort::parse).toList(), Map.copyOf(settings)),
                Optional.ofNullable(given.get("init")),
                given.getOrDefault("timeZone", ZoneId.systemDefault().getId()));
    }

    private static boolean isSetting(String name) {
        return name.startsWith("akkord.");
    }

    private static List<String> split(@Nullable String text, String separator) {
        return text == null || text.isEmpty() ? List.of() : List.of(text.split(separator, -1));
    }

    List<String> initStatements() throws IOException {
        if (init.isEmpty()) {
            return List.of();
        }
        try {
            return SqlScript.statements(EncodedText.decode(Files.readAllBytes(Path.of(init.get()))));
        } catch (CharConversionException e) {
            throw new IOException("the init script " + init.get() + " " + e.getMessage() + "; save it as UTF-8", e);
        } catch (IOException e) {
            throw new IOException("the init script " + init.get() + " cannot be read; specify a SQL file in UTF-8", e);
        }
    }
}
