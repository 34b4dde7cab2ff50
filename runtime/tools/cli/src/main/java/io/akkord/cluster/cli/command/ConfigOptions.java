package io.akkord.cluster.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.SettingsException;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.SettingsFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Settings that come from the command line; they win over files, and messages name the option they came from. */
public final class ConfigOptions {

    private static final Pattern KEY = Pattern.compile("akk(?:a|ord)[\\w.-]*");

    private final List<String> profiles = new ArrayList<>();

    /** The first wins. */
    private final List<Config> sources = new ArrayList<>();

    /** A value that an option of its own gives. */
    public ConfigOptions option(String name, String path, Object value) {
        sources.add(0, ConfigFactory.empty().withValue(path, ConfigValueFactory.fromAnyRef(value, name)));
        return this;
    }

    /** Values of {@code --set key=value}, the value in HOCON. */
    public ConfigOptions setAll(List<String> settings) {
        for (String setting : settings) {
            if (setting.indexOf('=') < 1) {
                throw new SettingsException(name(setting) + " is not key=value, such as --set akkord.worker.slots=4");
            }
            sources.add(0, parse(setting));
        }
        return this;
    }

    private static Config parse(String setting) {
        try {
            return SettingsFiles.parse(setting, "--set");
        } catch (SettingsException e) {
            throw new SettingsException(name(setting) + " cannot be read: " + e.getMessage());
        }
    }

    /** Names the option with its key only, because the rest may be a secret. */
    private static String name(String setting) {
        Matcher key = KEY.matcher(setting);
        return key.lookingAt() ? "--set " + key.group() : "an argument of --set";
    }

    /** Profiles beside those that files name; what these say of the node's roles counts in place of what files say. */
    public ConfigOptions profiles(List<String> names) {
        profiles.addAll(names);
        return this;
    }

    /** A directory as {@code akkord certs} makes it, and with it the profile {@code secure}. */
    public ConfigOptions certificates(Path directory) {
        if (!Files.isDirectory(directory)) {
            throw new SettingsException("--certs " + directory
                    + " is not a directory; create the certificates with: akkord certs --out " + directory);
        }
        return option("--certs", "akkord.tls.directory", directory.toString()).profiles(List.of("secure"));
    }

    /** The file with the secret of a cluster without certificates. */
    public ConfigOptions secret(Path file) {
        return option("--secret-file", "akkord.secret-file", file.toString());
    }

    /** These values over those of {@code application.conf} and the system properties. */
    public Config load() {
        Config all = withEnvironment().stream().reduce(ConfigFactory.empty(), Config::withFallback);
        return profiles.isEmpty() ? all : ConfigLayers.withProfiles(all, profiles);
    }

    /** These values over those of a file. */
    public Config load(Path file) {
        if (Files.isDirectory(file) || !Files.isReadable(file)) {
            throw new SettingsException("--conf " + file + " cannot be read; specify a HOCON file with settings");
        }
        sources.add(SettingsFiles.parse(file));
        return load();
    }

    /** Returns what a node would not use as it was given. Call it after loading. */
    public List<Finding> overrides() {
        return Overrides.among(withEnvironment());
    }

    private List<Config> withEnvironment() {
        return Stream.concat(sources.stream(), Stream.of(SettingsFiles.load())).toList();
    }
}
