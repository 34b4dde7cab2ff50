package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Settings from files as people and editors save them. HOCON reads UTF-8 with or without a byte-order mark; of anything else
 * it complains in words that do not name the cause, or takes the whole file for one comment.
 */
public final class SettingsFiles {

    private static final Pattern UNCLOSED =
            Pattern.compile("(close parentheses '\\)' here, not:|close brace } or a comma, got) end of file");

    private SettingsFiles() {}

    /** As {@link ConfigFactory#load()}: {@code application.conf}, or the file that {@code -Dconfig.file} names. */
    public static Config load() {
        checkNamed();
        return closed(ConfigFactory::load);
    }

    /** The file that {@code -Dconfig.file} names, also if somebody else has loaded it. */
    static void checkNamed() {
        Optional.ofNullable(System.getProperty("config.file")).map(Path::of).ifPresent(SettingsFiles::check);
    }

    /**
     * The settings in a file that can be read.
     *
     * @throws SettingsException if they are not saved so that they can be taken for what they are
     */
    public static Config parse(Path file) {
        check(file);
        Config config = closed(() -> ConfigFactory.parseFile(file.toFile()));
        MisplacedKeys.refuseWithoutPrefix(config);
        return config;
    }

    /** Of a brace that is never closed HOCON says that it misses a parenthesis, or a value. */
    private static Config closed(Supplier<Config> parsing) {
        try {
            return parsing.get();
        } catch (ConfigException.Parse e) {
            if (!UNCLOSED.matcher(String.valueOf(e.getMessage())).find()) {
                throw e;
            }
            throw new SettingsException(e.origin().description().replaceFirst(": \\d+$", "")
                    + " ends while a { is open; add the } that is missing");
        }
    }

    private static void check(Path file) {
        String text = text(file);
        if (text.indexOf('\0') >= 0) {
            throw new SettingsException(
                    file + " is no text in UTF-8, but has bytes of value 0, as UTF-16 has; save it as UTF-8");
        }
        if (text.indexOf('\r') >= 0 && text.indexOf('\n') < 0 && text.strip().indexOf('\r') >= 0) {
            throw new SettingsException(file + " ends its lines with CR alone, so that all of it is one line; save it"
                    + " with LF or CR LF");
        }
    }

    /** A pipe can be read only once, and of a file that is not there HOCON complains. */
    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            return "";
        }
    }
}
