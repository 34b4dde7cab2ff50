package io.akkord.samples.endurance;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.samples.support.PlainDuckDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checks of the endurance run accept what is right, and notice each kind of fault. */
class VerdictsTest {

    private static final String ROWS = "(0, 7, 1, 10, 10, 1), (1, 7, 2, 20, 30, 1), (2, 8, 3, 30, 30, 2)";
    private static final String RUNS = "train,60,0 3 10.0 0.0,a\ntrain,90,1 3 10.0 0.0,b\nclassify,75,4 5,c\n";

    @TempDir
    Path directory;

    private static String table(String rows) {
        return "SELECT sequence::BIGINT AS sequence, customer, items::BIGINT AS items, cents::BIGINT AS cents,"
                + " total::BIGINT AS total, version FROM (VALUES " + rows
                + ") t(sequence, customer, items, cents, total, version)";
    }

    private static Oracle.Answer answerAfter(int rows) throws SQLException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            Object sum = plain.rows("SELECT sum(" + Oracle.CHECKSUM + ") FROM (" + table(ROWS) + " LIMIT " + rows + ")")
                    .get(0)
                    .get(0);
            return new Oracle.Answer(rows, Long.parseLong(String.valueOf(sum)));
        }
    }

    private List<String> judge(String rows, String runs, Oracle.Answer... answers) throws IOException, SQLException {
        Path table = directory.resolve("table");
        Files.writeString(Files.createDirectories(table.resolve("_delta_log")).resolve("0.json"), """
                {"add": {"path": "compacted.parquet"}}
                {"remove": {"path": "compacted.parquet"}}
                {"add": {"path": "rows.parquet"}}
                """);
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.execute("COPY (" + table(rows) + ") TO '" + table.resolve("rows.parquet") + "'");
        }
        Oracle.Evidence evidence = new Oracle.Evidence(
                Files.writeString(directory.resolve("sales.csv"), "0,7,1,10\n1,7,2,20\n2,8,3,30\n"),
                table,
                Files.writeString(directory.resolve("ledger.csv"), runs),
                List.of("4 5"));
        return Oracle.judge(evidence, List.of(answers), false);
    }

    @Test
    void rightResultsAndARunThatWasRepeatedUnderItsTokenPass() throws Exception {
        assertThat(judge(ROWS, RUNS + "classify,75,4 5,c\n", answerAfter(2), answerAfter(3)))
                .isEmpty();
    }

    @Test
    void aMissingRowARepeatedRowAndALostStateAreNoticed() throws Exception {
        assertThat(judge(ROWS.replace(", (2, 8, 3, 30, 30, 2)", ""), RUNS))
                .singleElement()
                .asString()
                .contains("missing");
        assertThat(judge(ROWS + ", (2, 8, 3, 30, 30, 2)", RUNS))
                .singleElement()
                .asString()
                .contains("repeated");
        assertThat(judge(ROWS.replace("20, 30", "20, 20"), RUNS)).hasSize(2);
    }

    @Test
    void aTornReadAndAReadThatGoesBackAreNoticed() throws Exception {
        assertThat(judge(ROWS, RUNS, new Oracle.Answer(3, answerAfter(2).checksum())))
                .singleElement()
                .asString()
                .contains("no version");
        assertThat(judge(ROWS, RUNS, answerAfter(3), answerAfter(2)))
                .singleElement()
                .asString()
                .contains("older version");
    }

    @Test
    void aWrongModelWrongLabelsASkippedRunAndASecondTokenAreNoticed() throws Exception {
        Map<String, String> faults = Map.of(
                "train,120,0 3 10.1 0.0,d", "least-squares",
                "classify,105,5 4,d", "other labels",
                "classify,135,4 5,d", "without a run",
                "classify,75,4 5,d", "several tokens");
        for (Map.Entry<String, String> fault : faults.entrySet()) {
            assertThat(judge(ROWS, RUNS + fault.getKey() + "\n"))
                    .singleElement()
                    .asString()
                    .contains(fault.getValue());
        }
    }

    @Test
    void aJobStallsOnceWhenItsNextStepIsFiveMinutesLate() throws Exception {
        Progress progress = new Progress();
        progress.watch("backups", 60, () -> 1L);

        assertThat(progress.update(0)).isEmpty();
        assertThat(progress.update(359)).isEmpty();
        assertThat(progress.update(361)).containsExactly("backups");
        assertThat(progress.update(400)).isEmpty();
    }

    @Test
    void growthComparesTheLastThirdWithTheSecondAndIgnoresASpike() throws Exception {
        Gauges gauges = new Gauges(directory);
        for (int seconds = 0; seconds < 3_600; seconds += 30) {
            gauges.add("leaking", seconds, 1_000 + seconds);
            gauges.add("level", seconds, seconds < 600 ? 1 : seconds == 3_000 ? 1_000_000 : 500);
        }

        Report report = new Report(
                new Endurance.Plan(3_600, 60, 1),
                List.of(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                gauges.growth(3_600));

        assertThat(report.leaks()).containsExactly("leaking has grown by 42.9 %");
    }
}
