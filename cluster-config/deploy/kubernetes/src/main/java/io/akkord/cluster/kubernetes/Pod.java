package io.akkord.cluster.kubernetes;

import com.typesafe.config.Config;
import io.akkord.api.SettingsException;
import io.akkord.cluster.settings.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/** The pod that this process runs in, as its environment and the files of its service account tell of it. */
final class Pod {

    private static final String SETTINGS = "akka.discovery.kubernetes-api";
    private static final String ADDRESS = "POD_IP";

    private final Config settings;
    private final UnaryOperator<String> environment;

    Pod(Config config, UnaryOperator<String> environment) {
        this.settings = config.getConfig(SETTINGS);
        this.environment = environment;
    }

    String address() {
        return variable(ADDRESS, "Give the container this variable, from the field status.podIP");
    }

    String namespace() {
        String written = settings.getString("pod-namespace");
        return written.startsWith("<") ? read("pod-namespace-path") : written;
    }

    /** Returns the name that spells an address. Unlike addresses, all such names fit one certificate. */
    String nameOf(String address) {
        return address.replaceAll("[.:]", "-") + "." + namespace() + ".pod." + settings.getString("pod-domain");
    }

    HostPort apiServer() {
        String advice = "Kubernetes sets it in every container";
        return new HostPort(
                variable(settings.getString("api-service-host-env-name"), advice),
                Integer.parseInt(variable(settings.getString("api-service-port-env-name"), advice)));
    }

    /** The file with the certificates by which the API server is known. */
    Path authority() {
        return Path.of(settings.getString("api-ca-path"));
    }

    /** As it is now: Kubernetes replaces it from time to time. */
    String token() {
        return read("api-token-path");
    }

    private String variable(String name, String advice) {
        String value = environment.apply(name);
        if (value == null || value.isBlank()) {
            throw new SettingsException(
                    "this process is configured to run in a Kubernetes pod, but the environment variable " + name
                            + " is not set. " + advice);
        }
        return value;
    }

    private String read(String key) {
        Path file = Path.of(settings.getString(key));
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new SettingsException("this process is configured to run in a Kubernetes pod, but " + file + " ("
                    + SETTINGS + "." + key + ") cannot be read. Let the pod mount the token of its service account");
        }
    }
}
