package io.akkord.actors.jackson;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.SettingsException;
import io.akkord.execution.value.type.Supertypes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What the settings of an actor system bind to its Jackson serializers. It loads none of the classes that they name. */
public final class JacksonBindings {

    private static final String SERIALIZERS = "akka.actor.serializers";
    private static final String BINDINGS = "akka.actor.serialization-bindings";
    private static final String MODULE = "akka.serialization.jackson.";

    private final Config config;
    private final Map<String, String> serializers;
    private final Map<String, String> bindings;

    public JacksonBindings(Config config) {
        this.config = config;
        this.serializers = entries(config, SERIALIZERS);
        this.bindings = entries(config, BINDINGS);
    }

    private static Map<String, String> entries(Config config, String path) {
        Map<String, String> entries = new TreeMap<>();
        if (config.hasPath(path)) {
            config.getObject(path).forEach((key, value) -> entries.put(key, String.valueOf(value.unwrapped())));
        }
        return entries;
    }

    static boolean hasModule() {
        return isPresent(MODULE + "JacksonMigration", JacksonBindings.class.getClassLoader());
    }

    private static boolean isPresent(String name, ClassLoader loader) {
        return loader.getResource(name.replace('.', '/') + ".class") != null;
    }

    /** Returns whether the serializer of this name is one of Akka Serialization Jackson. */
    public boolean isJackson(String serializer) {
        return serializers.containsKey(serializer)
                ? serializers.getOrDefault(serializer, "").startsWith(MODULE)
                : serializer.equals("jackson-json") || serializer.equals("jackson-cbor");
    }

    /** Returns the serializer of the nearest bound supertype, if that is one of Jackson's. */
    Optional<String> serializerOf(Class<?> type) {
        List<Class<?>> bound = supertypes(type)
                .filter(each -> !bindings.getOrDefault(each.getName(), "none").equals("none"))
                .toList();
        return bound.stream()
                .filter(each -> bound.stream().noneMatch(other -> other != each && each.isAssignableFrom(other)))
                .sorted(Comparator.comparing(Class::getName))
                .map(each -> bindings.getOrDefault(each.getName(), ""))
                .filter(this::isJackson)
                .findFirst();
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Supertypes.from(type).distinct();
    }

    /**
     * Returns the settings for an actor system that only Akkord uses. Akka would start the Jackson serializers although no message
     * needs them, and would fail for a bound class that only the tasks can see.
     *
     * @throws SettingsException if a class is bound to a serializer that is not on the class path
     */
    public Config withoutJackson() {
        bindings.forEach((type, serializer) -> {
            if (isJackson(serializer) && !hasModule()) {
                throw new SettingsException(
                        BINDINGS + " binds " + type + " to " + serializer
                                + ", but Akka Serialization Jackson is not on the class path. Add the dependency"
                                + " com.typesafe.akka:akka-serialization-jackson_2.13, with the versions of io.akkord:akkord-bom");
            }
        });
        return keeping(false);
    }

    /** Returns the settings with only the Jackson serializers, and with only the bindings of classes that a loader has. */
    Config onlyJackson(ClassLoader loader) {
        Config only = keeping(true);
        Map<String, String> present = entries(only, BINDINGS);
        present.keySet().removeIf(type -> !isPresent(type, loader));
        return only.withValue(BINDINGS, ConfigValueFactory.fromMap(present));
    }

    private Config keeping(boolean jackson) {
        Map<String, String> keptSerializers = new TreeMap<>(serializers);
        Map<String, String> keptBindings = new TreeMap<>(bindings);
        boolean isChanged = keptSerializers.keySet().removeIf(name -> isJackson(name) != jackson);
        isChanged |= keptBindings.values().removeIf(name -> isJackson(name) != jackson);
        return isChanged
                ? config.withoutPath(SERIALIZERS)
                        .withoutPath(BINDINGS)
                        .withValue(SERIALIZERS, ConfigValueFactory.fromMap(keptSerializers))
                        .withValue(BINDINGS, ConfigValueFactory.fromMap(keptBindings))
                : config;
    }
}
