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
 * Configures a session of {@link Akkord#local(LocalOptions)}. Every option except {@link #withInstance} corresponds to
 * a setting, and overrides {@code application.conf} and system properties. Options are immutable, and their values are
 * validated when the session starts.
 *
 * <pre>{@code
 * LocalOptions options = LocalOptions.DEFAULT.withDirectory(Path.of("data")).withThreads(4);
 * try (Session akkord = Akkord.local(options)) {
 *   System.out.println(akkord.compute(Task.call(String::length, "tea")));
 * }
 * }</pre>
 */
public final class LocalOptions {

    /** The options that override no setting. */
    public static final LocalOptions DEFAULT = new LocalOptions(ConfigFactory.empty(), new NamedInstances());

    private final Config settings;

    private final NamedInstances instances;

    private LocalOptions(Config settings, NamedInstances instances) {
        this.instances = instances;
        this.settings = settings;
    }

    /**
     * Returns a copy that stores the journal and results in the given directory. The default is {@code ./.akkord}.
     *
     * <p>Only one process can use a directory at a time. Use the same directory after a restart to resume named graphs.
     *
     * @param directory the value of the setting {@code akkord.directory}
     */
    public LocalOptions withDirectory(Path directory) {
        return withSetting("akkord.directory", directory.toString());
    }

    /**
     * Returns a copy that runs the given number of tasks concurrently in this JVM, or in each worker process. By
     * default, the total parallelism equals the number of processors.
     *
     * <p>Tasks that wait for a timer, a signal, a permit or their subtasks do not count toward this number.
     *
     * @param threads the value of the setting {@code akkord.worker.slots}
     */
    public LocalOptions withThreads(int threads) {
        return withSetting("akkord.worker.slots", threads);
    }

    /**
     * Returns a copy that runs tasks in the given number of separate JVMs, which protects the program from tasks that
     * crash or exhaust the heap. A worker process that dies is replaced, and all worker processes exit with the
     * program. They do not see values that the program has assigned to static fields.
     *
     * <p>Worker processes cannot be combined with {@link #withInstance}.
     *
     * <pre>{@code
     * LocalOptions options = LocalOptions.DEFAULT.withProcesses(2).withThreads(4).withJavaOptions("-Xmx4g");
     * }</pre>
     *
     * @param processes the value of the setting {@code akkord.local.processes}; 0 runs the tasks in this JVM
     */
    public LocalOptions withProcesses(int processes) {
        return withSetting("akkord.local.processes", processes);
    }

    /**
     * Returns a copy that starts each worker process with the given JVM options, such as {@code -Xmx4g}.
     *
     * @param options one string per JVM option; these options replace those of an earlier call
     * @see #withProcesses
     */
    public LocalOptions withJavaOptions(String... options) {
        return withSetting("akkord.local.java-options", List.of(options));
    }

    /**
     * Returns a copy that registers an object whose methods can be operations, as in
     * {@code Task.call(payments::charge, order)}. Tasks call the registered object itself, possibly from several
     * threads concurrently.
     *
     * <p>The journal stores only the name. After a restart, a graph waits until the program registers an object under
     * the same name. Registered objects cannot be used with worker processes.
     *
     * @param name a non-blank name that stays the same across restarts
     * @param instance a thread-safe service object, which is not serialized
     * @throws IllegalArgumentException if the name is blank, or if the name or the object is already registered
     */
    public LocalOptions withInstance(String name, Object instance) {
        return new LocalOptions(settings, instances.with(name, instance));
    }

    /**
     * Returns a copy that overrides any Akkord or Akka setting.
     *
     * <p>A later call with the same key replaces the value.
     *
     * <pre>{@code
     * LocalOptions service = LocalOptions.DEFAULT.withSetting("akkord.local.resume", "on");
     * }</pre>
     *
     * @param key the full name of the setting, such as {@code akkord.local.resume}
     * @param value a string, number, boolean or {@link Duration}, or a list of these values
     * @throws SettingsException if the key starts with neither {@code akkord.} nor {@code akka.}, or if the value has
     *     an unsupported type
     */
    public LocalOptions withSetting(String key, Object value) {
        if (!key.startsWith("akkord.") && !key.startsWith("akka.")) {
            throw new SettingsException(key + " is not a setting. Maybe you mean akkord." + key);
        }
        if (!(value instanceof List<?> list ? list.stream().allMatch(LocalOptions::isPlain) : isPlain(value))) {
            throw new SettingsException(key + " cannot be the object "
                    + (Redaction.namesSecret(key) ? Redaction.MASK : Redaction.value(String.valueOf(value)))
                    + "; pass it as a string");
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
