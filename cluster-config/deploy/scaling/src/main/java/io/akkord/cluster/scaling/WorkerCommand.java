package io.akkord.cluster.scaling;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.Redaction;
import io.akkord.cluster.check.IgnoredSettings;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.node.NodeOptions;
import io.akkord.cluster.data.DataDirectories;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.tls.SecretArguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The command line of a pool's workers, for platforms that run commands. It is checked before any is started. */
public final class WorkerCommand {
    /** What the help of such a kind says of its parameters. */
    public static final String OPTIONS =
            "Passes these \"akkord node\" options to each worker, such as --slots 4. Write the worker options after a"
                    + " double dash (--).";

    private static final String SLOTS = "akkord.worker.slots";
    private static final String LEAVE_TIMEOUT = "akkord.worker.leave-timeout";

    /** Workers get into the cluster as their scaler does. */
    private static final List<String> INHERITED = List.of(
            "akkord.name",
            "akkord.port-range",
            "akkord.secret-file",
            "akkord.tls.directory",
            "akkord.tls.authority",
            "akkord.tls.certificate",
            "akkord.tls.key");

    private final List<String> arguments = new ArrayList<>();
    private final NodePlan plan;
    private final Path folder;

    /**
     * @param options of {@code akkord node}, which win over all else
     * @param usualSlots unless these name any
     * @throws SettingsException if a node would refuse them
     */
    public WorkerCommand(Pool pool, List<String> options, int usualSlots) {
        String join = pool.coordinators().stream().map(HostPort::toString).collect(Collectors.joining(","));
        arguments.addAll(List.of("--role", Role.WORKER.word(), "--join", join));
        if (SettingsReader.tls(ConfigLayers.forProfile(pool.config(), "client")).isPresent()) {
            arguments.addAll(List.of("--profile", "secure"));
        }
        Config given = read(options);
        INHERITED.forEach(
                key -> ConfigLayers.writtenText(pool.config(), key).ifPresent(text -> offer(given, key, text)));
        offer(given, SLOTS, String.valueOf(usualSlots));
        // Nobody is about to kill a worker that its scaler drains, and a task may have reached it at the last moment.
        offer(given, LEAVE_TIMEOUT, "10m");
        arguments.addAll(options);
        this.plan = SettingsReader.read(ConfigLayers.forNode(read(arguments)));
        if (plan.is(Role.COORDINATOR)) {
            throw new SettingsException("the options after -- make each worker a coordinator; leave that role out");
        }
        this.folder = plan.directory().resolve("pools").resolve(pool.id()).toAbsolutePath();
        try {
            secretArguments().write();
        } catch (IOException e) {
            throw new SettingsException("an option after -- holds a password, which cannot be written into " + folder
                    + " (" + e + "); give another --directory");
        }
        IgnoredSettings.log(IgnoredSettings.of(plan, IgnoredSettings.Use.NODE));
    }

    private SecretArguments secretArguments() {
        return new SecretArguments(arguments, folder.resolve("argument"));
    }

    private void offer(Config given, String key, String value) {
        if (ConfigLayers.writtenText(given, key).isEmpty()) {
            arguments.addAll(List.of("--set", key + "=" + ConfigUtil.quoteString(value)));
        }
    }

    private static Config read(List<String> options) {
        try {
            return CommandLine.populateCommand(new NodeOptions(), options.toArray(String[]::new))
                    .config();
        } catch (CommandLine.ParameterException e) {
            throw new SettingsException("the options after -- are not valid for a worker: "
                    + Redaction.quotedArguments(String.valueOf(e.getMessage()), options)
                    + ". \"akkord node --help\" lists them");
        }
    }

    public int slots() {
        return plan.settings().worker().slots();
    }

    /** Where the pool keeps its logs. */
    public Path folder() {
        return folder;
    }

    /** Creates the {@link #folder}, which holds the workers' logs, as a data directory. */
    public Path createFolder() throws IOException {
        DataDirectories.of(plan.config()).protect(Files.createDirectories(folder));
        return folder;
    }

    /** The whole command, with the launcher of this process, or else with its Java and class path. */
    public List<String> words() {
        String launcher = System.getenv("AKKORD_LAUNCHER");
        List<String> program = launcher != null
                ? List.of(launcher)
                : List.of(
                        Path.of(System.getProperty("java.home", ""), "bin", "java")
                                .toString(),
                        "-Xlog:disable",
                        "-cp",
                        System.getProperty("java.class.path", ""),
                        Main.class.getName());
        return Stream.of(program, List.of("node"), secretArguments().visible())
                .flatMap(List::stream)
                .toList();
    }

    /** A value for a last {@code --set}, which the name of the instance is to complete: its label, beside the user's. */
    public String labelled() {
        return plan.settings().worker().labels().stream()
                .sorted()
                .map(label -> ConfigUtil.quoteString(label + ","))
                .collect(Collectors.joining("", "akkord.worker.labels=", ""));
    }

    /**
     * Variables for the command. No launcher builds a checkout anew under running workers.
     *
     * @param heapPercent of the memory that a worker's heap may take, unless the user's options of Java say otherwise
     */
    public static Map<String, String> environment(double heapPercent) {
        return environment(heapPercent, System.getenv().getOrDefault("JDK_JAVA_OPTIONS", ""));
    }

    /** As {@link #environment(double)}, with these options of Java as the user's. */
    public static Map<String, String> environment(double heapPercent, String users) {
        return Map.of(
                "AKKORD_NO_BUILD",
                "1",
                "JDK_JAVA_OPTIONS",
                ("-XX:MaxRAMPercentage=" + heapPercent + " " + users).strip());
    }
}
