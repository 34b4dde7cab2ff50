package io.akkord.table.internal.delta;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphId;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.testkit.MockS3;
import io.akkord.table.DeltaTable;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.format.TableVersion;
import io.akkord.table.internal.delta.files.LogListing;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeltaWritesTest extends WithDeltaTable {

    private String url() {
        return folder.toString();
    }

    private TableWriter writing(String sql) {
        return tables.sql(sql).write();
    }

    @Test
    void eachModeChangesOnlyItsRowsAndEarlierVersionsStay() {
        writing("FROM (VALUES (1, 'a', DATE '2026-01-01'), (2, 'b', '2026-01-02')) t(id, state, day)")
                .partitionBy("day")
                .delta(url());
        assertThatThrownBy(() -> writing("SELECT 1 AS id").delta(url())).hasMessageContaining("exists");
        writing("SELECT '2026-01-02' AS DAY, 3 AS id").append().delta(url());

        assertThat(writing("FROM (VALUES (2, 'B', '2026-01-03'), (4, 'd', NULL)) t(id, state, day)")
                        .merge("id")
                        .delta(url()))
                .isEqualTo(new DeltaCommit(2, 2, 1, 2, 1));
        assertThat(rows(url()))
                .containsExactly("[1, a, 2026-01-01]", "[2, B, 2026-01-03]", "[3, null, 2026-01-02]", "[4, d, null]");

        TableWriter day = writing("SELECT 5 AS id, '2026-01-01' AS day");
        assertThatThrownBy(() ->
                        day.replaceWhere("day = {0}", LocalDate.of(2026, 1, 2)).delta(url()))
                .hasMessageContaining("does not meet the condition");
        day.replaceWhere("day <= {0}", LocalDate.of(2026, 1, 2)).delta(url());
        assertThat(rows(url())).containsExactly("[2, B, 2026-01-03]", "[4, d, null]", "[5, null, 2026-01-01]");

        assertThat(DeltaTable.forPath(tables, url()).delete("state > 'C'").rowsRemoved())
                .isEqualTo(1);
        assertThat(tables.delta(url()).where("id = 2").write().overwrite().delta(url()))
                .isEqualTo(new DeltaCommit(5, 1, 2, 1, 2));
        assertThat(rows(url())).containsExactly("[2, B, 2026-01-03]");

        assertThatThrownBy(() -> day.append().partitionBy("id").delta(url()))
                .hasMessageContaining("partitioned by [day]");
        writing("SELECT 'x' AS id").overwrite().overwriteSchema().delta(url());
        assertThat(rows(url())).containsExactly("[x]");
        assertThat(tables.delta(url(), TableVersion.number(1)).count()).isEqualTo(3);
    }

    @Test
    void aMergeRewritesOnlyTheFilesWithItsKeysAndUpdatesEveryRowOfAKey() throws IOException {
        for (int first = 0; first < 40; first += 10) {
            writing("SELECT id, 'old' AS state FROM range(%d, %d) t(id)".formatted(first, first + 10))
                    .append()
                    .delta(url());
        }
        writing("SELECT 35 AS id, 'twice' AS state").append().delta(url());

        assertThat(writing("SELECT unnest([3, 35, 99]) AS id, 'new' AS state")
                        .merge("id")
                        .delta(url())
                        .filesRemoved())
                .isEqualTo(3);
        assertThat(rows(url(), "SELECT id FROM {0} WHERE state <> 'old' ORDER BY id"))
                .containsExactly("[3]", "[35]", "[35]", "[99]");
        assertThat(tables.delta(url()).count()).isEqualTo(42);

        assertThatThrownBy(() -> writing("SELECT unnest([7, 8, 8]) AS id, 'x' AS state")
                        .merge("id")
                        .delta(url()))
                .hasMessageContaining("[id] = [8]");
        assertThatThrownBy(() ->
                        writing("SELECT NULL AS id, 'x' AS state").merge("id").delta(url()))
                .hasMessageContaining("no value for the key id");
        assertThatThrownBy(() -> writing("SELECT 1 AS id").merge("id").delta(url()))
                .hasMessageContaining("lack the column state");
        assertThat(tables.delta(url()).explain()).contains("at version 5");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            1::INTEGER | 2.0 | 2
            1::INTEGER | 2.5 |
            1::INTEGER | 3000000000 |
            1::INTEGER | ' 12' | 12
            1::INTEGER | '1.5' |
            1::INTEGER | '01067' |
            1::INTEGER | true |
            1::INTEGER | NULL::VARCHAR | NULL
            '01067' | 80331 | 80331
            'a' | 1.5::DOUBLE |
            1::DECIMAL(6,2) | 9.99::DOUBLE | 9.99
            1::DECIMAL(6,2) | 9.999 |
            1::DOUBLE | 9007199254740993 |
            1::DOUBLE | '9007199254740993' |
            1::DOUBLE | '0.10000000000000001' | 0.1
            1::FLOAT | '16777217' |
            1::FLOAT | '0.123456789' |
            1::FLOAT | '0.1' | 0.1
            1::FLOAT | 0.1::DOUBLE | 0.1
            DATE '2026-01-01' | TIMESTAMP '2026-01-02 00:00:00' | 2026-01-02
            DATE '2026-01-01' | TIMESTAMP '2026-01-02 10:00:00' |
            DATE '2026-01-01' | '2026-01-02 10:00:00' |
            DATE '2026-01-01' | DATE 'infinity' |
            TIMESTAMP '2026-01-01' | make_timestamp_ns(1001) |
            TIMESTAMPTZ '2026-01-01' | '2026-01-01 00:00:00.000000001+00'::TIMESTAMPTZ_NS |
            TIMESTAMPTZ '2026-01-01' | '2026-01-01 00:00:00.000001+00'::TIMESTAMPTZ_NS | 2026-01-01 00:00:00.000001+00
            TIMESTAMP '2026-01-01' | '2026-01-01 10:00:00+02' |
            {'a': 1, 'b': [1]} | {'B': ['2']} | {'a': NULL, 'b': [2]}
            {'a': 1, 'b': [1]} | {'b': [2.5]} |
            {'a': 1} | NULL::VARCHAR | NULL
            MAP {'k': 1} | MAP {'l': 2.0} | {l=2}
            """)
    void aValueIsCastOnlyIfThatLosesNothing(String first, String value, String stored) {
        writing("SELECT 0 AS n, " + first + " AS v").delta(url());
        TableWriter second = writing("SELECT 1 AS n, " + value + " AS v").append();

        if (stored == null) {
            assertThatThrownBy(() -> second.delta(url()))
                    .hasMessageContainingAll("The column v", "cannot hold the value");
            assertThat(tables.delta(url()).count()).isEqualTo(1);
        } else {
            second.delta(url());
            assertThat(rows(url(), "SELECT coalesce(v::VARCHAR, 'NULL') FROM {0} WHERE n = 1"))
                    .containsExactly("[" + stored + "]");
        }
    }

    @Test
    void columnsAreAddedOnlyOnRequestAndAColumnWithoutValuesTakesNoNumbersAsText() throws IOException {
        writing("SELECT 1 AS id, {'a': 1} AS s, NULL::VARCHAR AS discount").delta(url());
        TableWriter wider = writing("SELECT 2 AS id, {'a': 2, 'b': 'x'} AS s, TIMESTAMP '2026-01-01' AS seen")
                .append();

        assertThatThrownBy(() -> wider.delta(url())).hasMessageContainingAll("no column s.b", "mergeSchema");
        wider.mergeSchema().delta(url());
        assertThat(texts(tables.delta(url()).orderBy("id")))
                .containsExactly(
                        "{'id': 1, 's': {'a': 1, 'b': NULL}, 'discount': NULL, 'seen': NULL}",
                        "{'id': 2, 's': {'a': 2, 'b': x}, 'discount': NULL, 'seen': '2026-01-01 00:00:00'}");
        assertThat(Files.readString(folder.resolve("_delta_log/" + LogListing.prefix(1) + ".json")))
                .contains("\"writerFeatures\":[\"appendOnly\",\"invariants\",\"timestampNtz\"]");
        assertThatThrownBy(() -> writing("SELECT 9 AS discount").append().delta(url()))
                .hasMessageContaining("has no values yet");
        assertThatThrownBy(() -> writing("SELECT INTERVAL 1 DAY AS wait")
                        .append()
                        .mergeSchema()
                        .delta(url()))
                .hasMessageContaining("INTERVAL, which Delta Lake lacks");
    }

    @Test
    void partitionValuesComeBackAsTheyWereWrittenOrAreRefused() {
        Table odd = tables.sql(
                "SELECT unnest(['NULL', NULL, 'a/b=50%+é', 'Ulm', 'ULM', '.', '__HIVE_DEFAULT_PARTITION__', ' ', repeat('x', 200)]) AS \"_city\","
                        + " TIMESTAMPTZ '2026-01-01 10:00:00.000001+02' AS time, 1.50 AS price, 1 AS n");
        odd.write().partitionBy("_city", "time", "price").delta(url());

        assertThat(texts(tables.delta(url()))).containsExactlyInAnyOrderElementsOf(texts(odd));
        assertThat(tables.delta(url()).guesses()).isEmpty();
        assertThatThrownBy(() -> odd.with("_city", "''").write().append().delta(url()))
                .hasMessageContaining("cannot hold the value ''");
    }

    @Test
    void statisticsSkipFilesButNeverARowThatMatches() throws IOException {
        writing(
                        "SELECT 1 AS n, repeat('a', 40) || 'z' AS s, 6::DOUBLE AS x, TIMESTAMP '2026-01-01 00:00:00.0009' AS t UNION ALL SELECT 2, 'a', 1, TIMESTAMP '2025-01-01'")
                .delta(url());
        List<StoredFile> first = Storage.unguarded().files(url(), 1);
        writing("SELECT 7 AS n, 'b' AS s, 0 AS x, TIMESTAMP '2027-01-01' AS t")
                .append()
                .delta(url());

        assertThat(
                        rows(
                                url(),
                                "SELECT n FROM {0} WHERE s = repeat('a', 40) || 'z' AND x > 5 AND t > '2026-01-01 00:00:00.0005'"))
                .containsExactly("[1]");
        for (StoredFile file : first) {
            Files.delete(Path.of(file.url()));
        }
        for (String condition : List.of("n > 2", "s >= 'b'", "t > '2026-06-01'")) {
            assertThat(tables.delta(url()).where(condition).count())
                    .as(condition)
                    .isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "id"})
    void aTableWithColumnMappingGetsPhysicalNamesAndNewIds(String mode) throws Exception {
        commit(
                PROTOCOL.formatted("columnMapping"),
                metadata(
                        "'delta.columnMapping.mode':'" + mode + "','delta.columnMapping.maxColumnId':'5'",
                        field("a", "long", 1)),
                add("0.parquet", "SELECT 5 AS p0, 7 AS p1", ""));

        writing("SELECT 8 AS a, [{'x': 1}] AS b, MAP {'k': {'y': 2}} AS c")
                .merge("a")
                .mergeSchema()
                .delta(url());
        writing("SELECT 9 AS a, NULL AS b").append().delta(url());
        DeltaTable.forPath(tables, url()).compact();

        assertThat(rows(url(), "SELECT a, b[1].x, c['k'].y FROM {0} ORDER BY a"))
                .containsExactly("[7, null, null]", "[8, 1, 2]", "[9, null, null]");
        assertThat(Files.readString(folder.resolve("_delta_log/" + LogListing.prefix(1) + ".json")))
                .contains("maxColumnId\":\"9\"");
    }

    @Test
    void rowsThatADeletionVectorHidesStayDeletedWhenTheirFileIsRewritten() throws Exception {
        byte[] vector = vector(new long[] {0, 1});
        Files.write(folder.resolve("v.bin"), vector);
        commit(
                PROTOCOL.formatted("deletionVectors"),
                metadata("", field("n", "long", 0)),
                add(
                        "a b.parquet",
                        "FROM range(4) t(n)",
                        ",'deletionVector':{'storageType':'p','pathOrInlineDv':'%s','offset':1,'sizeInBytes':%d,'cardinality':2}"
                                .formatted(folder.resolve("v.bin").toUri(), vector.length - 9)));

        writing("SELECT 3 AS n").merge("n").delta(url());

        assertThat(rows(url())).containsExactly("[2]", "[3]");
        assertThat(Files.readString(folder.resolve("_delta_log/" + LogListing.prefix(1) + ".json")))
                .contains("\"path\":\"a b.parquet\"", "\"cardinality\":2");
    }

    @Test
    void whatATableDemandsOfItsWritersIsKeptOrRefusedByName() throws Exception {
        String protocol = "{'protocol':{'minReaderVersion':1,'minWriterVersion':7,'writerFeatures':['%s']}}";
        String column = field("n", "long", 0);
        TableWriter row = writing("SELECT 1 AS n");
        commit(protocol.formatted("rowTracking"), metadata("", column));
        assertThatThrownBy(() -> row.append().delta(url())).hasMessageContaining("rowTracking");
        assertThatThrownBy(DeltaTable.forPath(tables, url())::vacuum).hasMessageContaining("rowTracking");

        commit(
                "{'protocol':{'minReaderVersion':1,'minWriterVersion':4}}",
                metadata("'delta.constraints.big':'n > 5'", column));
        assertThatThrownBy(() -> row.append().delta(url())).hasMessageContaining("checkConstraints");
        commit(metadata("", column.replace("`metadata`:{", "`metadata`:{`delta.generationExpression`:`1`,")));
        assertThatThrownBy(() -> row.append().delta(url())).hasMessageContaining("generatedColumns");
        commit(metadata("'delta.appendOnly':'true'", column));
        assertThatThrownBy(() -> row.overwrite().delta(url())).hasMessageContaining("appendOnly");
        commit(metadata("'delta.enableChangeDataFeed':'true'", column.replace("true", "false")));
        assertThatThrownBy(() -> row.merge("n").delta(url())).hasMessageContaining("changeDataFeed");
        assertThatThrownBy(() -> writing("SELECT NULL AS n").append().delta(url()))
                .hasMessageContaining("NOT NULL");

        commit(
                protocol.formatted("inCommitTimestamp"),
                metadata("'delta.enableInCommitTimestamps':'true'", column),
                "{'commitInfo':{'inCommitTimestamp':9000000000000}}");
        row.append().delta(url());
        assertThat(Files.readString(folder.resolve("_delta_log/" + LogListing.prefix(6) + ".json")))
                .startsWith("{\"commitInfo\":{\"inCommitTimestamp\":9000000000001");
    }

    @Test
    void aTableIsNotCreatedAmongOtherFilesOrInAStoreWithoutConditionalWrites() throws IOException {
        TableWriter row = writing("SELECT 1 AS n").append();
        Files.writeString(folder.resolve("notes.txt"), "mine");
        assertThatThrownBy(() -> row.delta(url())).hasMessageContainingAll("holds other files", "notes.txt");
        row.delta(url() + "/table");
        assertThatThrownBy(() -> row.delta(url() + "/table/day=1")).hasMessageContaining("belongs to a table");
        assertThatThrownBy(() -> row.parquet(url() + "/plain"))
                .isInstanceOf(TableException.class)
                .hasMessageContaining("delta(url)");

        try (MockS3 bucket = new MockS3()) {
            bucket.ignoreConditions();
            assertThatThrownBy(() -> row.delta("s3://shop/t")).hasMessageContaining("cannot commit safely");
        }
    }

    @Test
    void oneDayOfManyInABucketTakesFewRequestsEvenJustBeforeACheckpoint() throws IOException {
        try (MockS3 bucket = new MockS3()) {
            for (int day = 0; day < 20; day++) {
                writing("SELECT i, " + day + " AS day FROM range(3) t(i)")
                        .append()
                        .partitionBy("day")
                        .delta("s3://shop/t");
            }
            bucket.resetCounts();

            assertThat(tables.sql("FROM 's3://shop/t' WHERE day = 4").rows()).hasSize(3);
            assertThat(bucket.requests()).hasSizeLessThanOrEqualTo(20);
        }
    }

    @Test
    void aNamedJobCommitsOnceAndIsPlannedAnewAfterAFailure() throws IOException {
        TableWriter job = tables.csv(url() + "/in/*.csv").named("load").write().merge("id");
        String table = url() + "/table";
        writing("SELECT 1 AS id, 0 AS amount").delta(table);
        assertThatThrownBy(() -> job.delta(table)).isInstanceOf(TableException.class);
        Files.writeString(Files.createDirectory(folder.resolve("in")).resolve("a.csv"), "id,amount\n1,10\n");

        DeltaCommit commit = job.delta(table);
        writing("SELECT 1 AS id, 11 AS amount").merge("id").delta(table);

        assertThat(job.delta(table)).isEqualTo(commit);
        assertThat(rows(table)).containsExactly("[1, 11]");

        Storage.unguarded().delete(table);
        assertThatThrownBy(() -> job.delta(table)).hasMessageContaining("was changed or deleted");
    }

    @Test
    void statementsChangeATableAsInSpark() {
        List<String> reports = new ArrayList<>();
        try (SqlSession sql = new SqlSession(tables)) {
            for (String statement : List.of(
                    "create table 'URL' using delta partitioned by (day) as select 1 as id, 'a' as state, 1 as day",
                    "create table if not exists 'URL' as select 0",
                    "insert into 'URL' values (2, 'b', 1), (3, 'c', 2)",
                    "insert into 'URL' (day, id) select 3, 4",
                    "optimize 'URL'",
                    "insert into 'URL' by name replace where day is not distinct from {1} select {1} as day, 5 as id",
                    "create view changes as select 2 as id, 'B' as state, 1 as day, true as paid",
                    "merge with schema evolution into 'URL' as t using changes s on t.id = s.id and s.day = t.day when matched then update set * when not matched then insert *",
                    "delete from 'URL' where id = {0} -- the first",
                    "vacuum 'URL' retain 0 hours force")) {
                if (sql.execute(statement.replace("URL", url()), List.of(1, 2))
                        instanceof StatementResult.ToCommit commit) {
                    reports.add(commit.change().get().replace(url(), "URL"));
                }
            }
            assertThat(rows(url())).containsExactly("[2, B, 1, true]", "[4, null, 3, null]", "[5, null, 2, null]");
            assertThat(reports)
                    .contains(
                            "URL exists already",
                            "joined 2 files into 1 in version 3 of URL",
                            "wrote 1 row and removed 1 row in version 5 of URL",
                            "deleted 5 files of URL");

            assertThatThrownBy(() ->
                            run(sql, "merge into 'URL' t using changes s on t.id = s.id when matched then delete"))
                    .hasMessageContaining("expects WHEN MATCHED THEN UPDATE");
            assertThatThrownBy(() -> run(sql, "merge into 'URL' t using changes s on t.id = s.day"))
                    .hasMessageContaining("same name");
            assertThatThrownBy(() -> run(sql, "insert into 'URL' select 1")).hasMessageContaining("BY NAME");
            assertThatThrownBy(() -> run(sql, "insert into 'URL-typo' by name select 1 as id"))
                    .hasMessageContaining("not a Delta table");
            run(sql, "insert overwrite 'URL' from changes");
            assertThat(rows(url())).containsExactly("[2, B, 1, true]");
            run(sql, "create or replace table 'URL' as select 'x' as id");
            assertThat(tables.delta(url()).schema()).containsExactly(new Column("id", "VARCHAR"));
        }
    }

    private void run(SqlSession sql, String statement) {
        assertThat(((StatementResult.ToCommit) sql.execute(statement.replace("URL", url()), List.of()))
                        .change()
                        .get())
                .startsWith("wrote");
    }

    @Test
    void allQueriesOfAWriteSeeOneTimeAndAConditionCannotDependOnChance() {
        writing("SELECT 1 AS n, TIMESTAMPTZ '2020-01-01' AS paid").delta(url());
        DeltaTable table = DeltaTable.forPath(tables, url());

        writing("SELECT 2 AS n, now() AS paid")
                .replaceWhere(
                        "paid = current_timestamp AND paid::DATE = current_date AND paid::TIMESTAMP::TIME = localtime")
                .delta(url());

        assertThat(table.delete("paid < now() - INTERVAL 1 DAY").rowsRemoved()).isEqualTo(1);
        assertThatThrownBy(() -> table.delete("random() < 0.5")).hasMessageContaining("cannot call random()");
        Tables hiding = tables.withMacro("coin() AS random() < 0.5").withMacro("unlucky() AS coin()");
        assertThatThrownBy(() -> DeltaTable.forPath(hiding, url()).delete("unlucky()"))
                .hasMessageContaining("cannot call random()");
        assertThatThrownBy(() -> table.delete("n IN (SELECT n FROM target)")).hasMessageContaining("target");
        assertThat(rows(url(), "SELECT n, paid BETWEEN now() - INTERVAL 1 HOUR AND now() FROM {0}"))
                .containsExactly("[2, true]");
    }

    @Test
    void aCopyKeepsThePartitionValueOfAnInstantWithoutAnOffset() throws Exception {
        String partition = "'partitionValues':{'hour':'2026-01-01 10:00:00'}";
        commit(
                "{'protocol':{'minReaderVersion':1,'minWriterVersion':2}}",
                metadata("", field("n", "long", 0), field("hour", "timestamp", 1))
                        .replace("'partitionColumns':[]", "'partitionColumns':['hour']"),
                add("a.parquet", "FROM range(2) t(n)", "").replace("'partitionValues':{}", partition),
                add("b.parquet", "FROM range(2, 4) t(n)", "").replace("'partitionValues':{}", partition));
        DeltaTable table = DeltaTable.forPath(tables, url());

        table.delete("n = 0");
        table.compact();

        for (int version = 1; version <= 2; version++) {
            assertThat(Files.readAllLines(folder.resolve("_delta_log/%020d.json".formatted(version))))
                    .filteredOn(action -> action.startsWith("{\"add\""))
                    .singleElement()
                    .asString()
                    .contains(partition.replace('\'', '"'));
        }
        assertThat(rows(url(), "SELECT count(*), max(hour) FROM {0}")).containsExactly("[3, 2026-01-01T10:00:00Z]");
    }

    @Test
    void aJobThatHasFailedOnADirectoryMayWriteATableInstead() {
        Table late = tables.sql("SELECT error('late')::INTEGER AS n").named("job");
        assertThatThrownBy(() -> late.write().parquet(url() + "/plain")).hasMessageContaining("late");

        tables.sql("SELECT 1 AS n").named("job").write().append().delta(url() + "/table");

        assertThat(rows(url() + "/table")).containsExactly("[1]");
    }

    @Test
    void aJobWhoseFirstAttemptHasExpiredIsNotRunAgain() {
        Table late = tables.sql("SELECT error('late')::INTEGER AS n").named("job");
        assertThatThrownBy(() -> late.write().append().delta(url())).hasMessageContaining("late");
        TableWriter job = tables.sql("SELECT 1 AS n")
                .named("job")
                .rerunIfChanged()
                .write()
                .append();
        job.delta(url());

        session.delete(GraphId.of("job.folder"));

        assertThatThrownBy(() -> job.delta(url())).hasMessageContaining("has expired");
        assertThat(rows(url())).containsExactly("[1]");
    }

    @Test
    void aFinishedJobRunsAgainIfItsSourceWasRecreatedOrAnotherWriterHasChangedWhatItOverwrites() throws IOException {
        String source = url() + "/source";
        String target = url() + "/target";
        TableWriter job =
                tables.delta(source).named("job").rerunIfChanged().write().overwrite();
        writing("SELECT 1 AS n").delta(source);
        job.delta(target);

        Storage.unguarded().delete(source);
        writing("SELECT 2 AS n").delta(source);
        assertThat(job.delta(target).version()).isEqualTo(1);
        assertThat(job.delta(target).version()).isEqualTo(1);
        writing("SELECT 3 AS n").append().delta(target);

        assertThat(job.delta(target).version()).isEqualTo(3);
        assertThat(rows(target)).containsExactly("[2]");
    }

    @Test
    void aConditionInSqlCanUseMacrosAndSubqueriesAndAMissingPartitionColumnIsNull() {
        try (SqlSession sql = new SqlSession(tables)) {
            for (String statement : List.of(
                    "create table 'URL' partitioned by (day) as select id, 1 as day from range(8) t(id)",
                    "insert into 'URL' (id) values (8)",
                    "create macro small(x) as x < 2",
                    "create table erased as select id from (values (3), (4), (null)) t(id)",
                    "delete from 'URL' where small(id) or id in (select id from erased) -- by request",
                    "delete from 'URL' where id not in (from erased) or id in (from erased where false)",
                    "delete from 'URL' where id = (select max(id) - 1 from 'URL')")) {
                if (sql.execute(statement.replace("URL", url()), List.of())
                        instanceof StatementResult.ToCommit commit) {
                    assertThat(commit.change().get()).contains("version");
                }
            }
        }
        DeltaTable.forPath(tables, url()).delete("id in {0}", List.of(5, 9));

        assertThat(rows(url())).containsExactly("[2, 1]", "[6, 1]", "[8, null]");
    }

    @Test
    void aMergeNeedsEveryFieldOfAStruct() {
        String full = "{'city': 'Ulm', 'zip': '89073'}";
        String row = "SELECT 1 AS id, %s AS home, [%s] AS former, MAP {'a': %s} AS others";
        writing(row.formatted(full, full, full)).delta(url());
        String part = "{'city': 'Bonn'}";

        Map.of(
                        "home.zip",
                        row.formatted(part, full, full),
                        "former.zip",
                        row.formatted(full, part, full),
                        "others.zip",
                        row.formatted(full, full, part))
                .forEach((field, rows) -> assertThatThrownBy(
                                () -> writing(rows).merge("id").delta(url()))
                        .hasMessageContaining("lack the column " + field));
        writing(row.formatted("NULL", full, "{'ZIP': NULL, 'city': 'Bonn'}"))
                .merge("id")
                .delta(url());

        assertThat(rows(url(), "SELECT home, former[1].zip, others['a'].city FROM {0}"))
                .containsExactly("[null, 89073, Bonn]");
    }

    @Test
    void aNewFileOfAnotherSizeIsNotCommitted() throws Exception {
        writing("SELECT 1 AS n").delta(url());
        DeltaWrite write = DeltaWrite.begin(url(), Optional.empty(), false);
        DeltaWrite.Base base = DeltaWrite.base(write, List.of());
        Files.write(folder.resolve("cut.parquet"), new byte[3]);
        LoggedFile file = new LoggedFile("cut.parquet", Map.of(), 300, 1, Optional.empty(), Optional.empty());
        Change change = new Change(
                write,
                base,
                base.table().orElseThrow(),
                Change.Operation.WRITE,
                Map.of(),
                List.of(file),
                Change.Removal.ALL);

        assertThatThrownBy(() -> Committer.commit(change)).hasMessageContaining("3 bytes instead of 300");
        assertThat(rows(url())).containsExactly("[1]");
    }

    @Test
    void aFileHasBoundsForAllItsColumnsOrForNone() throws IOException {
        writing("SELECT 1.5::DOUBLE AS x, true AS flag, TIMESTAMPTZ '9999-12-31 23:59:59.999999+00' AS until")
                .delta(url());
        writing("SELECT unnest([1, 'nan'::DOUBLE]) AS x, true AS flag").append().delta(url());

        assertThat(folder.resolve("_delta_log/%020d.json".formatted(0)))
                .content()
                .contains("9999-12-31T23:59:59.999999Z", "flag\\\":true");
        assertThat(folder.resolve("_delta_log/%020d.json".formatted(1)))
                .content()
                .contains("nullCount")
                .doesNotContain("minValues", "maxValues");
        assertThat(rows(
                        url(),
                        "SELECT count(*) FROM {0} WHERE until > TIMESTAMPTZ '9999-12-31 23:59:59.9995+00' AND flag"))
                .containsExactly("[1]");
        assertThat(tables.delta(url()).where("x > 5").count()).isEqualTo(1);
    }
}
