package io.akkord.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a real API server says to the chart and to what kustomize builds. */
@Tag("kubernetes")
class ManifestsTest {

    static final Path CHART = Path.of("chart").toAbsolutePath();

    private static final Path KUSTOMIZE = Path.of("kustomize").toAbsolutePath();
    private static final String STRICTLY = "apply --dry-run=server --validate=strict --warnings-as-errors";
    static final String REQUIRED =
            "--set=image=akkord:1,database.url=jdbc:postgresql://db.example/akkord,checkpoints.url=s3://bucket.example";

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
    void theManifestsAreWhatTheChartRenders(@TempDir Path rendered) throws Exception {
        plane.script(KUSTOMIZE.resolve("render"), rendered).output();
        String read = "create --dry-run=client --output=yaml --filename";

        for (String file : List.of("base/akkord.yaml", "scaler/akkord.yaml")) {
            assertThat(plane.kubectl(read, KUSTOMIZE.resolve(file)).output())
                    .as("%s is out of date; run cluster-config/deploy/kubernetes/kustomize/render", file)
                    .isEqualTo(plane.kubectl(read, rendered.resolve(file)).output());
        }
    }

    @Test
    void theBaseAndTheExamplePassAStrictDryRun() throws Exception {
        plane.kubectl("create namespace akkord").output();

        assertThat(plane.kubectl(STRICTLY + " --kustomize", KUSTOMIZE.resolve("base"))
                        .output())
                .contains("statefulset.apps/akkord-coordinator created", "deployment.apps/akkord-worker created");
        assertThat(plane.kubectl(STRICTLY + " --output=yaml --kustomize", KUSTOMIZE.resolve("example"))
                        .output())
                .contains(
                        "image: registry.example/akkord:1",
                        "akkord.allow-code = on",
                        "method = kubernetes",
                        "name: akkord-scaler");
    }

    @Test
    void theChartPassesWithEveryValueThatAddsSomething() throws Exception {
        Path values = plane.file("""
                imagePullSecrets: [{name: registry}]
                database: {createSchema: false}
                settings: "akkord.allow-code = on\\nakkord.files.allow = [/data]"
                coordinators: {replicas: 5, nodeSelector: {pool: steady}}
                workers: {maxUnavailable: 20%, args: [--classpath, /app.jar], tolerations: [{key: spot, operator: Exists}]}
                scaler: {enabled: true, args: [--idle, 5m]}
                serviceAccount: {annotations: {role: bucket}}
                """);
        plane.helm("lint --strict " + REQUIRED + " --values", values, CHART).output();
        Path rendered = plane.file(plane.helm("template other " + REQUIRED + " --values", values, CHART)
                .output());

        assertThat(plane.kubectl(STRICTLY + " --output=yaml --filename", rendered)
                        .output())
                .contains("replicas: 5", "pool: steady", "key: spot", "- /app.jar", "role: bucket", "[/data]", "- 5m")
                .doesNotContain("create-schema");
    }

    @Test
    void theDryRunRefusesAMisspeltFieldAndAPodThatMayDoTooMuch() throws Exception {
        String good = plane.helm("template akkord " + REQUIRED, CHART).output();

        assertThat(refusalOf(good.replace("replicas:", "replicaz:"))).contains("unknown field", "replicaz");
        assertThat(refusalOf(good.replace("runAsNonRoot: true", "runAsNonRoot: false")))
                .contains("PodSecurity");
    }

    private static String refusalOf(String manifests) throws Exception {
        return plane.kubectl(STRICTLY + " --filename", plane.file(manifests)).refusal();
    }

    @Test
    void theChartRefusesValuesThatAreMissingMisspeltOrMakeTwoCoordinators() throws Exception {
        String template = "template akkord " + REQUIRED;

        assertThat(plane.helm("template akkord", CHART).refusal()).contains("image", "database", "checkpoints");
        assertThat(plane.helm(template + ",workers.slot=4", CHART).refusal()).contains("slot");
        assertThat(plane.helm(template + ",coordinators.replicas=2", CHART).refusal())
                .contains("1, 3, 5");
    }

    @Test
    void podsGetTheSharedValuesAndThoseOfTheirRole() throws Exception {
        Path values = plane.file("""
                imagePullPolicy: Always
                priorityClassName: usual
                podLabels: {team: data}
                podAnnotations: {scrape: true}
                extraEnv: [{name: TZ, value: UTC}]
                extraEnvFrom: [{configMapRef: {name: site}}]
                tolerations: [{key: batch, operator: Exists}]
                topologySpreadConstraints:
                  - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {}}
                affinity:
                  nodeAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      nodeSelectorTerms: [{matchExpressions: [{key: ssd, operator: Exists}]}]
                scaler: {enabled: true}
                workers:
                  priorityClassName: low
                  spillSizeLimit: 50Gi
                  podLabels: {team: tasks}
                  tolerations: [{key: spot, operator: Exists}]
                  extraEnv: [{name: TZ, value: CET}]
                  extraVolumes: [{name: data, persistentVolumeClaim: {claimName: sales}}]
                  extraVolumeMounts: [{name: data, mountPath: /data}]
                """);
        Path rendered = plane.file(plane.helm("template usual " + REQUIRED + " --values", values, CHART)
                .output());
        Map<String, JsonNode> pods = new HashMap<>();
        new ObjectMapper()
                .readTree(plane.kubectl(STRICTLY + " --output=json --filename", rendered)
                        .output())
                .findValues("template")
                .forEach(pod -> pods.put(
                        pod.at("/metadata/labels/app.kubernetes.io~1component").asText(), pod));

        assertThat(pods).hasSize(3).allSatisfy((role, pod) -> {
            boolean isWorker = role.equals("worker");
            assertThat(pod.at("/metadata/labels/team").asText()).isEqualTo(isWorker ? "tasks" : "data");
            assertThat(pod.at("/metadata/annotations/scrape").asText()).isEqualTo("true");
            assertThat(pod.at("/spec/priorityClassName").asText()).isEqualTo(isWorker ? "low" : "usual");
            assertThat(pod.at("/spec/tolerations")).hasSize(isWorker ? 2 : 1);
            assertThat(pod.at("/spec/topologySpreadConstraints")).hasSize(1);
            assertThat(pod.at("/spec/affinity").has("nodeAffinity")).isTrue();
            assertThat(pod.at("/spec/affinity").has("podAntiAffinity")).isEqualTo(role.equals("coordinator"));
            assertThat(pod.findValuesAsText("imagePullPolicy")).containsOnly("Always");
            assertThat(pod.findValuesAsText("value"))
                    .contains(isWorker ? "CET" : "UTC")
                    .doesNotContain(isWorker ? "UTC" : "CET");
            assertThat(pod.findPath("configMapRef").path("name").asText()).isEqualTo("site");
            assertThat(pod.findPath("sizeLimit").asText()).isEqualTo(isWorker ? "50Gi" : "");
            assertThat(pod.findValuesAsText("mountPath").contains("/data")).isEqualTo(isWorker);
        });
    }

    @Test
    void theChartRefusesValuesThatWouldReplaceItsOwnVariablesOrLabels() throws Exception {
        String template = "template akkord " + REQUIRED;

        assertThat(plane.helm(template + ",extraEnv[0].name=AKKORD_JAVA_OPTS", CHART)
                        .refusal())
                .contains("use javaOptions");
        assertThat(plane.helm(template + ",podLabels.app\\.kubernetes\\.io/name=x", CHART)
                        .refusal())
                .contains("choose another label");
    }
}
