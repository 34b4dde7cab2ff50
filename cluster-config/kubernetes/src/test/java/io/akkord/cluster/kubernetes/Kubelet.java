package io.akkord.cluster.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

/** Does what a kubelet and the cluster's DNS would, each step when the test says so. No address is given twice. */
final class Kubelet implements AutoCloseable {

    private final ControlPlane plane;
    private final Path directory;
    private final Path hosts;
    private final SSLSocketFactory sockets;
    private final String network = "127.77." + ProcessHandle.current().pid() % 256 + ".";
    private final Map<String, RunningPod> byUid = new LinkedHashMap<>();
    private int addresses;

    Kubelet(ControlPlane plane, Path directory, Path authority) throws Exception {
        this.plane = plane;
        this.directory = Files.createDirectories(directory);
        this.sockets = trusting(authority);
        List<String> names = new ArrayList<>(List.of("127.0.0.1 localhost"));
        for (int last = 1; last < 255; last++) {
            names.add(network + last + " " + RunningPod.hostOf(network + last));
        }
        this.hosts = Files.write(directory.resolve("hosts"), names);
    }

    /** Starts the pods that are new, as soon as there are so many; the API server is not told yet. */
    List<RunningPod> startNew(int count) throws Exception {
        Patience.until("there are " + count + " new pods", () -> unknown().size() == count);
        List<Callable<RunningPod>> starts = new ArrayList<>();
        for (JsonNode spec : unknown()) {
            String address = network + ++addresses;
            PodFiles files = new PodFiles(plane, spec.get("spec"), directory.resolve(address));
            RunningPod pod = new RunningPod(spec, address, files, hosts);
            byUid.put(spec.at("/metadata/uid").asText(), pod);
            starts.add(() -> {
                pod.start();
                return pod;
            });
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<RunningPod>> started = threads.invokeAll(starts);
        threads.shutdown();
        List<RunningPod> pods = new ArrayList<>();
        for (Future<RunningPod> pod : started) {
            pods.add(pod.get());
        }
        return pods;
    }

    private List<JsonNode> unknown() throws Exception {
        List<JsonNode> pods = new ArrayList<>();
        plane.get("pods").get("items").forEach(pods::add);
        pods.removeIf(pod -> byUid.containsKey(pod.at("/metadata/uid").asText()));
        return pods;
    }

    /** Reports that they run, and when their probes pass that they are ready. */
    void reportUntilReady(Collection<RunningPod> pods) throws Exception {
        for (RunningPod pod : pods) {
            report(pod, "False");
        }
        for (RunningPod pod : pods) {
            awaitReady(pod);
            report(pod, "True");
        }
    }

    void awaitReady(RunningPod pod) throws Exception {
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            Patience.until(pod.name + " passes its " + probe, () -> pod.passes(probe, sockets));
        }
    }

    boolean isReady(RunningPod pod) throws Exception {
        return pod.passes("readinessProbe", sockets);
    }

    private void report(RunningPod pod, String ready) throws Exception {
        String status =
                """
                {"status": {"phase": "Running", "podIP": "%s", "conditions": [{"type": "Ready", "status": "%s"}]}}""";
        plane.kubectl("patch pod " + pod.name + " --subresource=status --patch", status.formatted(pod.address, ready))
                .output();
    }

    private static SSLSocketFactory trusting(Path authority) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        try (InputStream file = Files.newInputStream(authority)) {
            store.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(file));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context.getSocketFactory();
    }

    @Override
    public void close() {
        byUid.values().stream().filter(pod -> pod.node() != null).forEach(pod -> pod.node()
                .kill());
    }
}
