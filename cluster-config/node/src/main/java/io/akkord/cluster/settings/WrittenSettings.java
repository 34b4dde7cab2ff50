package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.akkord.actors.measure.Measurement;
import java.util.List;
import java.util.regex.Pattern;

/** The settings of a node that are not at their defaults, as others may see them. */
public final class WrittenSettings {

    private static final String HIDDEN = "(hidden)";
    private static final int LONGEST = 300;

    /** A password can stand before the host of a URL, and in its query. */
    private static final Pattern CREDENTIALS = Pattern.compile("(?<=://).*(?=@)|(?<=\\?).*");

    private WrittenSettings() {}

    public static List<Measurement.Setting> of(Config config) {
        return SettingTable.ALL.stream()
                .filter(setting -> config.hasPath(setting.path()))
                .filter(setting -> isWritten(config.getValue(setting.path())))
                .map(setting -> new Measurement.Setting(
                        setting.path(), shown(setting, config), Origins.of(config, setting.path())))
                .toList();
    }

    private static boolean isWritten(ConfigValue value) {
        return !Origins.isReference(value) && !Origins.isCompletedReference(value);
    }

    private static String shown(Setting setting, Config config) {
        if (setting instanceof Setting.Secret
                || setting.equals(SettingTable.USERS)
                || setting.equals(SettingTable.LOCAL_JAVA_OPTIONS)) {
            return HIDDEN;
        }
        String text = CREDENTIALS
                .matcher(String.valueOf(config.getAnyRef(setting.path())))
                .replaceAll(HIDDEN);
        return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    }
}
