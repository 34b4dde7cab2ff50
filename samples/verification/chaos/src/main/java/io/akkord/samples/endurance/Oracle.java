package io.akkord.samples.endurance;

import io.akkord.samples.support.PlainDuckDb;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Lets plain DuckDB compute from the sales what the table, the queries and the schedules must show, and compares. */
final class Oracle {

    /** The sum of this expression changes with every value of every row. */
    static final String CHECKSUM = "hash(sequence, customer, items, cents, total) % 1000000007";

    /** What a query has returned. The stream commits in order, so every version of the table holds the first sales. */
    record Answer(long rows, long checksum) {}

    /** @param labels those of each album's photos, separated by spaces */
    record Evidence(Path sales, Path table, Path ledger, List<String> labels) {}

    /** DuckDB replays the table's log by itself, which is possible because the log is kept for longer than a run. */
    private static final String TABLES = """
            CREATE TABLE expected AS SELECT *, (sum(cents) OVER (PARTITION BY customer ORDER BY sequence))::BIGINT AS total
                FROM read_csv(%1$s, header = false,
                    columns = {sequence: 'BIGINT', customer: 'INT', items: 'BIGINT', cents: 'BIGINT'});
            CREATE TABLE log AS FROM read_json(%2$s || '/_delta_log/*.json', format = 'newline_delimited',
                columns = {add: 'STRUCT(path TEXT)', remove: 'STRUCT(path TEXT)'});
            SET VARIABLE files = (SELECT list(%2$s || '/' || path)
                FROM (SELECT add.path FROM log EXCEPT SELECT remove.path FROM log) WHERE path IS NOT NULL);
            CREATE TABLE written AS FROM read_parquet(getvariable('files'));
            CREATE TABLE ledger AS FROM read_csv(%3$s, header = false,
                columns = {job: 'TEXT', due: 'BIGINT', result: 'TEXT', token: 'TEXT'});
            CREATE VIEW models AS SELECT due, part[1]::BIGINT AS low, part[2]::BIGINT AS high, part[3]::DOUBLE AS slope,
                part[4]::DOUBLE AS intercept FROM (SELECT DISTINCT due, split(result, ' ') AS part FROM ledger WHERE job = 'train');
            CREATE TABLE answers (number INT, rows BIGINT, checksum BIGINT);
            CREATE TABLE albums (album INT, labels TEXT)
            """;

    private final PlainDuckDb plain;
    private final List<String> violations = new ArrayList<>();

    private Oracle(PlainDuckDb plain) {
        this.plain = plain;
    }

    /**
     * Returns a description of each kind of violation.
     *
     * @param answers in the order of their queries
     * @param wasRestored whether a run may have been repeated, because it was under way during a backup
     */
    static List<String> judge(Evidence evidence, List<Answer> answers, boolean wasRestored) throws SQLException {
        try (PlainDuckDb plain = new PlainDuckDb()) {
            plain.execute(TABLES.formatted(text(evidence.sales()), text(evidence.table()), text(evidence.ledger())));
            Oracle oracle = new Oracle(plain);
            oracle.checkTable();
            oracle.checkQueries(answers);
            oracle.checkRuns(evidence.labels());
            if (!wasRestored) {
                oracle.expectNo(
                        "runs have several tokens or results",
                        "SELECT job, due FROM (SELECT DISTINCT * FROM ledger) GROUP BY ALL HAVING count(*) > 1");
            }
            return oracle.violations;
        }
    }

    private void checkTable() throws SQLException {
        String rows = "SELECT * EXCLUDE (version) FROM written";
        expectNo("sales are missing from the table", "FROM expected EXCEPT ALL " + rows);
        expectNo("rows of the table are wrong or repeated", rows + " EXCEPT ALL FROM expected");
        expectNo(
                "rows have an older version of the program than their predecessor",
                "FROM written QUALIFY version < lag(version) OVER (ORDER BY sequence)");
    }

    private void checkQueries(List<Answer> answers) throws SQLException {
        for (int number = 0; number < answers.size(); number++) {
            Answer answer = answers.get(number);
            plain.execute(
                    "INSERT INTO answers VALUES (" + number + "," + answer.rows() + "," + answer.checksum() + ")");
        }
        expectNo(
                "queries saw no version of the table",
                "SELECT rows, checksum FROM answers EXCEPT SELECT sequence + 1, sum(" + CHECKSUM
                        + ") OVER (ORDER BY sequence) FROM expected");
        expectNo(
                "queries saw an older version than their predecessor",
                "FROM answers QUALIFY rows < lag(rows) OVER (ORDER BY number)");
    }

    private void checkRuns(List<String> labels) throws SQLException {
        for (int album = 0; album < labels.size(); album++) {
            plain.execute("INSERT INTO albums VALUES (" + album + ",'" + labels.get(album) + "')");
        }
        expectNo("models differ from the least-squares line", """
                SELECT due, low, high, slope, intercept FROM models LEFT JOIN expected ON sequence >= low AND sequence < high
                GROUP BY ALL HAVING count(sequence) <> high - low
                    OR NOT (abs(slope - regr_slope(cents, items)) < 1e-6 AND abs(intercept - regr_intercept(cents, items)) < 1e-6)
                """);
        expectNo(
                "runs gave other labels than ONNX Runtime",
                "FROM ledger JOIN albums ON album = due // 30 % " + labels.size()
                        + " WHERE job = 'classify' AND result <> labels");
        expectNo(
                "runs follow a due time without a run",
                "SELECT job, due FROM ledger QUALIFY due - lag(due) OVER (PARTITION BY job ORDER BY due) > 30");
    }

    private void expectNo(String violation, String query) throws SQLException {
        List<?> rows = plain.rows(query);
        if (!rows.isEmpty()) {
            violations.add(rows.size() + " " + violation + ", such as " + rows.getFirst());
        }
    }

    private static String text(Path file) {
        return "'" + file.toString().replace("'", "''") + "'";
    }
}
