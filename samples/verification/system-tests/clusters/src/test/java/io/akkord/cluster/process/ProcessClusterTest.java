package io.akkord.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.ProcessCluster.Plan;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessClusterTest {

    @TempDir
    Path directory;

    @Test
    void nodesEndWithTheirCluster() {
        ProcessCluster cluster = ProcessCluster.start(Plan.of(directory, 1));
        List<NodeProcess> all = List.of(cluster.coordinator(), cluster.workers().get(0));
        assertThat(all).allMatch(NodeProcess::isAlive);
        cluster.close();
        assertThat(all).noneMatch(NodeProcess::isAlive);
    }

    @Test
    void aNodeThatDoesNotStartShowsTheEndOfItsLog() {
        assertThatThrownBy(
                        () -> ProcessCluster.start(Plan.of(directory, 0).withSetting("akkord.coordinator.lease=1ms")))
                .isInstanceOf(AkkordException.class)
                .hasMessageContaining("ended with exit code 2")
                .hasMessageContaining("akkord.coordinator.lease is \"1ms\" (--set)");
    }
}
