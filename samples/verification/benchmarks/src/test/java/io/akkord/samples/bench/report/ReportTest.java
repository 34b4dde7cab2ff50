package io.akkord.samples.bench.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the report on copies of the real pages, with a shell script in the place of the launcher. */
@Timeout(120)
class ReportTest {

    private static final Path ROOT = Path.of("..", "..", "..");
    private static final String NETWORK = "{'oneWorkerMillis': 290.4, 'speedup': 1.2, 'overheadMillis': 10}";

    @TempDir
    Path checkout;

    private final TestTerminal terminal = new TestTerminal();

    @BeforeEach
    void copyPages() throws IOException {
        Files.createDirectory(checkout.resolve("docs"));
        for (String file : List.of(Pages.PERFORMANCE, Pages.README)) {
            Files.writeString(checkout.resolve(file), original(file));
        }
    }

    @Test
    void aSectionGetsItsTableWithTheCommandAndTheConditions() throws IOException {
        launcher("echo \"started $1 $2 $3\" >&2", print(NETWORK));

        assertThat(report("--only=network")).as(terminal.messages()).isEqualTo(ExitCode.OK);

        assertThat(block("network"))
                .contains("| A training step on one worker | 290 ms | |", "```sh\nakkord bench network --json\n```")
                .contains("Measured on 2", " commit", "The load average was ", " GiB of memory, Java ");
        assertThat(read(Pages.PERFORMANCE).replace(block("network"), ""))
                .isEqualTo(original(Pages.PERFORMANCE).replaceFirst("(?s)(report: network -->).*?(<!--)", "$1$2"));
        assertThat(terminal.messages()).contains("[section 1 of 1, ", "started bench network --json");
    }

    @Test
    void onlyAResultThatMissesItsTargetIsBold() {
        Table table = Table.ofTargets()
                .row("a", new Figure(1.2, "s").atMost(1))
                .row("b", new Figure(1, "s").atMost(1))
                .row("c", new Figure(149_321, "").atLeast(150_000))
                .row("d", new Figure(70, "%").atLeast(70));

        assertThat(table.markdown().lines().skip(2))
                .containsExactly(
                        "| a | **1.2 s** | at most 1 s |",
                        "| b | 1 s | at most 1 s |",
                        "| c | **149,000** | at least 150,000 |",
                        "| d | 70% | at least 70% |");
    }

    @Test
    void aRepeatedCommandGivesItsMedian() throws IOException {
        launcher(
                "echo >>count",
                "n=$(wc -l <count)",
                print("{'duckdbCpuSeconds': $((n * n)), 'firstRoundCpuRatioToDuckdb': 2, 'cpuRatioToDuckdb': 2}"));

        assertThat(report("--only=tpch")).as(terminal.messages()).isEqualTo(ExitCode.OK);

        assertThat(block("tpch")).contains("| CPU time of DuckDB alone | 9 s |", "--json  # 5 runs");
    }

    @Test
    void aSectionChangesOnlyItsOwnRowsOfTheReadme() throws IOException {
        launcher(Stream.of("Akkord", "Jet", "KafkaStreams")
                .map(name -> print("{'system': '" + name + "', 'perSecond': " + name.length()
                        + ", 'p50Millis': 1, 'p99Millis': 2}"))
                .toArray(String[]::new));

        assertThat(report("--only=streams")).as(terminal.messages()).isEqualTo(ExitCode.OK);

        String start = "| " + Headline.STREAM.label + " |";
        assertThat(read(Pages.README).lines())
                .containsExactlyElementsOf(original(Pages.README)
                        .lines()
                        .map(line ->
                                line.startsWith(start) ? start + " 6 records/s | Kafka Streams: 12 records/s |" : line)
                        .toList());
    }

    @Test
    void aMissingFieldLeavesThePageUnchanged() throws IOException {
        launcher(print("{'oneWorkerMillis': 290, 'speedup': null}"));

        assertNetworkFails("akkord bench network gave no speedup");
    }

    @Test
    void aPeerThatDisagreesLeavesThePageUnchanged() throws IOException {
        launcher(print(NETWORK.replace("}", ", 'peers': [{'agrees': false}]}")));

        assertNetworkFails("a peer that disagrees");
    }

