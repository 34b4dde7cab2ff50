package io.akkord.samples.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.samples.chaos.nemesis.Kinds;
import io.akkord.samples.chaos.nemesis.Nemesis;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The chaos suite with real processes, a real database and real networks. */
class ChaosProcessesTest {

    /** One kind of each mechanism that {@code RecoveryTest} does not cover. All kinds strike before a release. */
    private static final List<String> SHORT_KINDS = List.of(
            "kill-supervisor",
            "kill-database",
            "dead-machine-in-transaction",
            "partition-minority",
            "one-way-cut",
            "lose-messages",
            "full-disk",
            "user-errors");

    @TempDir
    Path folder;

    @Test
    @Timeout(900)
    void nothingIsLostWhenNodesTheDatabaseTheNetworkAndTheDiskFail() throws IOException {
        assertNothingIsLost(SHORT_KINDS, 4);
    }

    @Test
    @Tag("release")
    @Timeout(1700)
    void nothingIsLostUnderAnyKindOfFault() throws IOException {
        assertNothingIsLost(Kinds.all().stream().map(Nemesis::kind).toList(), 12);
    }

    private void assertNothingIsLost(List<String> kinds, int everySeconds) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks and disks");
        TestTerminal terminal = new TestTerminal();

        int code = terminal.run(
                ChaosCommand::new,
                "--each-kind",
                "--kinds=" + String.join(",", kinds),
                "--every-seconds=" + everySeconds,
                "--json",
                "--runs-in=" + folder);

        assertThat(code).as(terminal.messages()).isEqualTo(ExitCode.OK);
        JsonNode outcome = new ObjectMapper().readTree(terminal.data().get(0));
        assertThat(outcome.get("kinds").fieldNames()).toIterable().containsExactlyInAnyOrderElementsOf(kinds);
        assertThat(outcome.get("violations")).isEmpty();
        assertThat(outcome.get("graphs").asInt()).as(terminal.messages()).isGreaterThan(3);
        assertThat(outcome.get("effects").asInt()).as(terminal.messages()).isPositive();
        assertThat(outcome.get("orders").asInt()).as(terminal.messages()).isGreaterThan(3);
        assertThat(outcome.get("scheduledRuns").asInt()).as(terminal.messages()).isPositive();
    }
}
