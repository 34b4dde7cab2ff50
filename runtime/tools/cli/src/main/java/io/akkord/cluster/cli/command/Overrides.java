package io.akkord.cluster.cli.command;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import io.akkord.cluster.check.Check;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.WrittenSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds what a node was given on its command line, in a file or by its environment, and does not use as it was given. */
final class Overrides {
    private Overrides() {}

    /** @param sources the unresolved settings of each source; the first wins */
    static List<Finding> among(List<Config> sources) {
        Config all = sources.stream().reduce(ConfigFactory.empty(), Config::withFallback);
        Config used = ConfigLayers.written(all);
        List<Finding> findings = new ArrayList<>();
        for (Config source : sources) {
            Config plain = withoutSubstitutions(source);
            WrittenSettings.origins(plain)
                    .forEach((path, origin) ->
                            replaced(plain, used, path, origin).ifPresent(findings::add));
        }
        String text = all.root().render(ConfigRenderOptions.concise());
        // The last source holds the defaults and all system properties.
        for (Config source : sources.subList(0, sources.size() - 1)) {
            Config plain = withoutSubstitutions(source);
            ConfigLayers.OF_OTHER_SYSTEMS.stream()
                    .filter(plain::hasPath)
                    .filter(path -> !WrittenSettings.origin(plain, path).contains("akkord/base.conf"))
                    .forEach(path -> findings.add(ignored(plain, path, "a node always chooses this itself")));
            plain.entrySet().stream()
                    .map(Map.Entry::getKey)
                    .filter(key -> isStray(key, text))
                    .sorted()
                    .forEach(key -> findings.add(ignored(plain, key, "the names of settings begin with \"akkord.\"")));
        }
        return findings;
    }

    /** It is usual for an option to win over a file, but not over another option, nor for a file to win over the environment. */
    private static Optional<Finding> replaced(Config source, Config used, String path, String origin) {
        if (!used.hasPath(path) || used.getValue(path).valueType() == ConfigValueType.OBJECT) {
            return Optional.empty();
        }
        List<String> given = entries(source, path);
        String winner = WrittenSettings.origin(used, path);
        if (entries(used, path).containsAll(given)) {
            return Optional.empty();
        }
        String text = path + " (" + origin + ") is overridden by " + winner;
        return Optional.of(
                winner.startsWith("--") && !origin.startsWith("--")
                        ? Check.SETTINGS.ok(text)
                        : Check.SETTINGS.warning(text));
    }

    private static List<String> entries(Config config, String path) {
        Object value = config.getAnyRef(path);
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of(value.toString().split("\\s*,\\s*"));
    }

    /** A key that no library knows may still be a variable of the user's. */
    private static boolean isStray(String key, String allSettings) {
        String first = ConfigUtil.splitPath(key).getFirst();
        return !ConfigFactory.defaultReference().root().containsKey(first)
                && !allSettings.contains("${" + first)
                && !allSettings.contains("${?" + first);
    }

    private static Config withoutSubstitutions(Config source) {
        if (source.isResolved()) {
            return source;
        }
        Config plain = ConfigFactory.empty();
        for (Map.Entry<String, ConfigValue> entry : source.root().entrySet()) {
            ConfigValue value = entry.getValue();
            if (value.atKey("value").isResolved()) {
                plain = value.atKey(entry.getKey()).withFallback(plain);
            } else if (value instanceof ConfigObject section) {
                plain = plainPartOf(section).atKey(entry.getKey()).withFallback(plain);
            }
        }
        return plain;
    }

    private static Config plainPartOf(ConfigObject section) {
        try {
            return withoutSubstitutions(section.toConfig());
        } catch (ConfigException.NotResolved mergedWithASubstitution) {
            return ConfigFactory.empty();
        }
    }

    private static Finding ignored(Config source, String path, String why) {
        return Check.SETTINGS.warning(
                path + " (" + WrittenSettings.origin(source, path) + ") has no effect here, because " + why);
    }
}
