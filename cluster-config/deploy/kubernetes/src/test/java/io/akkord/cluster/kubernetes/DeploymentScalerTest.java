package io.akkord.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.scaling.Scaler;
import io.akkord.cluster.scaling.Scaler.Instance;
import io.akkord.cluster.scaling.Scaler.Phase;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With the rights that the chart gives, against the real controllers. No pod has a process. */
@Tag("kubernetes")
class DeploymentScalerTest {

    private static ControlPlane plane;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        plane = ControlPlane.start(directory);
    }

    @AfterAll
    static void stop() {
        if (plane != null) {
            plane.close();
        }
    }

    @Test
    void justThePodThatIsStoppedGoesThoughKubernetesWouldTakeAnother() throws Exception {
        Scaler scaler = install("exact");
        scaler.start(2);
        assertThat(scaler.instances())
                .extracting(Instance::phase)
                .containsExactly(Phase.QUEUED, Phase.QUEUED, Phase.QUEUED);

        Patience.until("there are three pods", () -> pods("exact").size() == 3);
        List<String> pods = pods("exact");
        plane.reportRunning(pods.get(0), "127.0.0.10", true);
        plane.reportRunning(pods.get(1), "127.0.0.11", true);
        plane.reportRunning(pods.get(2), "127.0.0.12", false);
        scaler.stop(pods.get(0));
        scaler.stop(pods.get(0));

        // The controller may have created a substitute, which is listed until its deletion completes.
        assertThat(scaler.instances())
                .filteredOn(instance -> instance.phase() != Phase.ENDING)
                .containsExactly(new Instance(pods.get(1), Phase.RUNNING), new Instance(pods.get(2), Phase.RUNNING));
        Patience.until("no substitute is left", () -> pods("exact").equals(pods.subList(1, 3)));
    }

    @Test
    void replicasThatHaveNoPodAreQueuedAndCanBeTakenBack() throws Exception {
        Scaler scaler = install("refused");
        Patience.until("there is a pod", () -> pods("refused").size() == 1);
        plane.kubectl("delete serviceaccount refused").output();
        Patience.until(
                "pods are refused",
                () -> plane.kubectl(
                                "run trial --image=akkord --dry-run=server --overrides",
                                "{\"spec\": {\"serviceAccountName\": \"refused\"}}")
                        .refusal()
                        .contains("not found"));
        scaler.start(2);

        List<Instance> three = scaler.instances();
        scaler.stop(three.get(1).name());
        scaler.stop(three.get(2).name());

        assertThat(scaler.instances())
                .containsExactly(new Instance(pods("refused").get(0), Phase.QUEUED));
    }

    @Test
    void neitherWorkersNorTheScalerOfAnotherReleaseMayScale() throws Exception {
        install("guarded");

        for (Scaler scaler : List.of(scaler("guarded", "guarded-worker"), scaler("guarded-scaler", "other-worker"))) {
            assertThatIOException()
                    .isThrownBy(() -> scaler.start(1))
                    .withMessageContainingAll("403", "deployments/scale");
        }
    }

    private static Scaler install(String release) throws Exception {
        plane.helm("install " + release + " " + ManifestsTest.REQUIRED + ",scaler.enabled=true", ManifestsTest.CHART)
                .output();
        return scaler(release + "-scaler", release + "-worker");
    }

    private static Scaler scaler(String account, String deployment) throws Exception {
        Config given = ConfigFactory.parseMap(Map.of(
                "pod-namespace", ControlPlane.NAMESPACE,
                "api-ca-path", plane.authority().toString(),
                "api-token-path",
                        plane.file(plane.kubectl("create token " + account).output())
                                .toString()));
        Config config = given.atPath("akka.discovery.kubernetes-api").withFallback(ConfigFactory.load());
        return new DeploymentScaler(new Pod(config, plane.variables()::get), deployment, 1);
    }

    private static List<String> pods(String release) throws Exception {
        String labels = "app.kubernetes.io/component=worker,app.kubernetes.io/instance=" + release;
        return plane.kubectl("get pods --output=name --selector=" + labels)
                .output()
                .replace("pod/", "")
                .lines()
                .toList();
    }
}
