package io.akkord.cluster.cli.node;

import com.typesafe.config.Config;
import io.akkord.cluster.check.Check;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.cli.command.ConfigOptions;
import io.akkord.cluster.cli.command.UserClasses;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.WrittenSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say what a node is, for the commands that start it and the one that checks it. */
public final class NodeOptions {
    private static final String ALLOW = "akkord.allow";

    @Option(
            names = "--role",
            split = ",",
            paramLabel = "ROLE",
            description = "Sets the node's roles, separated by commas: coordinator, worker or client. This option"
                    + " overrides the roles in --conf.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--host", description = "Sets the address on which the node listens. Default: 127.0.0.1.")
    private @Nullable String host;

    @Option(
            names = "--port",
            description = "Sets the port on which the node listens, where 0 selects a free port. Default: 2551 for a"
                    + " coordinator, and 0 for other nodes.")
    private @Nullable Integer port;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            description = "Serves health checks, metrics and a coordinator's console on this port, where 0 selects a"
                    + " free port. Default: no HTTP port.")
    private @Nullable Integer http;

    @Option(
            names = "--json-logs",
            description = "Writes the log as one JSON object per line, with fields for the graph, task, attempt and"
                    + " node.")
    private boolean jsonLogs;

    @Option(
            names = "--join",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Joins the cluster of these coordinators, separated by commas.")
    private List<String> join = new ArrayList<>();

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Stores the journal and the results in this directory. Default: .akkord.")
    private @Nullable Path directory;

    @Option(
            names = "--slots",
            description = "Sets how many tasks a worker runs concurrently. Default: the number of processors.")
    private @Nullable Integer slots;

    @Option(
            names = "--classpath",
            split = "[:;]",
            paramLabel = "JAR",
            description = "Loads the code of your tasks from these jars.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "ENTRY",
            description = "Allows the worker to run this code: package.*, package.**, Class or"
                    + " Class#method(signature). Default: the classes in --classpath, unless akkord.allow is set.")
    private List<String> allow = new ArrayList<>();

    @Option(
            names = "--allow-files",
            split = ",",
            paramLabel = "FOLDER|URL",
            description = "Allows all collections to read and write below these directories or URLs, where *"
                    + " allows every location. Default: no location.")
    private List<String> allowFiles = new ArrayList<>();

    @Option(
            names = "--profile",
            split = ",",
            description = "Applies configuration profiles in addition to the profiles in --conf. Each entry is a name"
                    + " such as secure, or a file whose name ends in .conf.")
    private List<String> profiles = new ArrayList<>();

    @Option(
            names = "--certs",
            paramLabel = "DIR",
            description = "Enables TLS with the files that \"akkord certs\" created in this directory.")
    private @Nullable Path certs;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "Reads the cluster's secret from this file, so that several accounts can share a cluster"
                    + " without TLS. Default: AKKORD_SECRET_FILE, or else ~/.config/akkord/secret.")
    private @Nullable Path secret;

    @Option(names = "--conf", paramLabel = "FILE", description = "Reads settings from this HOCON file.")
    private @Nullable Path conf;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides one setting, such as akkord.worker.slots=4. You can repeat this option.")
    private List<String> settings = new ArrayList<>();

    boolean sayWhatItDoes() {
        return !roles.isEmpty() || !profiles.isEmpty() || conf != null;
    }

    /** Most who join are workers. */
    NodeOptions asWorkerIfItJoins() {
        if (!sayWhatItDoes() && !join.isEmpty()) {
            roles = List.of(Role.WORKER.word());
        }
        return this;
    }

    boolean jsonLogs() {
        return jsonLogs;
    }

    ClassLoader userClasses() {
        return UserClasses.loader(classpath);
    }

    Optional<Path> certificates() {
        return Optional.ofNullable(certs);
    }

    public Config config() {
        return config(finding -> {});
    }

    /** @param report is told of options and settings that others override */
    Config config(Consumer<Finding> report) {
        List<String> words = roles.stream().map(word -> Role.of(word).word()).toList();
        ConfigOptions options =
                new ConfigOptions().setAll(settings).profiles(words).profiles(profiles);
        given(options, "--role", "akkord.roles", words);
        given(options, "--join", "akkord.join", join);
        given(options, "--allow", ALLOW, allow);
        given(options, "--allow-files", "akkord.files.allow", allowFiles);
        given(options, "--host", "akkord.host", host);
        given(options, "--port", "akkord.port", port);
        given(options, "--http", "akkord.http.port", http);
        given(options, "--slots", "akkord.worker.slots", slots);
        given(options, "--directory", "akkord.directory", directory == null ? null : directory.toString());
        Optional.ofNullable(certs).ifPresent(options::certificates);
        Optional.ofNullable(secret).ifPresent(options::secret);
        Config config = conf == null ? options.load() : options.load(conf);
        options.overrides().forEach(report);
        if (classpath.isEmpty() || !allow.isEmpty()) {
            return config;
        }
        List<String> classes = UserClasses.allowAll(classpath);
        Config layered = ConfigLayers.forNode(config);
        String written = WrittenSettings.origins(layered).get(ALLOW);
        if (written != null && !WrittenSettings.entries(layered, ALLOW).isEmpty()) {
            report.accept(Check.SETTINGS.ok(
                    ALLOW + " (" + written + ") determines which code may run; --classpath adds nothing to it"));
            return config;
        }
        given(options, "--classpath", ALLOW, classes);
        return options.load();
    }

    private static void given(ConfigOptions options, String name, String path, @Nullable Object value) {
        if (value != null && !value.equals(List.of())) {
            options.option(name, path, value);
        }
    }
}
