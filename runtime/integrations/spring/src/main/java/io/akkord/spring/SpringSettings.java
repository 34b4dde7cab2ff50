package io.akkord.spring;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.Setting;
import io.akkord.cluster.settings.SettingTable;
import io.akkord.cluster.settings.SettingsFiles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/** Akkord's settings from Spring's properties of the same names, which win over {@code application.conf}. One thread. */
final class SpringSettings {

    /** What is otherwise for a service than for a program. */
    static final Map<String, String> DEFAULTS = Map.of("akkord.local.resume", "on");

    private static final String ORIGIN = "Spring's properties";
    private static final String CLUSTER = "akkord.cluster";

    private final ConfigurableEnvironment environment;
    private final Binder binder;

    SpringSettings(ConfigurableEnvironment environment) {
        this.environment = environment;
        this.binder = Binder.get(environment);
    }

    Mode mode() {
        return binder.bind(Mode.KEY, Mode.class).orElseGet(() -> config().hasPath(CLUSTER) ? Mode.CLUSTER : Mode.LOCAL);
    }

    /** What was written, without the defaults of libraries. */
    Config config() {
        Map<String, Object> values = new HashMap<>();
        // Akka's hooks would end the session while requests still use it.
        values.put("akka.jvm-shutdown-hooks", "off");
        otherKeys().forEach(key -> values.put(key, environment.getRequiredProperty(key)));
        SettingTable.ALL.forEach(setting -> bind(setting, value -> values.put(setting.path(), value)));
        return ConfigFactory.parseMap(values, ORIGIN)
                .withFallback(ConfigLayers.written(SettingsFiles.load()).withoutPath(Mode.KEY))
                .withFallback(ConfigFactory.parseMap(DEFAULTS, "the starter"));
    }

    /** The worker joins the coordinators that the session uses. */
    Config ofWorker() {
        Config config = config();
        return config.hasPath(CLUSTER)
                ? config.withFallback(config.getValue(CLUSTER).atPath("akkord.join"))
                : config;
    }

    /** The ports that are set belong to the worker. */
    Config ofClientBesideWorker() {
        return config().withoutPath("akkord.port")
                .withoutPath("akkord.transfer.port")
                .withoutPath("akkord.http.port");
    }

    private void bind(Setting setting, Consumer<Object> found) {
        String key = setting.path();
        if (setting instanceof Setting.Texts) {
            binder.bind(key, Bindable.listOf(String.class)).ifBound(found);
        } else if (setting instanceof Setting.Counts) {
            binder.bind(key, Bindable.mapOf(String.class, String.class)).ifBound(found);
        } else if (key.equals("akkord.pools")) {
            binder.bind(key, Bindable.mapOf(String.class, Object.class))
                    .map(SpringSettings::pools)
                    .ifBound(found);
        } else if (setting instanceof Setting.Choice) {
            // YAML reads on and off as truth values.
            binder.bind(key, String.class)
                    .map(word -> Map.of("true", "on", "false", "off").getOrDefault(word, word))
                    .ifBound(found);
        } else {
            binder.bind(key, String.class).ifBound(found);
        }
    }

    /** A pool's name may have dots, so it must not be read as a path. */
    private static ConfigValue pools(Map<String, Object> bound) {
        Map<String, Object> all = new HashMap<>(bound);
        all.replaceAll((name, pool) -> pool instanceof Map<?, ?> keys ? pool(keys) : pool);
        return ConfigValueFactory.fromMap(all, ORIGIN);
    }

    /** Within a map, Spring leaves keys as they were spelt, and binds a list as a map from its indexes. */
    private static Map<String, Object> pool(Map<?, ?> keys) {
        Map<String, Object> pool = new HashMap<>();
        keys.forEach((key, value) -> pool.put(
                key.toString().replaceAll("(?i)^reserved_?slots$", "reserved-slots"),
                key.equals("users") && value instanceof Map<?, ?> users ? List.copyOf(users.values()) : value));
        return pool;
    }

    /** Those of dispatchers, and misspelt ones, which the start refuses. Variables such as {@code AKKORD_LOG} are neither. */
    private Stream<String> otherKeys() {
        List<ConfigurationPropertyName> known = Stream.concat(
                        Stream.of(Mode.KEY), SettingTable.ALL.stream().map(Setting::path))
                .map(ConfigurationPropertyName::of)
                .toList();
        return environment.getPropertySources().stream()
                .flatMap(source -> source instanceof EnumerablePropertySource<?> listed
                        ? Stream.of(listed.getPropertyNames())
                        : Stream.empty())
                .filter(key -> key.startsWith("akkord."))
                .filter(key -> {
                    ConfigurationPropertyName name = ConfigurationPropertyName.adapt(key, '.');
                    return known.stream().noneMatch(each -> each.equals(name) || each.isAncestorOf(name));
                });
    }
}
