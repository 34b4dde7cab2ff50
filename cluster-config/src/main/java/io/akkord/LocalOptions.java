package io.akkord;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.Redaction;
import io.akkord.cluster.settings.LocalPlan;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.instance.ProgramInstances;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How {@link Akkord#local(LocalOptions)} runs. Each option except for the instances is a setting, and wins over {@code application.conf} and system
 * properties; values are checked when the session starts. Immutable.
 */
public final class LocalOptions {

    /** All as the settings say. */
    public static final LocalOptions DEFAULT = new LocalOptions(ConfigFactory.empty(), new NamedInstances());

    private final Config settings;

    private final NamedInstances instances;

    private LocalOptions(Config settings, NamedInstances instances) {
        this.instances = instances;
        this.settings = settings;
    }

    /** Where the journal and results are kept; {@code ./.akkord} by default. */
    public LocalOptions withDirectory(Path directory) {
        return withSetting("akkord.directory", directory.toString());
    }

    /** How many tasks run at once in this JVM, or in each worker process. By default there is one for each processor in all. */
    public LocalOptions withThreads(int threads) {
        return withSetting("akkord.worker.slots", threads);
    }

    /**
     * Runs tasks in so many JVMs of their own, so that a task that crashes or fills its heap does not end the program. One that
     * dies is replaced; all end with the program, however it ends. Static fields that the program has set are not set there.
     */
    public LocalOptions withProcesses(int processes) {
        return withSetting("akkord.local.processes", processes);
    }

    /** Options of Java for each worker process, such as {@code -Xmx4g}. */
    public LocalOptions withJavaOptions(String... options) {
        return withSetting("akkord.local.java-options", List.of(options));
    }

    /**
     * Registers an object whose methods may be operations, as in {@code Task.call(payments::charge, order)}. Such a task calls the
     * object itself and not a copy, possibly in several threads at once. The journal stores only the name, so a later run of the
     * program must register its object under the same name; until one does, the graph waits. Worker processes have no instances.
     *
     * @throws IllegalArgumentException if the name is blank, or if the name or the object is registered already
     */
    public LocalOptions withInstance(String name, Object instance) {
        return new LocalOptions(settings, instances.with(name, instance));
    }

    /**
     * Any other setting.
     *
     * @param key such as {@code akkord.local.resume}
     * @param value a text, number, boolean or {@link Duration}, or a list of such
     * @throws SettingsException if the key is neither Akkord's nor Akka's, or the value of another type
     */
    public LocalOptions withSetting(String key, Object value) {
        if (!key.startsWith("akkord.") && !key.startsWith("akka.")) {
            throw new SettingsException(key + " is not a setting. Maybe you mean akkord." + key);
        }
        if (!(value instanceof List<?> list ? list.stream().allMatch(LocalOptions::isPlain) : isPlain(value))) {
            throw new SettingsException(key + " cannot be the object "
                    + (Redaction.namesSecret(key) ? Redaction.MASK : Redaction.value(String.valueOf(value)))
                    + "; give it as a text");
        }
        return new LocalOptions(
                settings.withValue(key, ConfigValueFactory.fromAnyRef(value, "LocalOptions")), instances);
    }

    private static boolean isPlain(Object value) {
        return value instanceof String
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Duration;
    }

    Config load() {
        Config all = settings.withFallback(SettingsFiles.load());
        if (!instances.isEmpty() && new LocalPlan(all).processes() > 0) {
            throw new SettingsException("instances exist in this JVM only, and akkord.local.processes runs all tasks in"
                    + " other JVMs; use withThreads, or make the operations static methods");
        }
        return all;
    }

    ProgramInstances instances() {
        return instances.isEmpty() ? NamedInstances.NONE : instances;
    }
}
