package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.akkord.actors.measure.Measurement;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The settings of a node that are not at their defaults, as others may see them. */
public final class WrittenSettings {

    private static final String HIDDEN = "(hidden)";
    private static final int LONGEST = 300;

    private WrittenSettings() {}

    public static List<Measurement.Setting> of(Config config) {
        return SettingTable.ALL.stream()
                .filter(setting -> config.hasPath(setting.path()))
                .filter(setting -> isWritten(config.getValue(setting.path())))
                .map(setting -> new Measurement.Setting(
                        setting.path(), shown(setting, config), Origins.of(config, setting.path())))
                .toList();
    }

    /** Returns where each of Akkord's settings was written, by its path. What a shipped profile sets is left out. */
    public static Map<String, String> origins(Config config) {
        Map<String, String> all = new LinkedHashMap<>();
        for (Setting setting : SettingTable.ALL) {
            config.withOnlyPath(setting.path()).entrySet().stream()
                    .map(Map.Entry::getValue)
                    .filter(value -> isWritten(value) && !Origins.isShippedProfile(value))
                    .map(Origins::of)
                    .min(Comparator.naturalOrder())
                    .ifPresent(origin -> all.put(setting.path(), origin));
        }
        return all;
    }

    /** Returns where a value was written, such as {@code my.conf:12}. */
    public static String origin(Config config, String path) {
        return Origins.of(config, path);
    }

    /** Returns the entries of a setting that is a list, or a comma-separated string. */
    public static List<String> entries(Config config, String path) {
        return new CheckedConfig(config).texts(new Setting.Texts(path, "a list, or a comma-separated string"));
    }

    /** Returns all settings, including those of Akka and the defaults, one on each line and without secrets. */
    public static String listing(Config config) {
        List<String> secrets = SettingTable.ALL.stream()
                .filter(CheckedConfig::isSecret)
                .map(Setting::path)
                .toList();
        return config.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("akk"))
                .map(entry -> entry.getKey() + " = "
                        + (Redaction.namesSecret(entry.getKey())
                                        || secrets.stream().anyMatch(entry.getKey()::startsWith)
                                ? HIDDEN
                                : CheckedConfig.redacted(entry.getValue().unwrapped())))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static boolean isWritten(ConfigValue value) {
        return !Origins.isReference(value) && !Origins.isCompletedReference(value);
    }

    private static String shown(Setting setting, Config config) {
        if (CheckedConfig.isSecret(setting)) {
            return HIDDEN;
        }
        String text = CheckedConfig.redacted(config.getAnyRef(setting.path()));
        return UnicodeText.abbreviate(text, LONGEST, "…");
    }
}
