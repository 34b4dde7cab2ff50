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
            description = "coordinator, worker or client; or several. They win over those in --conf.")
    private List<String> roles = new ArrayList<>();

    @Option(names = "--host", description = "Address to listen on. Default: 127.0.0.1.")
    private @Nullable String host;

    @Option(names = "--port", description = "Port to listen on; 0 for any. Default: 2551 for a coordinator, else 0.")
    private @Nullable Integer port;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            description = "Serve health and metrics on this port; 0 for any. Default: on none.")
    private @Nullable Integer http;

    @Option(names = "--json-logs", description = "Log one object of JSON a line, with graph, task, attempt and node.")
    private boolean jsonLogs;

    @Option(names = "--join", split = ",", paramLabel = "HOST:PORT", description = "Coordinators to join.")
    private List<String> join = new ArrayList<>();

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "Where journal and results are kept. Default: .akkord.")
    private @Nullable Path directory;

    @Option(names = "--slots", description = "Tasks that run at the same time. Default: one a processor.")
    private @Nullable Integer slots;

    @Option(names = "--classpath", split = "[:;]", paramLabel = "JAR", description = "Jars with the user's operations.")
    private List<Path> classpath = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "ENTRY",
            description = "What may run here: package.*, package.**, Class or Class#method(signature). Default: the"
                    + " classes in --classpath, unless akkord.allow is set.")
    private List<String> allow = new ArrayList<>();

    @Option(
            names = "--allow-files",
            split = ",",
            paramLabel = "FOLDER|URL",
            description = "Where tables and bags may read and write; * for everywhere. Default: nowhere.")
    private List<String> allowFiles = new ArrayList<>();

    @Option(
            names = "--profile",
            split = ",",
            description = "Profiles beside those in --conf, such as secure, or files that end in .conf.")
    private List<String> profiles = new ArrayList<>();

    @Option(
            names = "--certs",
            paramLabel = "DIR",
            description = "Use TLS, with the files that akkord certs made there.")
    private @Nullable Path certs;

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "The secret of a cluster of several accounts, where it has no certificates.")
    private @Nullable Path secret;

    @Option(names = "--conf", paramLabel = "FILE", description = "Settings in HOCON.")
    private @Nullable Path conf;

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Set one setting. May be repeated.")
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
            report.accept(
                    Check.SETTINGS.ok(ALLOW + " (" + written + ") says what may run; --classpath adds nothing to it"));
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
