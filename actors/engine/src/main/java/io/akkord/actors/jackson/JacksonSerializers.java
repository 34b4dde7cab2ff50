package io.akkord.actors.jackson;

import akka.actor.ActorSystem;
import akka.actor.ExtendedActorSystem;
import akka.serialization.Serialization$;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.SettingsException;
import io.akkord.execution.value.convert.Serializers;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.UndecodableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The Jackson serializers of one program, which are started when the first value needs them. */
final class JacksonSerializers implements Serializers {

    private static final String MODULES = "akka.serialization.jackson.jackson-modules";

    private static final String QUIET = """
            akka { daemonic = on, stdout-loglevel = OFF, loglevel = OFF, library-extensions = [], extensions = [] }
            akka { loggers = [], logging-filter = akka.event.DefaultLoggingFilter, actor.provider = local }
            akka.coordinated-shutdown { run-by-jvm-shutdown-hook = off, exit-jvm = off }
            """;

    /** A mapper remembers the classes that it has accepted, so each allow-list has its own. */
    private record Use(String serializer, @Nullable ClassFinder classes) {}

    private final Config config;
    private final JacksonBindings bindings;
    private final ClassLoader loader;
    private final @Nullable ExtendedActorSystem usersSystem;
    private final Map<Use, BoundSerializer> started = new HashMap<>();
    private @Nullable ExtendedActorSystem system;

    /** @param usersSystem the user's actor system, whose mappers and actor references are used, or null */
    JacksonSerializers(Config config, ClassLoader loader, @Nullable ExtendedActorSystem usersSystem) {
        this.config = config;
        this.bindings = new JacksonBindings(config);
        this.loader = loader;
        this.usersSystem = usersSystem;
        this.system = usersSystem;
    }

    @Override
    public Optional<String> boundTo(Class<?> type) {
        return bindings.serializerOf(type);
    }

    @Override
    public Payload write(String serializer, Object value, UnaryOperator<Object> ordered) {
        BoundSerializer chosen = serializer(new Use(serializer, null));
        return withActors(() -> new Payload(serializer, chosen.manifest(value), chosen.write(value, ordered)));
    }

    @Override
    public Object read(Payload payload, ClassFinder classes) {
        if (!bindings.isJackson(payload.serializer())) {
            throw new UndecodableException("a value was stored by the serializer " + payload.serializer()
                    + ", which is no Jackson serializer of this process; define it in akka.actor.serializers");
        }
        BoundSerializer chosen = serializer(new Use(payload.serializer(), classes));
        return withActors(() -> chosen.read(payload.bytes(), payload.manifest(), classes));
    }

    private <T> T withActors(Supplier<T> action) {
        return usersSystem == null
                ? action.get()
                : Serialization$.MODULE$.withTransportInformation(usersSystem, action::get);
    }

    private synchronized BoundSerializer serializer(Use use) {
        try {
            ExtendedActorSystem host = system == null ? endedSystem() : system;
            system = host;
            return started.computeIfAbsent(use, isNew -> BoundSerializer.of(host, use.serializer(), use.classes()));
        } catch (Exception | LinkageError e) {
            throw new SettingsException("the serializer " + use.serializer() + " does not start: " + e
                    + ". Check akka.serialization.jackson, and give all Jackson modules one version, as"
                    + " io.akkord:akkord-bom does");
        }
    }

    /** A serializer takes only settings and classes from its actor system, so this one ends at once and keeps no thread. */
    private ExtendedActorSystem endedSystem() {
        Config defaults = ConfigFactory.defaultReference(JacksonSerializers.class.getClassLoader());
        Config settings = ConfigFactory.parseString(QUIET)
                .withValue(MODULES, ConfigValueFactory.fromIterable(modules(defaults)))
                .withFallback(config.withOnlyPath("akka.serialization"))
                .withFallback(config.withOnlyPath("akka.actor.serializers"))
                .withFallback(config.withOnlyPath("akka.actor.serialization-bindings"))
                .withFallback(config.withOnlyPath("akka.actor.serialization-identifiers"))
                .withFallback(defaults)
                .resolve();
        ActorSystem made =
                ActorSystem.create("akkord-values", new JacksonBindings(settings).onlyJackson(loader), loader);
        SerializationExtension.get(made);
        made.terminate();
        return (ExtendedActorSystem) made;
    }

    /** A node's settings begin with an empty list, so a list without any of Akka's defaults is an addition to them. */
    private List<String> modules(Config defaults) {
        List<String> modules = new ArrayList<>(config.hasPath(MODULES) ? config.getStringList(MODULES) : List.of());
        List<String> standard = defaults.getStringList(MODULES);
        if (Collections.disjoint(modules, standard)) {
            modules.addAll(0, standard);
        }
        return modules.stream().distinct().toList();
    }
}
