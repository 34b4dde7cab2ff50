package io.akkord.cluster.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.actors.jackson.JacksonBindings;
import io.akkord.actors.node.SameThreadConfigurator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Provides the settings of a standalone node, which is in no cluster. Akka makes all serializers when a system starts.
 * Without others to talk to, only those of the journal are ever asked, and the rest take a tenth of the time in which
 * such a node starts.
 */
final class StandaloneSettings {

    private static final String SERIALIZERS = "akka.actor.serializers";
    private static final String BINDINGS = "akka.actor.serialization-bindings";
    private static final String EXTENSIONS = "akka.library-extensions";
    private static final String TYPED_EXTENSIONS = "akka.actor.typed.library-extensions";
    private static final String EXECUTOR = "akka.actor.default-dispatcher.executor";
    private static final String ORIGIN = "a node that is in no cluster";
    private static final Set<String> JOURNAL =
            Set.of("java", "bytes", "akkord-journal", "akka-persistence-message", "akka-persistence-snapshot");

    private StandaloneSettings() {}

    static Config of(Config resolved) {
        ConfigObject serializers = resolved.getObject(SERIALIZERS);
        ConfigObject bindings = resolved.getObject(BINDINGS);
        // Values need the settings of these, and they are removed only when the actor system is created.
        JacksonBindings jackson = new JacksonBindings(resolved);
        Predicate<String> stays = name -> JOURNAL.contains(name) || jackson.isJackson(name);
        for (String name : resolved.getObject(SERIALIZERS).keySet()) {
            if (!stays.test(name)) {
                serializers = serializers.withValue(name, text("akka.serialization.DisabledJavaSerializer"));
            }
        }
        for (Map.Entry<String, ConfigValue> binding :
                resolved.getObject(BINDINGS).entrySet()) {
            if (!stays.test(String.valueOf(binding.getValue().unwrapped()))) {
                bindings = bindings.withValue(binding.getKey(), text("none"));
            }
        }
        return withSameThreadExecutor(resolved)
                .withValue("akka.actor.provider", text("local"))
                .withValue(SERIALIZERS, serializers)
                .withValue(BINDINGS, bindings)
                .withValue(EXTENSIONS, without(resolved, EXTENSIONS, "akka.stream.SystemMaterializer$"));
    }

    /** For every actor system that Akkord makes. Nothing uses the receptionist, which in a cluster gossips with all members. */
    static Config withoutReceptionist(Config resolved) {
        return resolved.withValue(
                TYPED_EXTENSIONS, without(resolved, TYPED_EXTENSIONS, "akka.actor.typed.receptionist.Receptionist$"));
    }

    /** A step is a chain of messages within this process. A program that has chosen another executor keeps it. */
    private static Config withSameThreadExecutor(Config config) {
        return config.getString(EXECUTOR).equals("fork-join-executor")
                ? config.withValue(EXECUTOR, text(SameThreadConfigurator.class.getName()))
                : config;
    }

    /** An extension that is not listed still starts when it is first used. */
    private static ConfigValue without(Config config, String path, String extension) {
        List<String> extensions = new ArrayList<>(config.getStringList(path));
        extensions.removeAll(List.of(extension));
        return ConfigValueFactory.fromIterable(extensions, "profile");
    }

    private static ConfigValue text(String value) {
        return ConfigValueFactory.fromAnyRef(value, ORIGIN);
    }
}
