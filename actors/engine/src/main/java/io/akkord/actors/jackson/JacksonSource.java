package io.akkord.actors.jackson;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.value.convert.Serializers;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Finds the Jackson serializers for the classes of a loader. Code that is sent, or that a command loads, brings its settings in its
 * own {@code application.conf} and {@code reference.conf}.
 */
public final class JacksonSource implements Serializers.Source {

    /** A sweep starts thousands of sessions, which would spend most of their time parsing the same defaults. */
    private static final Map<ClassLoader, Config> REFERENCES = Collections.synchronizedMap(new WeakHashMap<>());

    private final @Nullable Config config;
    private final @Nullable ExtendedActorSystem system;

    /** For sessions and commands without an actor system, which find it as a service. */
    public JacksonSource() {
        this(null, null);
    }

    private JacksonSource(@Nullable Config config, @Nullable ExtendedActorSystem system) {
        this.config = config;
        this.system = system;
    }

    /** For a node or client whose actor system belongs to Akkord. */
    public static JacksonSource ofSettings(Config config) {
        return new JacksonSource(config, null);
    }

    /** Returns the source that was set for an actor system, or else one that uses the mappers of that system. */
    public static JacksonSource of(ActorSystem<?> system) {
        return system.registerExtension(Id.INSTANCE)
                .source()
                .updateAndGet(known -> known != null
                        ? known
                        : new JacksonSource(system.settings().config(), (ExtendedActorSystem) system.classicSystem()));
    }

    /** Makes this the source of the sessions that an actor system starts from now on. */
    public void useIn(ActorSystem<?> other) {
        other.registerExtension(Id.INSTANCE).source().set(this);
    }

    private record Chosen(AtomicReference<@Nullable JacksonSource> source) implements Extension {}

    private static final class Id extends ExtensionId<Chosen> {
        static final Id INSTANCE = new Id();

        @Override
        public Chosen createExtension(ActorSystem<?> system) {
            return new Chosen(new AtomicReference<>());
        }
    }

    @Override
    public Optional<Serializers> of(ClassLoader loader) {
        if (!JacksonBindings.hasModule()) {
            return Optional.empty();
        }
        return Optional.of(
                config != null && loader instanceof ProgramClasses
                        ? new JacksonSerializers(config, loader, system)
                        : new JacksonSerializers(settingsOf(loader), loader, null));
    }

    /** Other settings of the program may refer to variables that only its own machine has. */
    private Config settingsOf(ClassLoader loader) {
        return ConfigFactory.defaultOverrides(loader)
                .withFallback(ConfigFactory.defaultApplication(new StrictResources(loader)))
                .withFallback(config == null ? ConfigFactory.empty() : config)
                .withFallback(referenceOf(loader))
                .resolve(ConfigResolveOptions.defaults().setAllowUnresolved(true));
    }

    /** It parses outside the lock of the map, because the loader of sent code may first have to fetch its jars. */
    private static Config referenceOf(ClassLoader loader) {
        Config known = REFERENCES.get(loader);
        if (known == null) {
            known = ConfigFactory.parseResources(new StrictResources(loader), "reference.conf");
            REFERENCES.put(loader, known);
        }
        return known;
    }
}
