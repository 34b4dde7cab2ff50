package io.akkord.cluster.cli.command;

import com.typesafe.config.Config;
import io.akkord.cluster.settings.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Where a cluster is, and what lets a command in. */
final class ConnectionOptions {

    private static final String TOKEN_FILE = "akkord.access.token-file";

    @Option(
            names = "--cluster",
            split = ",",
            paramLabel = "HOST:PORT",
            description = "Connects to these coordinators, separated by commas. Default, if the command needs a"
                    + " cluster: the environment variable AKKORD_CLUSTER, or else 127.0.0.1:2551.")
    private List<String> cluster = new ArrayList<>();

    @Option(
            names = "--certs",
            paramLabel = "DIR",
            description = "Connects over TLS, using the files ca.pem, node.pem and node-key.pem in this directory.")
    private List<Path> certs = new ArrayList<>();

    @Option(
            names = "--secret-file",
            paramLabel = "FILE",
            description = "Reads the cluster's secret from this file. Use this option for a cluster without TLS that"
                    + " runs under another account. Default: AKKORD_SECRET_FILE, or else ~/.config/akkord/secret.")
    private List<Path> secret = new ArrayList<>();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "Authenticates with the user token in this file. Default: the file in the environment"
                    + " variable AKKORD_TOKEN_FILE.")
    private List<Path> token = new ArrayList<>();

    List<HostPort> addresses() {
        return cluster.stream().map(HostPort::parse).toList();
    }

    /** As system properties. */
    Map<String, String> properties() {
        Map<String, String> all = new TreeMap<>();
        certs.forEach(directory -> {
            all.put("akkord.tls.directory", directory.toAbsolutePath().toString());
            all.put("akkord.profile", "secure");
        });
        secret.forEach(
                file -> all.put("akkord.secret-file", file.toAbsolutePath().toString()));
        token.forEach(file -> all.put(TOKEN_FILE, file.toAbsolutePath().toString()));
        return all;
    }

    /** These options and further settings, over those of files. */
    Config config(List<String> settings) {
        ConfigOptions options = new ConfigOptions().setAll(settings);
        certs.forEach(options::certificates);
        secret.forEach(options::secret);
        token.forEach(file -> options.option("--token-file", TOKEN_FILE, file.toString()));
        return options.load();
    }
}
