package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.akkord.api.SettingsException;
import io.akkord.cluster.internal.message.SpellingSuggestion;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Refuses keys under {@code akkord} that nobody reads: most are misspelt, and HOCON would pass over them in silence. */
final class UnknownKeys {

    private UnknownKeys() {}

    static void refuse(Config config) {
        Set<String> known = SettingTable.ALL.stream().map(Setting::path).collect(Collectors.toCollection(TreeSet::new));
        known.addAll(SettingTable.SYSTEM_PROPERTIES);
        for (Map.Entry<String, ConfigValue> entry :
                config.withOnlyPath("akkord").entrySet()) {
            String path = entry.getKey();
            if (SettingTable.SYSTEM_PROPERTIES.contains(path)) {
                requireSystemProperty(path, entry.getValue());
            } else if (!known.contains(path) && !inOpenSection(path)) {
                throw new SettingsException(path + " (" + Origins.of(entry.getValue())
                        + ") is not a setting. Maybe you mean "
                        + SpellingSuggestion.to(path, known).orElseThrow());
            }
        }
    }

    private static void requireSystemProperty(String path, ConfigValue value) {
        if (System.getProperty(path) == null) {
            throw new SettingsException(path + " (" + Origins.of(value) + ") has no effect there. Start Java with -D"
                    + path + "=" + CheckedConfig.redacted(value.unwrapped()));
        }
    }

    private static boolean inOpenSection(String path) {
        return SettingTable.OPEN_SECTIONS.stream().anyMatch(section -> path.startsWith(section + "."));
    }
}
