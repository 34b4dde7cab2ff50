package io.akkord.samples.sensors;

import io.akkord.samples.support.PlainDuckDb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets plain DuckDB compute from the published readings what the sinks must hold, and compares. */
final class Oracle {

    /** The columns of a row, as one line of CSV. DuckDB and PostgreSQL both understand it. */
    static final String ROW = "concat_ws(',', device, sequence, millis, value, version, scaled)";

    static final String TOTAL = "concat_ws(',', device, start, readings, total)";

    private static final Pattern KIND = Pattern.compile("\"kind\":\"(\\w+)\"");
    private static final Pattern NOTE = Pattern.compile("#(\\d+)-(\\d+)#");

    private static final String EXPECTED = """
            CREATE VIEW good AS FROM sent WHERE fault NOT IN ('GARBLED', 'FUTURE');
            CREATE VIEW expected AS
                SELECT 'lake' AS sink, device, sequence, millis, value FROM good
                UNION ALL SELECT 'readings', device, sequence, millis, value FROM good WHERE fault <> 'NUL';
            CREATE VIEW written AS SELECT 'lake' AS sink, * FROM lake UNION ALL SELECT 'readings', * FROM readings;
            CREATE VIEW windows AS
                SELECT device, millis - millis % 5000 AS start, count(*), sum(value)
                FROM good WHERE fault <> 'ANCIENT' GROUP BY ALL;
            CREATE VIEW bad AS
                SELECT device, sequence, if(fault = 'ANCIENT', 'LATE', 'POISON') AS kind FROM sent WHERE fault <> 'NONE'
            """;

    /** What the sinks hold, each as lines of CSV, except that the dead letters are JSON. */
    record Written(List<String> readings, List<String> lake, List<String> totals, List<String> deadLetters) {}

    /**
     * @param lost rows and windows that a sink lacks
     * @param wrong rows, windows and dead letters that are there too often or should not be there, and rows that show
     *     two versions or an older one than their predecessor
     * @param rowsByVersion of the Delta table
     */
    record Verdict(long lost, long wrong, long bad, long badWithoutDeadLetter, List<Long> rowsByVersion) {
        boolean isRight() {
            return lost == 0 && wrong == 0 && badWithoutDeadLetter == 0 && !rowsByVersion.contains(0L);
        }
    }

    private final PlainDuckDb plain;
    private final Path directory;

    private Oracle(PlainDuckDb plain, Path directory) {
        this.plain = plain;
        this.directory = directory;
    }

    /** @param directory gets the tables as CSV files */
    static Verdict judge(Path directory, List<Reading> sent, Written written, int versions)
            throws SQLException, IOException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            Oracle oracle = new Oracle(plain, Files.createDirectories(directory));
            String reading = "device INT, sequence BIGINT, millis BIGINT, value BIGINT, ";
            oracle.load(
                    "sent",
                    reading + "fault TEXT",
                    sent.stream().map(Reading::csv).toList());
            oracle.load("readings", reading + "version INT, scaled BIGINT", written.readings());
            oracle.load("lake", reading + "version INT, scaled BIGINT", written.lake());
            oracle.load("totals", "device INT, start BIGINT, readings BIGINT, total BIGINT", written.totals());
            oracle.load(
                    "dead",
                    "device INT, sequence BIGINT, kind TEXT",
                    written.deadLetters().stream().map(Oracle::csvOf).toList());
            plain.execute(EXPECTED);
            return oracle.verdict(versions);
        }
    }

    private static String csvOf(String deadLetter) {
        Matcher note = NOTE.matcher(deadLetter);
        Matcher kind = KIND.matcher(deadLetter);
        return note.find() && kind.find() ? note.group(1) + "," + note.group(2) + "," + kind.group(1) : "-1,-1,UNKNOWN";
    }

    private void load(String table, String columns, List<String> lines) throws SQLException, IOException {
        Path file = Files.write(directory.resolve(table + ".csv"), lines);
        plain.execute("CREATE TABLE " + table + " (" + columns + ")");
        if (!lines.isEmpty()) {
            plain.execute("COPY " + table + " FROM '" + file.toString().replace("'", "''") + "' (HEADER false)");
        }
    }

    /** A message that fails before duplicates are removed is a dead letter each time that it is delivered. */
    private Verdict verdict(int versions) throws SQLException {
        long lost = count("FROM expected ANTI JOIN written USING (sink, device, sequence)")
                + count("FROM windows ANTI JOIN totals USING (device, start)");
        long wrong = count("SELECT * EXCLUDE (version, scaled) FROM written EXCEPT ALL FROM expected")
                + count("FROM totals EXCEPT ALL FROM windows")
                + count("FROM dead EXCEPT FROM bad")
                + count(
                        "SELECT device, sequence FROM dead SEMI JOIN good USING (device, sequence) GROUP BY ALL HAVING count(*) > 1")
                + count("FROM written WHERE scaled <> value * version OR version NOT BETWEEN 1 AND " + versions)
                + count("FROM lake JOIN readings USING (device, sequence) WHERE lake.version <> readings.version")
                + count("FROM lake QUALIFY version < lag(version) OVER (PARTITION BY device ORDER BY sequence)");
        List<Long> rowsByVersion = new ArrayList<>();
        for (int version = 1; version <= versions; version++) {
            rowsByVersion.add(count("FROM lake WHERE version = " + version));
        }
        return new Verdict(lost, wrong, count("FROM bad"), count("FROM bad EXCEPT FROM dead"), rowsByVersion);
    }

    private long count(String query) throws SQLException {
        return Long.parseLong(String.valueOf(
                plain.rows("SELECT count(*) FROM (" + query + ")").getFirst().getFirst()));
    }
}
