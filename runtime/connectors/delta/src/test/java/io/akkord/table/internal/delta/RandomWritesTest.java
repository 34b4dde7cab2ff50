package io.akkord.table.internal.delta;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.Jars;
import io.akkord.storage.internal.testkit.PythonScript;
import io.akkord.table.DeltaTable;
import io.akkord.table.TableWriter;
import io.akkord.table.format.TableVersion;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Akkord and deltalake change tables in turn, while plain DuckDB applies the same changes to a table of its own. */
class RandomWritesTest extends WithDeltaTable {
    private static final int STEPS = 12;
    private static final int BATCH = 20;
    private static final List<String> PARTITIONS = List.of("", "day", "city,day", "city");
    private static final List<String> CONDITIONS = List.of(
            "day = DATE '2026-01-02'",
            "city = 'a/b=50%+é'",
            "city IS NULL",
            "id % 3 = 0",
            "id >= 20 AND id < 30",
            "amount > 12345678901234590.5",
            "note > 'éééééééééééééééééééééééééééééééééé2'",
            "seen > '2026-01-01 00:00:00.000020'",
            "ratio < 2.25");
    private static final String ROWS = """
            SELECT id, ['New York', 'a/b=50%%+é', NULL, '01'][1 + (hash(id, %1$d) %% 4)::INT] AS city,
                DATE '2026-01-01' + (hash(%1$d, id) %% 3)::INT AS day, (12345678901234567.89 + id)::DECIMAL(20, 2) AS amount,
                CASE WHEN id %% 11 > 0 THEN id / 7 END AS ratio, (id / 10)::FLOAT AS small, (%1$d %% 100)::TINYINT AS tiny,
                TIMESTAMPTZ '2026-01-01 00:00:00+00' + to_microseconds(id * 999) AS paid,
                TIMESTAMP '2026-01-01' + to_microseconds(id) AS seen, repeat('é', 34) || id AS note, id %% 2 = 0 AS even,
                encode(id::VARCHAR) AS bytes, CASE WHEN id %% 5 > 0 THEN [{'count': id, 'tag': 'x'}] END AS items %2$s
            FROM range(40) t(id) WHERE hash(id, %1$d, 1) %% 4 = 0""";

    private enum Operation {
        APPEND,
        MERGE,
        REPLACE,
        DELETE,
        COMPACT,
        OVERWRITE
    }

    /** One table. Its changes follow from its seed. */
    private final class Sequence {
        final long seed;
        final String url;
        final String model;
        final Random random;
        final String keys;
        final int firstTurn;
        final NavigableMap<Long, List<String>> expected = new TreeMap<>();
        boolean isWide;

        Sequence(long seed) {
            this.seed = seed;
            url = folder.resolve("seed-" + seed).toString();
            model = "model" + seed;
            random = new Random(seed * 7919);
            keys = PARTITIONS.get((int) ((seed + 1) % PARTITIONS.size()));
            firstTurn = (int) (seed / 8 % 2);
        }

        /** Makes a change, or adds it to those that deltalake is to make. */
        void step(int step, Workspace oracle, List<String> foreign) throws SQLException {
            Operation operation = step == 0 ? Operation.APPEND : Operation.values()[random.nextInt(11) / 2];
            if (operation == Operation.MERGE && step % 2 != firstTurn && keys.contains("city")) {
                // A merge of deltalake 1.5 keeps the old files whose paths have escapes, also those that it has written
                // itself.
                operation = Operation.REPLACE;
            }
            String condition = CONDITIONS.get(random.nextInt(CONDITIONS.size()));
            if (step % 2 != firstTurn && condition.startsWith("amount")) {
                // deltalake rounds the statistics of wide decimals, and then skips its own files wrongly.
                condition = "id > 23";
            }
            if (operation == Operation.APPEND && step > 0 && !isWide && random.nextBoolean()) {
                isWide = true;
                oracle.execute("ALTER TABLE " + model + " ADD COLUMN extra VARCHAR");
            }
            String rows = "FROM (" + ROWS.formatted(random.nextInt(1_000_000), isWide ? ", 'new' AS extra" : "") + ")"
                    + (operation == Operation.REPLACE ? " WHERE " + condition : "");
            if (step == 0) {
                oracle.execute("CREATE TEMP TABLE " + model + " AS " + rows + " LIMIT 0");
            }
            applyTo(oracle, operation, rows, condition);
            if (step % 2 == firstTurn) {
                applyWithAkkord(operation, tables.sql(rows).write(), condition);
            } else {
                String source = url + "-source.parquet";
                oracle.execute("COPY (" + rows + ") TO " + Sql.text(source));
                foreign.add(String.join("\t", url, operation.name(), source, condition, keys));
            }
        }

