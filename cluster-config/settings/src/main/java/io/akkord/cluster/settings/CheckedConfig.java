package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.Redaction;
import io.akkord.core.access.Users;
import io.akkord.execution.checkpoint.StoreLocation;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads settings and checks each against its {@link Setting}. What is wrong is a {@link SettingsException} with the
 * place, the key, the value and what is allowed.
 */
final class CheckedConfig {

    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("[0-9.]+ *(\\p{L}*)");

    private final Config config;

    CheckedConfig(Config config) {
        this.config = config;
    }

    Duration time(Setting.Time setting) {
        Duration value = read(setting, config::getDuration);
        return inRange(setting, value.compareTo(setting.low()) >= 0 && value.compareTo(setting.high()) <= 0, value);
    }

    int count(Setting.Count setting) {
        long value = read(setting, path -> wholeNumber(config.getValue(path)));
        inRange(setting, value >= setting.low() && value <= setting.high(), value);
        return Math.toIntExact(value);
    }

    long size(Setting.Size setting) {
        long value = read(setting, config::getBytes);
        boolean inside = (value >= setting.low() && value <= setting.high()) || (value == 0 && setting.zeroToo());
        return inRange(setting, inside, value);
    }

    boolean on(Setting.Switch setting) {
        return read(setting, config::getBoolean);
    }

    String text(Setting setting) {
        String value = read(setting, config::getString).trim();
        return inRange(setting, !value.isEmpty() && !isMisplacedSecret(setting, value), value);
    }

    /** A URL with a password that was taken for a path or a name would appear in messages, logs and file names. */
    private static boolean isMisplacedSecret(Setting setting, String value) {
        boolean hasOwnCheck = List.of(
                        SettingTable.DATABASE_URL.path(),
                        SettingTable.STORAGE_CHECKPOINTS.path(),
                        SettingTable.FILES_ALLOW.path(),
                        SettingTable.JOIN.path(),
                        SettingTable.CLUSTER.path())
                .contains(setting.path());
        return !hasOwnCheck && Redaction.isUrlWithCredentials(value);
    }

    /** Also an empty text. */
    String secret(Setting.Secret setting) {
        return read(setting, config::getString);
    }

    Path path(Setting.Text setting) {
        String value = text(setting);
        try {
            return Path.of(value).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw new SettingsException(refuse(setting).getMessage() + FileNameEncoding.advice(value));
        }
    }

    StoreLocation place(Setting.Text setting) {
        String value = text(setting);
        if (Redaction.isUrlWithCredentials(value)) {
            throw new SettingsException(setting.path() + " is " + shown(setting) + " (" + origin(setting)
                    + "), but its URL must not contain a user or password; give credentials in the"
                    + " environment of each node");
        }
        try {
            return StoreLocation.of(value);
        } catch (IllegalArgumentException e) {
            throw new SettingsException(refuse(setting).getMessage() + FileNameEncoding.advice(value));
        }
    }

    String choice(Setting.Choice setting) {
        String value = text(setting);
        return inRange(setting, setting.choices().contains(value), value);
    }

    /** A list, or one text with commas between the entries. */
    List<String> texts(Setting.Texts setting) {
        List<String> all = read(setting, path -> {
            if (config.getValue(path).valueType() == ConfigValueType.LIST) {
                return List.copyOf(config.getStringList(path));
            }
            return Arrays.stream(config.getString(path).split(","))
                    .map(String::trim)
                    .filter(entry -> !entry.isEmpty())
                    .toList();
        });
        return inRange(setting, all.stream().noneMatch(entry -> isMisplacedSecret(setting, entry)), all);
    }

    Map<String, Integer> counts(Setting.Counts setting) {
        Map<String, Integer> all = new TreeMap<>();
        for (String name : names(setting)) {
            String path = setting.path() + "." + ConfigUtil.joinPath(name);
            all.put(name, count(new Setting.Count(path, setting.low(), setting.high())));
        }
        return all;
    }

    /** The keys of a section. */
    Set<String> names(Setting setting) {
        return read(setting, config::getObject).keySet();
    }

