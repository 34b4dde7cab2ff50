package io.akkord.cluster.kubernetes;

import akka.actor.ActorSystem;
import akka.discovery.Lookup;
import akka.discovery.ServiceDiscovery.ResolvedTarget;
import akka.discovery.kubernetes.KubernetesApiServiceDiscovery;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.api.internal.concurrent.Stages;
import io.akkord.cluster.discovery.Discovery;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Finds coordinators by Akka Management, which lists the pods that run and are not being deleted. Each question has an actor
 * system of its own: a client asks before it has one, a member never asks, and the token, which Kubernetes replaces, is read anew.
 */
public final class PodDiscovery implements Discovery {

    private static final String SELECTOR = "akka.discovery.kubernetes-api.pod-label-selector";
    private static final String PORT_NAME = "control";
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Override
    public String host(Config config) {
        Pod pod = new Pod(config, System::getenv);
        return pod.nameOf(pod.address());
    }

    @Override
    public List<String> coordinators(Config config) {
        Pod pod = new Pod(config, System::getenv);
        Config settings = settings(config);
        String name = config.getString("akkord.name");
        String pods = "pods with the labels " + settings.getString(SELECTOR).formatted(name) + " in the namespace "
                + pod.namespace();
        List<String> found = list(settings, name, pods).stream()
                .map(target ->
                        pod.nameOf(target.host()) + ":" + target.getPort().orElseThrow())
                .sorted()
                .toList();
        if (found.isEmpty()) {
            throw new ClusterUnavailableException("no coordinator runs: Kubernetes lists no running " + pods
                    + " that have a port named " + PORT_NAME + ". Look at them with kubectl get pods");
        }
        return found;
    }

    /** Of the node's settings only those of discovery: the others would make a second node. */
    private static Config settings(Config config) {
        return ConfigFactory.parseResources(PodDiscovery.class, "discovery.conf")
                .withFallback(config.withOnlyPath("akka.discovery"))
                .withFallback(ConfigFactory.defaultReference(PodDiscovery.class.getClassLoader()));
    }

    private static List<ResolvedTarget> list(Config settings, String name, String pods) {
        ActorSystem system = ActorSystem.create("discovery", settings, PodDiscovery.class.getClassLoader());
        try {
            return Delays.orTimeout(
                            Stages.detach(new KubernetesApiServiceDiscovery(system)
                                    .lookup(Lookup.create(name).withPortName(PORT_NAME), PATIENCE)),
                            PATIENCE.toSeconds(),
                            TimeUnit.SECONDS)
                    .join()
                    .getAddresses();
        } catch (RuntimeException e) {
            throw new ClusterUnavailableException("Kubernetes does not list the " + pods + ": " + reason(e)
                    + ". The pod must reach the API server, and its service account needs permission to list pods");
        } finally {
            system.terminate();
        }
    }

    private static String reason(Throwable failure) {
        if (failure instanceof CompletionException && failure.getCause() != null) {
            return reason(failure.getCause());
        }
        return failure instanceof TimeoutException
                ? "no answer in " + PATIENCE.toSeconds() + " s"
                : String.valueOf(failure.getMessage()).replaceFirst("\\.$", "");
    }
}