    @Test
    void twoResultsForOneCellLeaveThePageUnchanged() throws IOException {
        launcher(print(NETWORK), print(NETWORK));

        assertNetworkFails("gave 2 results instead of 1");
    }

    @Test
    void theOutputOfAFailedCommandIsNeitherWrittenNorRenderedLater() throws IOException {
        launcher(print(NETWORK), "exit 3");

        assertNetworkFails("ended with code 3");
        assertThat(report("--from=" + runDirectory())).isEqualTo(ExitCode.FAILED);
        assertThat(read(Pages.PERFORMANCE)).isEqualTo(original(Pages.PERFORMANCE));
    }

    @Test
    void theSectionsAfterAFailedOneStillRun() throws IOException {
        launcher("[ $2 = network ] || exit 1", print(NETWORK));

        assertThat(report("--only=memory,delta,network", "--python=missing/python"))
                .isEqualTo(ExitCode.FAILED);

        assertThat(block("network")).contains("290 ms");
        assertThat(terminal.messages()).contains("cannot import pyspark", "--only memory,delta");
    }

    @Test
    void theTablesOfAnEarlierReportAreWrittenAgainWithoutMeasuring() throws IOException {
        launcher(print(NETWORK));
        report("--only=network");
        String measured = read(Pages.PERFORMANCE);
        Files.writeString(checkout.resolve(Pages.PERFORMANCE), original(Pages.PERFORMANCE));
        launcher("exit 1");

        assertThat(report("--from=" + runDirectory())).isEqualTo(ExitCode.OK);

        assertThat(read(Pages.PERFORMANCE)).isEqualTo(measured).contains("290 ms");
    }

    @Test
    void anUnknownSectionAndAMissingBlockAreRefusedBeforeAnythingRuns() throws IOException {
        Files.writeString(checkout.resolve(Pages.PERFORMANCE), "<!-- report: tasks -->");

        assertThatThrownBy(() -> report("--only=speed")).hasMessageContaining("--only has \"speed\"");
        assertThatThrownBy(() -> report("--only=tasks")).hasMessageContaining("has no block for tasks");
    }

    @Test
    void thePerformancePageHasOneBlockForEachSectionAndNoOther() throws IOException {
        assertThat(Pages.BLOCK.matcher(original(Pages.PERFORMANCE)).results().map(block -> block.group(1)))
                .containsExactlyElementsOf(
                        Stream.of(Section.values()).map(Section::word).toList());
    }

    @Test
    void theReadmeHasOneRowForEachHeadlineAndNoOther() throws IOException {
        assertThat(Pages.BLOCK
                        .matcher(original(Pages.README))
                        .results()
                        .flatMap(block -> block.group(2).strip().lines().skip(2))
                        .map(row -> row.split("\\|")[1].strip()))
                .containsExactlyElementsOf(Stream.of(Headline.values())
                        .map(headline -> headline.label)
                        .toList());
    }

    private void assertNetworkFails(String message) throws IOException {
        assertThat(report("--only=network")).isEqualTo(ExitCode.FAILED);
        assertThat(terminal.messages())
                .contains(message, "see " + runDirectory().resolve("network/log"));
        assertThat(read(Pages.PERFORMANCE)).isEqualTo(original(Pages.PERFORMANCE));
    }

    private int report(String... arguments) {
        return terminal.run(given -> new ReportCommand(given, checkout), arguments);
    }

    private void launcher(String... lines) throws IOException {
        Path script = Files.writeString(checkout.resolve("akkord"), "#!/bin/sh\n" + String.join("\n", lines) + "\n");
        assertThat(script.toFile().setExecutable(true)).isTrue();
    }

    private static String print(String json) {
        return "echo \"" + json.replace("'", "\\\"") + "\"";
    }

    private Path runDirectory() throws IOException {
        try (Stream<Path> runs = Files.list(checkout.resolve(".akkord/runs"))) {
            return runs.findFirst().orElseThrow();
        }
    }

    private String block(String name) throws IOException {
        return read(Pages.PERFORMANCE).split("<!-- report: " + name + " -->")[1].split("<!--")[0];
    }

    private String read(String file) throws IOException {
        return Files.readString(checkout.resolve(file));
    }

    private static String original(String file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