    /** The complaint that the value of a setting is not among those allowed. */
    SettingsException refuse(Setting setting) {
        return new SettingsException(setting.path() + " is " + shown(setting) + " (" + origin(setting) + ")"
                + unitHint(setting) + "; allowed: " + setting.allowed());
    }

    /** A value that seems to be in the range is not, if its unit is missing or misspelt. */
    private String unitHint(Setting setting) {
        boolean isTime = setting instanceof Setting.Time;
        if (!isTime && !(setting instanceof Setting.Size)) {
            return "";
        }
        Matcher value = NUMBER_AND_UNIT.matcher(
                String.valueOf(config.getAnyRef(setting.path())).strip());
        if (!value.matches()) {
            return "";
        }
        String unit = value.group(1);
        String units = isTime ? "ms, s, minutes, h or d" : "B, KiB, MiB, GiB or TiB";
        if (unit.isEmpty()) {
            return ", which without a unit means " + (isTime ? "milliseconds" : "bytes") + ": add " + units;
        }
        return isUnit(unit, isTime) ? "" : ", and " + unit + " is not a unit: write " + units;
    }

    private static boolean isUnit(String unit, boolean ofTime) {
        Config zero = ConfigFactory.parseMap(Map.of("value", "0 " + unit));
        try {
            return ofTime ? zero.getDuration("value").isZero() : zero.getBytes("value") == 0;
        } catch (ConfigException e) {
            return false;
        }
    }

    String origin(Setting setting) {
        return Origins.of(config, setting.path());
    }

    private <T> T inRange(Setting setting, boolean inside, T value) {
        if (!inside) {
            throw refuse(setting);
        }
        return value;
    }

    private <T> T read(Setting setting, Function<String, T> reader) {
        try {
            return reader.apply(setting.path());
        } catch (ConfigException.Missing e) {
            throw new SettingsException(setting.path() + " has no value; allowed: " + setting.allowed());
        } catch (ConfigException | ArithmeticException e) {
            throw refuse(setting);
        }
    }

    private String shown(Setting setting) {
        if (isSecret(setting)) {
            return "not shown";
        }
        ConfigValue value = config.getValue(setting.path());
        Object plain = value.unwrapped();
        String text = redacted(plain);
        return plain instanceof String ? "\"" + text + "\"" : text;
    }

    /** Tells whether no part of the value may be shown. A user's entry may hold tokens, and options of Java may hold anything. */
    static boolean isSecret(Setting setting) {
        boolean isText = setting instanceof Setting.Text || setting instanceof Setting.Texts;
        return setting instanceof Setting.Secret
                || setting.equals(SettingTable.LOCAL_JAVA_OPTIONS)
                || (isText && setting.path().startsWith(SettingTable.USERS.path()));
    }

    /** Returns an unwrapped value as a text without the credentials of the URLs in it. */
    static String redacted(Object value) {
        return value instanceof List<?> list
                ? list.stream()
                        .map(each -> redacted(String.valueOf(each)))
                        .toList()
                        .toString()
                : Redaction.value(String.valueOf(value));
    }

    private static long wholeNumber(ConfigValue value) {
        String text = String.valueOf(value.unwrapped()).trim();
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new ConfigException.BadValue(value.origin(), "", "not a whole number: " + text, e);
        }
    }

    /** Checks the name and the keys of one user or pool, and returns its path. */
    String entry(Setting section, String kind, String name, List<String> keys) {
        String at = section.path() + "." + ConfigUtil.joinPath(name);
        if (!name.matches(Users.NAME)) {
            throw new SettingsException(at + " (" + Origins.of(config, at)
                    + ") is not a valid " + kind + " name; allowed: at most 64 letters, digits and _ . @ -,"
                    + " a letter or digit first");
        }
        for (String key :
                names(new Setting.Text(at, "{ " + keys.getFirst() + " = ... } and further keys of " + keys))) {
            if (!keys.contains(key)) {
                throw new SettingsException(at + "." + key + " (" + Origins.of(config, at) + ") is not a setting. A "
                        + kind + " has " + keys + ", and a name with a dot needs quotes");
            }
        }
        return at;
    }
}
