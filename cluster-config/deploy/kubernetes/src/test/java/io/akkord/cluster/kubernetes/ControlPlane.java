package io.akkord.cluster.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.tls.CertificateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** Kubernetes without machines: etcd, the API server and its controllers on loopback, and kubectl and Helm for them. */
final class ControlPlane implements AutoCloseable {

    static final String NAMESPACE = "graphs";

    private static final String PROGRAMS = System.getenv("AKKORD_KUBERNETES");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path directory;
    private final List<Integer> ports = FreePorts.choose(3);
    private final List<Child> servers = new ArrayList<>();

    private ControlPlane(Path directory) {
        this.directory = directory;
    }

    private static void requireInstalled() {
        if (PROGRAMS == null) {
            throw new IllegalStateException("Set AKKORD_KUBERNETES to a folder with etcd, kube-apiserver,"
                    + " kube-controller-manager, kubectl and helm");
        }
    }

    /** Its namespace takes only pods of the strictest of the security standards. */
    static ControlPlane start(Path directory) throws Exception {
        requireInstalled();
        ControlPlane plane = new ControlPlane(Files.createDirectories(directory));
        CertificateFiles.make(directory, List.of(), Optional.empty());
        plane.startEtcd();
        plane.startApiServer();
        plane.servers.add(plane.run(
                "kube-controller-manager",
                "--kubeconfig=kubeconfig --leader-elect=false --secure-port=0"
                        + " --controllers=deployment,replicaset,statefulset,disruption"));
        plane.kubectl("create namespace " + NAMESPACE).output();
        String standard = "pod-security.kubernetes.io/%s=restricted";
        plane.kubectl("label namespace " + NAMESPACE, standard.formatted("enforce"), standard.formatted("warn"))
                .output();
        return plane;
    }

    private void startEtcd() throws IOException {
        servers.add(run("etcd", """
                --data-dir=etcd --unsafe-no-fsync --listen-client-urls=%1$s --advertise-client-urls=%1$s
                --listen-peer-urls=%2$s --initial-advertise-peer-urls=%2$s --initial-cluster=default=%2$s""".formatted("http://127.0.0.1:" + ports.get(1), "http://127.0.0.1:" + ports.get(2))));
    }

    private void startApiServer() throws Exception {
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens"), token + ",admin,1,system:masters\n");
        Files.writeString(directory.resolve("kubeconfig"), """
                clusters: [{name: test, cluster: {server: "https://127.0.0.1:%d", certificate-authority: ca.pem}}]
                users: [{name: admin, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: admin, namespace: %s}}]
                current-context: test
                """.formatted(port(), token, NAMESPACE));
        Child server = run("kube-apiserver", """
                --etcd-servers=http://127.0.0.1:%d --bind-address=127.0.0.1 --advertise-address=127.0.0.1
                --secure-port=%d --tls-cert-file=node.pem --tls-private-key-file=node-key.pem --token-auth-file=tokens
                --authorization-mode=RBAC --endpoint-reconciler-type=none --service-cluster-ip-range=10.0.0.0/24
                --service-account-issuer=test --service-account-key-file=node.pem
                --service-account-signing-key-file=node-key.pem""".formatted(ports.get(1), port()));
        servers.add(server);
        Patience.until(
                "the API server is ready",
                () -> server.process().isAlive()
                        ? kubectl("get --raw /readyz").exitCode() == 0
                        : server.output().isEmpty());
    }

    /** By which a container finds the API server. */
    Map<String, String> variables() {
        return Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", Integer.toString(port()));
    }

    private int port() {
        return ports.get(0);
    }

    Path authority() {
        return directory.resolve("ca.pem");
    }

    /** @param words arguments without blanks, with blanks between them */
    Child kubectl(String words, Object... more) throws IOException {
        return run("kubectl", words, more);
    }

    Child helm(String words, Object... more) throws IOException {
        return run("helm", words, more);
    }

    JsonNode get(String words, Object... more) throws Exception {
        return JSON.readTree(kubectl("get --output=json " + words, more).output());
    }

    /** As a kubelet would. */
    void reportRunning(String pod, String address, boolean ready) throws Exception {
        String status = """
                {"status": {"phase": "Running", "podIP": "%s", "conditions": [{"type": "Ready", "status": "%s"}]}}""";
        kubectl(
                        "patch pod " + pod + " --subresource=status --patch",
                        status.formatted(address, ready ? "True" : "False"))
                .output();
    }

    Child script(Path file, Path argument) throws IOException {
        return Child.start(List.of(file.toString(), argument.toString()), environment(), directory);
    }

    Path file(String text) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "given", ".yaml"), text);
    }

    private Child run(String program, String words, Object... more) throws IOException {
        List<String> command = new ArrayList<>(List.of(PROGRAMS + "/" + program));
        command.addAll(List.of(words.split("\\s+")));
        Stream.of(more).map(Object::toString).forEach(command::add);
        return Child.start(command, environment(), directory);
    }

    /** No program finds the account's own clusters. */
    private Map<String, String> environment() {
        return Map.of(
                "HOME", directory.toString(),
                "KUBECONFIG", directory.resolve("kubeconfig").toString(),
                "PATH", PROGRAMS + ":/usr/bin:/bin");
    }

    @Override
    public void close() {
        servers.forEach(Child::kill);
    }
}
