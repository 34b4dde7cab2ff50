package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.settings.ConfigLayers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One program, in a process of its own, says where its task has run. */
public class OneSettingTest {
    @TempDir
    Path directory;

    public static void main(String[] args) {
        try (Session akkord = Akkord.open()) {
            long pid = akkord.compute(Task.call(OneSettingTest::pid));
            System.out.println(pid == pid() ? "ran here" : "ran in " + pid);
        }
    }

    public static long pid() {
        return ProcessHandle.current().pid();
    }

    private List<String> run(Map<String, String> environment) throws IOException {
        ProcessBuilder builder = JavaCommand.of(
                        "-Dakkord.directory=" + directory.resolve("program"), OneSettingTest.class.getName())
                .redirectErrorStream(true);
        builder.environment().remove("AKKORD_CLUSTER");
        builder.environment().putAll(environment);
        return builder.start().inputReader().lines().toList();
    }

    @Test
    void withoutTheSettingItRunsOnItsOwnCores() throws IOException {
        assertThat(run(Map.of())).contains("ran here");
    }

    @Test
    void withTheVariableItRunsOnThatCluster() throws IOException {
        Map<String, Object> settings = Map.of(
                "akkord.directory",
                directory.resolve("node").toString(),
                "akkord.port",
                FreePorts.choose(1).get(0));
        try (AkkordNode node =
                AkkordNode.startLocal(ConfigFactory.parseMap(settings).withFallback(ConfigFactory.load()))) {
            assertThat(run(Map.of("AKKORD_CLUSTER", node.address().toString()))).contains("ran in " + pid());
        }
    }

    @Test
    void theDefaultAddressCountsIfSomebodyWroteItAndAnEmptyOneDoesNot() {
        assertThat(namesCluster("akkord.cluster = \"127.0.0.1:2551\"")).isTrue();
        assertThat(namesCluster("akkord.cluster = [\"a:1\", \"b:1\"]")).isTrue();
        assertThat(namesCluster("akkord.cluster = \"\"")).isFalse();
        assertThat(namesCluster("akkord.cluster = []")).isFalse();
    }

    @Test
    void discoveryCountsAsTheAddressOfACluster() {
        assertThat(namesCluster("akkord.discovery.method = kubernetes")).isTrue();
        assertThat(namesCluster("akkord.discovery.method = none")).isFalse();
    }

    private static boolean namesCluster(String text) {
        return ConfigLayers.namesCluster(ConfigFactory.parseString(text).withFallback(ConfigFactory.load()));
    }
}
