package io.akkord.samples.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import io.akkord.samples.bench.cluster.ClusterBenchCommand;
import io.akkord.samples.bench.cluster.StandInsCommand;
import io.akkord.samples.bench.sharing.SharingCommand;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The benchmark commands that start node processes. */
@Tag("release")
@Timeout(900)
class BenchProcessesTest {

    @TempDir
    Path folder;

    private final TestTerminal terminal = new TestTerminal();

    @Test
    void theBenchmarkMeasuresColdAndWarmMergesAndCountsTheCommits() {

        int code = terminal.run(
                MergeCommand::new,
                "--tasks",
                "500",
                "--workers",
                "1",
                "--warm-seconds",
                "0",
                "--runs",
                "3",
                "--json",
                "--runs-in",
                folder.toString());

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .matches(
                        "\\{\"benchmark\":\"merge\",\"tasks\":500,\"zeroWorker\":false,\"seconds\":[^,]+,\"tasksPerSecond\":[^,]+,"
                                + "\"coldTasksPerSecond\":[^,]+,\"microsPerTask\":[^,]+,\"workers\":1,\"cores\":1,"
                                + "\"durability\":\"recorded\",\"load\":[^,]+,\"commits\":[1-9]\\d*,"
                                + "\"runs\":\\[[^,]+,[^,]+,[^,]+],\"graph\":\"merge-[^\"]+\",\"directory\":\"[^\"]+\"}");
    }

    @Test
    void fortyWorkersKeepOnlyTheirConnectionsToTheCoordinatorAndSurviveTheDeathOfTwelve() {
        int code = terminal.run(
                ClusterBenchCommand::new,
                "--workers=40",
                "--kill=12",
                "--idle-seconds=30",
                "--json",
                "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"killedInTheMiddle\":true", "\"exchangeWithKillRight\":true", "\"lostWorkers\":0")
                .containsPattern("\"connectionsPerWorker\":[1-8][.,]");
    }

    @Test
    void standInsAreKeptBusyAndFinishTheirGraph() {
        int code = terminal.run(
                StandInsCommand::new,
                "--workers=50",
                "--warm-seconds=5",
                "--seconds=5",
                "--json",
                "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data()).singleElement().asString().containsPattern("\"busyPercent\":([5-9]\\d|100)");
    }

    @Test
    void graphsThatShareAClusterAreMeasuredInEveryCase() throws IOException {
        int code = terminal.run(SharingCommand::new, "--graphs=80", "--seconds=3", "--json", "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data()).hasSize(1);
        JsonNode figures = new ObjectMapper().readTree(terminal.data().get(0));
        assertThat(figures.required("responseRatioToIdeal").asDouble()).isPositive();
        assertThat(figures.required("shortestJobRatioToIdeal").asDouble()).isPositive();
        assertThat(figures.required("urgentOvertakenBy").asInt()).isBetween(0, 8);
        assertThat(figures.required("smallOwnerShare").asDouble()).isBetween(0.35, 0.65);
        assertThat(figures.required("loneOwnerShare").asDouble()).isPositive().isLessThanOrEqualTo(1);
        assertThat(figures.required("triesOnBrokenWorker").asInt()).isPositive();
        assertThat(figures.required("failedTasks").asInt()).isZero();
    }

    @Test
    void workersThatRunNothingAcknowledgeAWholeGraph() {
        int code = terminal.run(
                MergeCommand::new,
                "--tasks=9000",
                "--zero-worker",
                "--warm-seconds=0",
                "--runs=1",
                "--json",
                "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data()).singleElement().asString().contains("\"zeroWorker\":true");
    }

    @Test
    void theSupervisorsMemoryIsWhatASubmissionAddsToTheHeap() {
        int code = terminal.run(MemoryCommand::new, "--tasks=50000", "--json", "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .singleElement()
                .asString()
                .contains("\"tasks\":50000,\"edges\":49000,")
                .containsPattern("\"bytesPerTask\":\\d");
    }

    @Test
    void resultsGoFromWorkerToWorkerInEverySize() {
        int code = terminal.run(
                TransferCommand::new,
                "--bytes=100,5000,2000000",
                "--total-mib=4",
                "--runs=1",
                "--json",
                "--runs-in=" + folder);

        assertThat(code).isEqualTo(ExitCode.OK);
        assertThat(terminal.data())
                .hasSize(3)
                .allMatch(line -> line.matches(".*\"bytesPerSecond\":[^,]+,\"socketBytesPerSecond\":[^,]+,.*"));
    }
}
