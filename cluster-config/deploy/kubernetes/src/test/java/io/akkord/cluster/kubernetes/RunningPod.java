package io.akkord.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.process.JvmFlags;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;

/** The containers of a pod as processes of this machine, on a loopback address of their own. */
final class RunningPod {

    private static final String ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount/";
    private static final Pattern NODE = Pattern.compile("\"node\":\"([^\"]+)\"");

    final String name;
    final String address;

    private final JsonNode pod;
    private final JsonNode container;
    private final PodFiles files;
    private final Path hosts;
    private Child node;

    RunningPod(JsonNode pod, String address, PodFiles files, Path hosts) {
        this.name = pod.at("/metadata/name").asText();
        this.address = address;
        this.pod = pod;
        this.container = pod.at("/spec/containers/0");
        this.files = files;
        this.hosts = hosts;
    }

    /** As CoreDNS has it. */
    static String hostOf(String address) {
        return address.replace('.', '-') + "." + ControlPlane.NAMESPACE + ".pod.cluster.local";
    }

    /** As its log has it last: a worker takes another port each time that it joins. */
    String endpoint() throws IOException {
        return NODE.matcher(node.log())
                .results()
                .reduce((earlier, later) -> later)
                .orElseThrow()
                .group(1);
    }

    boolean is(String role) {
        return pod.at("/metadata/labels/app.kubernetes.io~1component").asText().equals(role);
    }

    void start() throws Exception {
        for (JsonNode first : pod.at("/spec/initContainers")) {
            run(first, Main.class, arguments(first)).output();
        }
        List<String> arguments = arguments(container);
        if (!is("scaler")) {
            arguments.add("--exit-with=" + ProcessHandle.current().pid());
        }
        node = run(container, Main.class, arguments);
    }

    Child node() {
        return node;
    }

    /** As kubectl exec would. */
    Child exec(Class<?> program, String... arguments) throws Exception {
        return run(container, program, List.of(arguments));
    }

    private List<String> arguments(JsonNode of) {
        List<String> all = new ArrayList<>();
        of.get("args").forEach(argument -> all.add(files.moved(argument.asText())));
        return all;
    }

    private Child run(JsonNode in, Class<?> program, List<String> arguments) throws Exception {
        files.mount(in);
        Map<String, String> environment = files.environment(in, address);
        environment.put("AKKORD_LOG", "info");
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xlog:disable"));
        command.addAll(List.of(environment.get("AKKORD_JAVA_OPTS").split(" ")));
        command.addAll(JvmFlags.UNVERIFIED.flags());
        command.addAll(List.of("-Djdk.net.hosts.file=" + hosts, "-Djava.io.tmpdir=" + files.moved("/tmp")));
        Map.of("api-ca-path", "ca.crt", "api-token-path", "token", "pod-namespace-path", "namespace")
                .forEach((key, file) ->
                        command.add("-Dakka.discovery.kubernetes-api." + key + "=" + files.moved(ACCOUNT + file)));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(arguments);
        return Child.start(
                command, environment, Path.of(files.moved(in.get("workingDir").asText())));
    }

    /** Asks as a kubelet does: by the pod's address, without a certificate, and whatever name the answer has. */
    boolean passes(String probe, SSLSocketFactory sockets) throws IOException {
        assertThat(node.process().isAlive())
                .as("%s runs; its log: %s", name, node.log())
                .isTrue();
        JsonNode get = container.get(probe).get("httpGet");
        URL url = new URL(
                get.get("scheme").asText(),
                address,
                port(get.get("port")),
                get.get("path").asText());
        HttpsURLConnection connection = (HttpsURLConnection) url.openConnection();
        connection.setSSLSocketFactory(sockets);
        connection.setHostnameVerifier((host, session) -> true);
        connection.setReadTimeout(Math.toIntExact(Patience.LIMIT.toMillis()));
        try {
            return connection.getResponseCode() == 200;
        } catch (IOException e) {
            return false;
        } finally {
            connection.disconnect();
        }
    }

    private int port(JsonNode named) {
        for (JsonNode port : container.get("ports")) {
            if (port.get("name").equals(named)) {
                return port.get("containerPort").asInt();
            }
        }
        throw new AssertionError(name + " has no port " + named);
    }
}
