package io.akkord.cluster.cli.command;

import com.typesafe.config.Config;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.settings.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options by which a command finds its cluster. */
public final class ClusterOptions {

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Option(names = "--json", description = "Prints the output as JSON, with one object per line.")
    private boolean json;

    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Overrides one setting, such as akkord.name=test. You can repeat this option.")
    private List<String> settings = new ArrayList<>();

    public boolean json() {
        return json;
    }

    public ClusterAccess connect(CommandContext context) {
        return context.connector().connect(config(), addresses());
    }

    /** The settings given here as system properties, for a program that loads its own configuration. */
    public Map<String, String> properties() {
        Map<String, String> all = connection.properties();
        settings.forEach(setting -> all.put(setting.replaceFirst("=.*", ""), setting.replaceFirst("^[^=]*=", "")));
        return all;
    }

    public List<HostPort> addresses() {
        return connection.addresses();
    }

    /** The settings given here, over those of files. */
    public Config config() {
        return connection.config(settings);
    }
}
