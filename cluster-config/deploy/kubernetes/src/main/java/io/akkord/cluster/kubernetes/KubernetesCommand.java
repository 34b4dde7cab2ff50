package io.akkord.cluster.kubernetes;

import com.typesafe.config.Config;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.scaling.Pool;
import io.akkord.cluster.scaling.ScaleCommand;
import io.akkord.cluster.scaling.Scaler;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsReader;
import java.io.IOException;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Adds {@code akkord scale kubernetes}. */
@Command(
        name = "kubernetes",
        description = {
            "Scales the workers' Kubernetes deployment.",
            "The command must run in a pod in the deployment's namespace. The Helm chart adds a pod that runs this"
                    + " command when scaler.enabled is true."
        })
public final class KubernetesCommand extends ScaleCommand {

    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final CompletableFuture<Integer> end = new CompletableFuture<>();

    @Option(
            names = "--deployment",
            required = true,
            paramLabel = "NAME",
            description = "Names the Kubernetes deployment that runs the workers, such as akkord-worker.")
    private String deployment = "";

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    protected Scaler scaler(Pool pool) throws IOException {
        if (!deployment.matches("[a-z0-9][a-z0-9.-]*")) {
            throw new SettingsException("--deployment is \"" + deployment + "\"; give a name such as akkord-worker");
        }
        NodePlan plan = SettingsReader.read(ConfigLayers.forProfile(pool.config(), "client"));
        if (!plan.discovers()) {
            throw new SettingsException(
                    "akkord.discovery.method is none, so workers cannot be matched to their pods. Run this"
                            + " command with the settings of the cluster's pods, as the chart does with scaler.enabled");
        }
        Pod own = new Pod(plan.config(), System::getenv);
        Scaler scaler =
                new DeploymentScaler(own, deployment, plan.settings().worker().slots());
        aside(() -> endWithTheCoordinators(pool, plan.config()));
        return scaler;
    }

    @Override
    public Integer call() {
        end.completeAsync(super::call, KubernetesCommand::aside);
        try {
            return end.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /** A client keeps the coordinators that it began with, and no pod comes back at its address. */
    private void endWithTheCoordinators(Pool pool, Config config) {
        while (!end.isDone() && !areReplaced(pool, config)) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        end.completeExceptionally(new ClusterUnavailableException("all of the coordinators " + pool.coordinators()
                + " have been replaced. This scaler exits so that it can be restarted with the new coordinators"));
    }

    private static boolean areReplaced(Pool pool, Config config) {
        try {
            return Collections.disjoint(pool.coordinators(), SettingsReader.cluster(config));
        } catch (ClusterUnavailableException noSuccessors) {
            return false;
        }
    }

    private static void aside(Runnable work) {
        Thread thread = new Thread(work, "akkord-scaler");
        thread.setDaemon(true);
        thread.start();
    }
}
