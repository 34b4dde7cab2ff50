package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigValue;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.EncodedText;
import io.akkord.api.internal.Redaction;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Settings from files as people and editors save them. HOCON reads UTF-8 with or without a byte-order mark; of anything else
 * it complains in words that do not name the cause, or takes the whole file for one comment.
 */
public final class SettingsFiles {

    private static final Pattern UNCLOSED =
            Pattern.compile("(close parentheses '\\)' here, not:|close brace } or a comma, got) end of file");

    /** Only names of environment variables and of settings are shown; anything else may be part of an unquoted password. */
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{(?:[A-Z][A-Z0-9_]*|akk(?:a|ord)\\.[\\w.-]+)}");

    private static final String NAMED = "config.file";

    /** The library returns the same defaults until its caches are invalidated or another class loader asks for them. */
    private record Loaded(Config defaults, Config settings) {}

    private static @Nullable Loaded loaded;

    private SettingsFiles() {}

    /**
     * Loads {@code application.conf}, or the file that {@code -Dconfig.file} names. The result is cached for as long as that of
     * {@link ConfigFactory#load()} is.
     *
     * @throws SettingsException if a file is malformed, or includes one that cannot be read
     */
    @SuppressWarnings(
            "ReferenceEquality") // The identity of the defaults tells whether the library's cache is still valid.
    public static synchronized Config load() {
        Path file = named().orElse(null);
        if (file != null) {
            check(file);
        }
        Config defaults = ConfigFactory.defaultReference();
        if (loaded == null || loaded.defaults() != defaults) {
            ConfigParseOptions options = file == null ? Includes.ofApplication() : Includes.of(file);
            loaded = new Loaded(defaults, explained(() -> ConfigFactory.load(options)));
        }
        return loaded.settings();
    }

    /** Makes the path of {@code -Dconfig.file} absolute, so that libraries which load the file themselves find its includes. */
    public static void makeNamedAbsolute() {
        named().ifPresent(
                        file -> System.setProperty(NAMED, file.toAbsolutePath().toString()));
    }

    private static Optional<Path> named() {
        return Optional.ofNullable(System.getProperty(NAMED)).map(Path::of);
    }

    /**
     * Checks the file that {@code -Dconfig.file} names. A program may have loaded it without this class, for example for its own
     * actor system, and then the library may have skipped includes.
     *
     * @param used the settings with which a node is about to start
     */
    static void checkNamed(Config used) {
        Path file = named().filter(Files::isRegularFile).orElse(null);
        if (file == null) {
            return;
        }
        Config whole = load();
        Config plain;
        try {
            plain = ConfigFactory.load();
        } catch (ConfigException e) {
            // The program cannot have loaded the file in this way either.
            return;
        }
        for (Map.Entry<String, ConfigValue> entry : whole.withOnlyPath("akkord").entrySet()) {
            Optional<ConfigValue> seen = valueAt(plain, entry.getKey());
            if (!seen.equals(Optional.of(entry.getValue()))
                    && seen.map(Origins::of)
                            .equals(valueAt(used, entry.getKey()).map(Origins::of))) {
                throw new SettingsException(entry.getKey() + " (" + Origins.of(entry.getValue())
                        + ") is missing from the configuration that this program loaded, because an include of " + file
                        + " was skipped. Give -Dconfig.file the absolute path of that file, not that of a link to it");
            }
        }
    }

    private static Optional<ConfigValue> valueAt(Config config, String path) {
        return config.hasPath(path) ? Optional.of(config.getValue(path)) : Optional.empty();
    }

    /**
     * Parses settings that are given as a text.
     *
     * @param origin where the text comes from, for messages
     */
    public static Config parse(String text, String origin) {
        return explained(() -> ConfigFactory.parseString(text, Includes.of(null).setOriginDescription(origin)));
    }

    /**
     * The settings in a file that can be read.
     *
     * @throws SettingsException if they are not saved so that they can be taken for what they are
     */
    public static Config parse(Path file) {
        check(file);
        Config config = explained(
                () -> ConfigFactory.parseFile(file.toFile(), Includes.of(file).setAllowMissing(false)));
        MisplacedKeys.refuseWithoutPrefix(config);
        return config;
    }

    /**
     * Resolves the substitutions in settings.
     *
     * @throws SettingsException if that is not possible
     */
    static Config resolve(Config config) {
        return explained(config::resolve);
    }

    /** The library's messages quote the text that it stumbled over, which may be a password, so none of them is passed on. */
    private static Config explained(Supplier<Config> reading) {
        try {
            return reading.get();
        } catch (ConfigException e) {
            throw new SettingsException(explain(e));
        }
    }

    private static String explain(ConfigException e) {
        String said = String.valueOf(e.getMessage());
        if (e instanceof ConfigException.IO || e instanceof ConfigException.Generic || e.origin() == null) {
            return Redaction.message(said);
        }
        String place = Redaction.message(Origins.of(e.origin()));
        if (UNCLOSED.matcher(said).find()) {
            // Of a brace that is never closed HOCON says that it misses a parenthesis, or a value.
            return place.replaceFirst(": ?\\d+$", "") + " ends while a { is open; add the } that is missing";
        }
        if (said.contains("include statements nested")) {
            return place + " includes itself, directly or through other files; remove one of the includes";
        }
        if (e instanceof ConfigException.UnresolvedSubstitution) {
            Matcher name = SUBSTITUTION.matcher(said);
            return place + " refers to " + (name.find() ? name.group() : "a ${...}")
                    + ", which has no value or depends on itself. Define it or, if it is part of a value, put that value"
                    + " in double quotes";
        }
        return place + " is not valid HOCON. Put values with special characters, such as URLs and passwords, in double"
                + " quotes, and check that quotes and brackets are closed. The text is not shown, as it may hold a secret";
    }

    static void check(Path file) {
        String text = text(file);
        if (text.indexOf('\r') >= 0 && text.indexOf('\n') < 0 && text.strip().indexOf('\r') >= 0) {
            throw new SettingsException(file + " ends its lines with CR alone, so that all of it is one line; save it"
                    + " with LF or CR LF");
        }
    }

    /** A pipe can be read only once, and of a file that is not there HOCON complains. */
    private static String text(Path file) {
        try {
            byte[] bytes = Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0];
            Charset charset = EncodedText.marked(bytes).orElse(StandardCharsets.UTF_8);
            if (!charset.equals(StandardCharsets.UTF_8)) {
                throw new CharConversionException("is " + charset + ", which HOCON does not read");
            }
            return EncodedText.decode(bytes);
        } catch (CharConversionException e) {
            throw new SettingsException(file + " " + e.getMessage() + "; save it as UTF-8");
        } catch (IOException e) {
            return "";
        }
    }
}