        private void applyTo(Workspace oracle, Operation operation, String rows, String condition) throws SQLException {
            switch (operation) {
                case MERGE ->
                    oracle.execute("MERGE INTO " + model + " USING (" + rows
                            + ") USING (id) WHEN MATCHED THEN UPDATE WHEN NOT MATCHED THEN INSERT");
                case DELETE, REPLACE -> oracle.execute("DELETE FROM " + model + " WHERE " + condition);
                case OVERWRITE -> oracle.execute("DELETE FROM " + model);
                case APPEND, COMPACT -> {}
            }
            if (operation == Operation.APPEND || operation == Operation.REPLACE || operation == Operation.OVERWRITE) {
                oracle.execute("INSERT INTO " + model + " " + rows);
            }
        }

        private void applyWithAkkord(Operation operation, TableWriter rows, String condition) {
            switch (operation) {
                case APPEND ->
                    rows.append()
                            .mergeSchema()
                            .partitionBy(keys.isEmpty() ? new String[0] : keys.split(","))
                            .delta(url);
                case MERGE -> rows.merge("id").delta(url);
                case REPLACE -> rows.replaceWhere(condition).delta(url);
                case DELETE -> DeltaTable.forPath(tables, url).delete(condition);
                case COMPACT -> DeltaTable.forPath(tables, url).compact();
                case OVERWRITE -> rows.overwrite().delta(url);
            }
        }

        void remember(Workspace oracle) throws IOException, SQLException {
            expected.put(new DeltaLog(Storage.unguarded(), url).latest(), textsOf(model, oracle));
        }

        void check(Workspace oracle) throws SQLException {
            for (Map.Entry<Long, List<String>> version : expected.entrySet()) {
                assertThat(tables.sql(inTexts("{0}"), tables.delta(url, TableVersion.number(version.getKey())))
                                .toList(String.class))
                        .as("version %d of %s, read by Akkord", version.getKey(), url)
                        .isEqualTo(version.getValue());
                assertThat(textsOf(Sql.text(url + "-" + version.getKey() + ".parquet"), oracle))
                        .as("version %d of %s, read by deltalake", version.getKey(), url)
                        .isEqualTo(version.getValue());
            }
        }
    }

    private static List<String> textsOf(String table, Workspace oracle) throws SQLException {
        return oracle.query(inTexts(table), row -> row.getString(1));
    }

    /** Some operations of deltalake move the partition columns to the end of a table's schema. */
    private static String inTexts(String table) {
        return "SELECT t::VARCHAR FROM (SELECT day, city, * EXCLUDE (day, city) FROM " + table + ") t ORDER BY ALL";
    }

    @Test
    void bothLibrariesReadTheRightRowsAtEveryVersion() throws Exception {
        run(1, 2);
    }

    @Test
    @Tag("release")
    void twoHundredSequencesAreReadRightAndSparkReadsTheFirstTwenty() throws Exception {
        int last = Integer.getInteger("delta.last", 200);
        for (int first = Integer.getInteger("delta.first", 1); first <= last; first += BATCH) {
            List<Sequence> batch = run(first, Math.min(last, first + BATCH - 1));
            if (first == 1) {
                checkWithSpark(batch);
            }
        }
    }

    private static void checkWithSpark(List<Sequence> sample) throws Exception {
        String jars = String.join(File.pathSeparator, Jars.of("io.delta:delta-spark_4.1_2.13:4.4.1"));

        new PythonScript("AKKORD_SPARK", Assumptions::abort)
                .run(
                        "read_with_spark.py",
                        Stream.concat(Stream.of(jars), sample.stream().map(sequence -> sequence.url))
                                .toArray());

        try (Workspace oracle = Workspace.open()) {
            for (Sequence sequence : sample) {
                assertThat(textsOf(Sql.text(sequence.url + "-spark/*.parquet"), oracle))
                        .as("%s, read by Spark", sequence.url)
                        .isEqualTo(sequence.expected.lastEntry().getValue());
            }
        }
    }

    private List<Sequence> run(int firstSeed, int lastSeed) throws Exception {
        List<Sequence> sequences = LongStream.rangeClosed(firstSeed, lastSeed)
                .mapToObj(Sequence::new)
                .toList();
        try (Workspace oracle = Workspace.open()) {
            for (int step = 0; step < STEPS; step++) {
                List<String> foreign = new ArrayList<>();
                for (Sequence sequence : sequences) {
                    sequence.step(step, oracle, foreign);
                }
                deltalake(foreign);
                for (Sequence sequence : sequences) {
                    sequence.remember(oracle);
                }
            }
            deltalake(
                    sequences.stream().map(sequence -> sequence.url + "\tSAVE").toList());
            for (Sequence sequence : sequences) {
                sequence.check(oracle);
            }
        }
        return sequences;
    }

    private void deltalake(List<String> steps) throws IOException, InterruptedException {
        new PythonScript("AKKORD_PYTHON", Assumptions::abort)
                .run("change_delta.py", Files.write(folder.resolve("steps.tsv"), steps));
    }
}
