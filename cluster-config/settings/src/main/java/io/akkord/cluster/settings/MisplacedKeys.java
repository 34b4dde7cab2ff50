package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.akkord.api.SettingsException;
import java.util.Map;

/** Refuses keys that were meant to stand under {@code akkord} and do not: HOCON would pass over them in silence. */
final class MisplacedKeys {

    private static final String PREFIX = "akkord.";

    private MisplacedKeys() {}

    /** Refuses {@code Akkord} and the like. */
    static void refuseOtherCase(Config config) {
        Config others = config.withoutPath("akka").withoutPath("akkord");
        for (Map.Entry<String, ConfigValue> entry : others.entrySet()) {
            String path = entry.getKey();
            if (path.regionMatches(true, 0, PREFIX, 0, PREFIX.length()) && !path.startsWith(PREFIX)) {
                throw new SettingsException(path + " (" + Origins.of(entry.getValue())
                        + ") is not a setting. Keys are case-sensitive; write akkord");
            }
        }
    }

    /** Refuses a file that sets nothing of Akkord or Akka, but has keys which are settings with {@code akkord} in front. */
    static void refuseWithoutPrefix(Config file) {
        if (file.root().containsKey("akkord") || file.root().containsKey("akka")) {
            return;
        }
        for (Map.Entry<String, ConfigValue> entry : file.root().entrySet()) {
            String path = PREFIX + entry.getKey();
            if (SettingTable.ALL.stream().map(Setting::path).anyMatch(known -> (known + ".").startsWith(path + "."))) {
                throw new SettingsException(entry.getKey() + " (" + Origins.of(entry.getValue())
                        + ") is not a setting. Maybe you mean " + path);
            }
        }
    }
}
