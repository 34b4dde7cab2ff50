package io.akkord.cluster.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLSocketFactory;

/** Does what a kubelet would, each step when the test says so. No name of a pod can be looked up. No address is given twice. */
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
        this.sockets = ApiServer.trusting(authority).getSocketFactory();
        this.hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
    }

    /** Starts the pods that are new and of these components, as soon as there are so many; the API server is not told yet. */
    List<RunningPod> startNew(int count, String components) throws Exception {
        Patience.until(
                "there are " + count + " new pods", () -> unknown(components).size() == count);
        List<Callable<RunningPod>> starts = new ArrayList<>();
        for (JsonNode spec : unknown(components)) {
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

    private List<JsonNode> unknown(String components) throws Exception {
        List<JsonNode> pods = new ArrayList<>();
        plane.get("pods --selector", "app.kubernetes.io/component in (" + components + ")")
                .get("items")
                .forEach(pods::add);
        pods.removeIf(pod -> byUid.containsKey(pod.at("/metadata/uid").asText()));
        return pods;
    }

    /** Reports that they run, and when their probes pass that they are ready. */
    void reportUntilReady(Collection<RunningPod> pods) throws Exception {
        for (RunningPod pod : pods) {
            plane.reportRunning(pod.name, pod.address, false);
        }
        for (RunningPod pod : pods) {
            awaitReady(pod);
            plane.reportRunning(pod.name, pod.address, true);
        }
    }

    private void awaitReady(RunningPod pod) throws Exception {
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
            Patience.until(pod.name + " passes its " + probe, () -> pod.passes(probe, sockets));
        }
    }

    boolean isReady(RunningPod pod) throws Exception {
        return pod.passes("readinessProbe", sockets);
    }

    /** The last lines that each has logged, for whoever has to find out why a test failed. */
    String logs() throws IOException {
        StringBuilder all = new StringBuilder();
        for (RunningPod pod : byUid.values()) {
            List<String> lines =
                    pod.node() == null ? List.of() : pod.node().log().lines().toList();
            lines.subList(Math.max(0, lines.size() - 15), lines.size())
                    .forEach(line ->
                            all.append(pod.name).append(": ").append(line).append('\n'));
        }
        return all.toString();
    }

    @Override
    public void close() {
        byUid.values().stream()
                .filter(pod -> pod.node() != null)
                .forEach(pod -> pod.node().kill());
    }
}
