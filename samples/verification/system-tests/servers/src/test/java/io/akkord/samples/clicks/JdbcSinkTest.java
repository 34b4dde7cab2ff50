package io.akkord.samples.clicks;

import static io.akkord.samples.clicks.TestDatabase.MARIADB;
import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AkkordException;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.StatefulSink;
import io.akkord.stream.jdbc.Jdbc;
import io.akkord.stream.value.StreamException;
import io.akkord.table.format.JdbcOptions;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Period;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes batches into PostgreSQL and MariaDB. */
@Timeout(300)
class JdbcSinkTest {

    public record Row(Object k, Object v) {}

    private static final String ROWS = "SELECT concat(k, '=', v) FROM target ORDER BY k";

    private final String series = UUID.randomUUID().toString();
    private Jdbc jdbc;
    private int batch;

    private void create(TestDatabase in, String columns) throws Exception {
        in.execute("DROP TABLE IF EXISTS target; CREATE TABLE target (" + columns + ")");
        jdbc = in.jdbc("?test=sink");
    }

    private Void write(Row... rows) throws Exception {
        jdbc.upsert("target", "k").write(new BatchId(series, batch++), List.of(rows));
        return null;
    }

    private void assertRefused(Row row, String words) {
        assertThatThrownBy(() -> write(row)).isInstanceOf(AkkordException.class).hasMessageContaining(words);
    }

    @ParameterizedTest
    @EnumSource
    void allBadRowsOfABatchAreRejectedAtOnceAndNoneIsWritten(TestDatabase in) throws Exception {
        create(in, "k int PRIMARY KEY, v varchar(3) NOT NULL CHECK (v <> 'no')");
        Row[] rows = IntStream.range(0, 100).mapToObj(key -> new Row(key, "ok")).toArray(Row[]::new);
        rows[0] = new Row(null, "ok");
        rows[17] = new Row(17, "long");
        rows[18] = new Row(18, null);
        rows[61] = new Row(61, in == POSTGRESQL ? "a\0" : "no");
        rows[99] = new Row(1L << 40, "ok");

        assertThatThrownBy(() -> write(rows))
                .isInstanceOfSatisfying(
                        RejectedRecordsException.class,
                        rejected -> assertThat(rejected.causes()).containsOnlyKeys(0, 17, 18, 61, 99));
        assertThat(in.query(ROWS)).isEmpty();
    }

    @Test
    void aServerThatIsReadOnlyIsWaitedFor() throws Exception {
        create(POSTGRESQL, "k int PRIMARY KEY, v int");
        jdbc = POSTGRESQL.directJdbc("?options=-c%20default_transaction_read_only=on");

        assertThatThrownBy(() -> write(new Row(1, 1)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("read-only");
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL,timestamp,extract(epoch FROM k)::int",
        "POSTGRESQL,timestamptz,extract(epoch FROM k)::int",
        "MARIADB,timestamp,unix_timestamp(k)",
        "MARIADB,datetime,to_seconds(k) - to_seconds('1970-01-01')"
    })
    void instantsAreStoredAlikeInEveryZoneAndSeason(TestDatabase in, String type, String seconds) throws Exception {
        create(in, "k " + type + " PRIMARY KEY, v int");
        jdbc = in.jdbc("?test=berlin&forceConnectionTimeZoneToSession=false");
        List<Instant> times = Stream.of("2020-03-29T02:30:00Z", "2020-10-25T00:00:00Z", "2020-10-25T01:00:00Z")
                .map(Instant::parse)
                .toList();
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            write(times.stream().map(time -> new Row(time, 1)).toArray(Row[]::new));
        } finally {
            TimeZone.setDefault(before);
        }
        assertThat(in.query("SELECT " + seconds + " FROM target ORDER BY k"))
                .map(text -> Instant.ofEpochSecond(Long.parseLong(text)))
                .isEqualTo(times);
    }

    @Test
    void aLocalTimeThatNamesNoSingleInstantIsRefused() throws Exception {
        create(MARIADB, "k timestamp PRIMARY KEY, v timestamp NULL");
        jdbc = MARIADB.jdbc(MariaDbServer.IN_BERLIN);
        LocalDateTime repeated = LocalDateTime.parse("2020-10-25T02:30");
        Instant second = Instant.parse("2020-10-25T01:30:00Z");

        assertThat(Warnings.during(() -> {
                    write(new Row(repeated.minusMinutes(31), repeated.plusMinutes(30)));
                    write(new Row(second, second), new Row(second.minusSeconds(3600), null));
                }))
                .isEmpty();
        assertThat(MARIADB.query("SELECT unix_timestamp(k) - " + second.getEpochSecond() + " FROM target ORDER BY k"))
                .containsExactly("-5460", "-3600", "0");
        assertThatThrownBy(() -> write(new Row(repeated, null)))
                .isInstanceOf(RejectedRecordsException.class)
                .hasMessageContaining("occurs twice");
        assertThatThrownBy(() -> write(new Row(second, repeated.plusDays(1))))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining("as UTC");
    }

    @ParameterizedTest
    @EnumSource
    void insertsThatNoUniqueIndexProtectsAreReportedOnce(TestDatabase in) throws Exception {
        create(in, "k int UNIQUE, v int UNIQUE");
        jdbc = in.jdbc("?test=unprotected");
        in.execute("DROP TABLE IF EXISTS unprotected; CREATE TABLE unprotected (k int, v int, UNIQUE (k, v))");
        Sink<Record> sink = jdbc.upsert("unprotected", "k");
        assertThat(Warnings.during(() -> write(new Row(1, 1)))).isEmpty();

        assertThat(Warnings.during(() -> {
                    sink.write(new BatchId(series, batch++), List.of(new Row(1, 1)));
                    sink.write(new BatchId(series, batch++), List.of(new Row(2, 1)));
                }))
                .containsOnlyOnce("no unique index");
        in.execute("INSERT INTO unprotected (k) VALUES (3), (3)");
        assertThat(Warnings.during(() -> sink.write(new BatchId(series, batch++), List.of(new Row(3, null)))))
                .containsOnlyOnce("updated 2 rows with one record");
    }

    private void assertStored(TestDatabase in, String type, Object value, String text) throws Exception {
        for (String constraint : List.of("PRIMARY KEY", "")) {
            create(in, "k uuid " + constraint + ", v " + type);
            write(new Row(new UUID(0, 1), Optional.empty()));
            write(new Row(new UUID(0, 1).toString(), value), new Row(new UUID(0, 2), Optional.of(value)));
            assertThat(in.query("SELECT v FROM target")).as(type).containsExactly(text, text);
        }
    }

    @Test
    void valuesTakeTheTypesOfPostgresColumns() throws Exception {
        POSTGRESQL.execute("CREATE TYPE unit AS ENUM ('DAYS')");
        assertStored(POSTGRESQL, "jsonb", "{\"a\":1}", "{\"a\": 1}");
        assertStored(POSTGRESQL, "json", new Row(1, List.of(2)), "{\"k\":1,\"v\":[2]}");
        assertStored(POSTGRESQL, "unit", TimeUnit.DAYS, "DAYS");
        assertStored(POSTGRESQL, "unit[]", Set.of(TimeUnit.DAYS), "{DAYS}");
        assertStored(POSTGRESQL, "text[]", Arrays.asList("a,\"\\", "NULL", null), "{\"a,\\\"\\\\\",\"NULL\",NULL}");
        assertStored(POSTGRESQL, "int[][]", new int[][] {{1}, {2}}, "{{1},{2}}");
        assertStored(POSTGRESQL, "interval", Duration.ofMillis(90_500), "00:01:30.5");
        assertStored(POSTGRESQL, "inet", "127.0.0.1", "127.0.0.1");
    }

    @Test
    void valuesTakeTheTypesOfMariaDbColumns() throws Exception {
        assertStored(MARIADB, "json", Map.of("a", List.of(1)), "{\"a\":[1]}");
        assertStored(MARIADB, "enum('DAYS')", TimeUnit.DAYS, "DAYS");
        assertRefused(new Row(new UUID(0, 3), TimeUnit.HOURS), "column 'v'");
    }

    @ParameterizedTest
    @CsvSource({"PRIMARY KEY,''", "'',''", "'UNIQUE, id serial',''", "'',?useBulkStmts=true", "'',?useAffectedRows=true"
    })
    void keysThatTheCollationMakesEqualGiveOneRowWithTheLastValue(String constraint, String parameters)
            throws Exception {
        create(MARIADB, "v int, k varchar(9) " + constraint);
        jdbc = MARIADB.jdbc(parameters);
        write(new Row("bob", 1));
        write(new Row("Ada", 1), new Row("ada", 2), new Row("Ada", 3), new Row("BOB", 1), new Row("bob", 4));
        assertThat(MARIADB.query(ROWS)).containsExactly("ada=3", "bob=4");
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL,SELECT 1 FROM pg_locks WHERE NOT granted",
        "MARIADB,SELECT 1 FROM information_schema.processlist WHERE info LIKE 'INSERT INTO target%'"
    })
    void aKeyThatAnotherWriterIsInsertingIsReplaced(TestDatabase in, String waiting) throws Exception {
        create(in, "k int PRIMARY KEY, v int");
        writeAround(in, "INSERT INTO target VALUES (1, 1)", waiting);
        assertThat(in.query(ROWS)).containsExactly("1=2");
    }

    /** Writes the row 1=2, and commits another transaction once a query shows that the batch waits for it. */
    private void writeAround(TestDatabase in, String statement, String waiting) throws Exception {
        FutureTask<Void> writing = new FutureTask<>(() -> write(new Row(1, 2)));
        try (Connection other = in.begin(statement)) {
            new Thread(writing).start();
            while (!writing.isDone() && in.query(waiting).isEmpty()) {
                assertThat(Thread.interrupted())
                        .as("the writer never waited for the lock")
                        .isFalse();
            }
            other.commit();
        }
        writing.get();
    }

    @ParameterizedTest
    @CsvSource({"'UNIQUE (k), UNIQUE (v)'", "UNIQUE (v)", "UNIQUE (k(1))"})
    void anotherUniqueIndexNeverOverwritesTheRowOfAnotherKey(String indexes) throws Exception {
        create(MARIADB, "k varchar(9), v int, " + indexes);
        write(new Row("ada", 1));
        assertRefused(new Row("alan", 1), "Duplicate entry");
        assertThat(MARIADB.query(ROWS)).containsExactly("ada=1");
    }

    @ParameterizedTest
    @EnumSource
    void aRecordUpdatesARowThatHasMoreRequiredColumns(TestDatabase in) throws Exception {
        create(in, "k int PRIMARY KEY, v int, needed int NOT NULL");
        in.execute("INSERT INTO target VALUES (1, 1, 1)");
        write(new Row(1, 2));
        assertRefused(new Row(2, 2), "needed");
        assertThat(in.query(ROWS)).containsExactly("1=2");
    }

    @ParameterizedTest
    @EnumSource
    void keysAndWholeNumbersAreNotRounded(TestDatabase in) throws Exception {
        create(in, "k timestamp(0) PRIMARY KEY, v int");
        assertRefused(new Row(Instant.ofEpochMilli(5_001), 1), "would round");
        assertRefused(new Row(Instant.ofEpochMilli(5_000), 1.5), "would round or cut 1.5");
    }

    @ParameterizedTest
    @EnumSource
    void wrongSettingsFailWithTheirCauseBeforeAnyRecord(TestDatabase in) throws Exception {
        create(in, "k int, v int");
        JdbcOptions user = JdbcOptions.DEFAULT.withUser(TestDatabase.USER);
        assertFailsWhileEmpty(jdbc.upsert("tarjet", "k"), "tarjet");
        assertFailsWhileEmpty(jdbc.upsert("target", "kay"), "which has [k, v]");
        assertFailsWhileEmpty(Jdbc.at(in.url(), TestDatabase.login("mistyped")).upsert("target", "k"), "password");
        assertFailsWhileEmpty(Jdbc.at(in.url(), user).upsert("target", "k"), "password");
        assertFailsWhileEmpty(
                Jdbc.at(in.url(), user.withPasswordFile("missing")).upsert("target", "k"), "missing");
        String mistypedUrl = in.url().replace("/streams", "/streams_typo");
        assertFailsWhileEmpty(Jdbc.at(mistypedUrl, in.login()).upsert("target", "k"), "streams_typo");
        assertFailsWhileEmpty(Jdbc.at("jdbc:none:", user).upsert("target", "k"), "put its jar");
    }

    private void assertFailsWhileEmpty(Sink<Record> sink, String words) {
        var first = new StatefulSink.Context(new BatchId(series, 0), Instant.EPOCH, Optional.empty(), false, "");
        assertThatThrownBy(() -> ((StatefulSink<Record>) sink).write(first, List.of()))
                .isInstanceOf(StreamException.class)
                .hasMessageContaining(words)
                .hasMessageNotContaining("mistyped");
    }

    @Test
    void aTimeoutIsNotTakenForATableWithoutBatches() throws Exception {
        create(POSTGRESQL, "k int PRIMARY KEY, v int");
        write(new Row(1, 1));
        Sink<Record> sink =
                POSTGRESQL.directJdbc("?options=-clock_timeout%3D50").upsert("target", "k");

        try (Connection other = POSTGRESQL.begin("LOCK TABLE akkord_batches")) {
            assertThatThrownBy(() -> sink.lastBatch(series))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("lock timeout");
            other.rollback();
        }
        assertThat(sink.lastBatch(series)).hasValue(0);
    }

    @ParameterizedTest
    @EnumSource
    void aTableKnowsTheLastBatchOfItsStream(TestDatabase in) throws Exception {
        create(in, "k int PRIMARY KEY, v int");
        in.execute("DROP TABLE IF EXISTS akkord_batches");
        Sink<Record> sink = jdbc.upsert("target", "k");
        assertThat(sink.lastBatch(series)).isEmpty();
        write(new Row(1, 1));
        write(new Row(1, 2));

        assertThat(sink.lastBatch(series)).hasValue(1);
        assertThat(sink.lastBatch("another")).isEmpty();
    }

    @Test
    void theStatementsForSqlServerCreateTheTableOfBatchesAndMergeByKey() throws Exception {
        create(POSTGRESQL, "k int PRIMARY KEY, v int");
        POSTGRESQL.execute("DROP TABLE IF EXISTS akkord_batches");
        try (SqlServerMock server = new SqlServerMock()) {
            jdbc = server.jdbc();
            write(new Row(1, 1), new Row(2, 2));
            write(new Row(2, 3), new Row(3, 4));
            assertThat(server.statements)
                    .anyMatch(sql -> sql.startsWith("IF OBJECT_ID('akkord_batches') IS NULL CREATE TABLE"))
                    .anyMatch(sql -> sql.startsWith("MERGE INTO target WITH (HOLDLOCK)") && sql.endsWith(";"));
        }
        assertThat(POSTGRESQL.query(ROWS)).containsExactly("1=1", "2=3", "3=4");
    }

    @ParameterizedTest
    @EnumSource
    void aValueThatItsColumnWouldRoundIsRejected(TestDatabase in) throws Exception {
        Instant time = Instant.ofEpochSecond(5);
        assertRounds(in, "decimal(9, 2)", 0.1, 0.125);
        assertRounds(in, "decimal(9, 2)", "0.10", "0.125");
        assertRounds(in, "decimal(9, 0)", new BigDecimal("2.00"), new BigDecimal("2.5"));
        assertRounds(in, "timestamp(3)", time.plusMillis(1), time.plusNanos(1_000));
        assertRounds(in, "timestamp(0)", "2020-01-01 10:00:00.000", "2020-01-01 10:00:00.5");
        assertRounds(in, "time(0)", LocalTime.NOON, LocalTime.NOON.plusNanos(1_000));
        assertRounds(in, "date", LocalDateTime.of(2020, 1, 1, 0, 0), LocalDateTime.of(2020, 1, 1, 9, 0));
        assertRounds(in, "date", "2020-01-01 00:00:00", "2020-01-01 00:09:00");
        assertRounds(in, "float4", 0.1, 0.123456789012);
        assertRounds(in, "float8", 0.1 + 0.2, (1L << 53) + 1);
        assertRounds(in, "varchar(2)", "ab", "ab ");
    }

    @Test
    void postgresRoundsNoElementAndNoInterval() throws Exception {
        POSTGRESQL.execute("CREATE DOMAIN cents AS numeric(6, 2)");
        assertRounds(POSTGRESQL, "cents[]", List.of(1.01), new double[] {1, 1.005});
        assertRounds(POSTGRESQL, "interval day", Period.ofDays(2), Duration.ofHours(48));
        assertRounds(POSTGRESQL, "interval hour", Duration.ofHours(48), Duration.ofMinutes(61));
        assertStored(POSTGRESQL, "numeric", 0.1 + 0.2, "0.30000000000000004");
    }

    private void assertRounds(TestDatabase in, String type, Object exact, Object rounded) throws Exception {
        create(in, "k int PRIMARY KEY, v " + type);
        write(new Row(1, exact));
        assertThatThrownBy(() -> write(new Row(2, exact), new Row(3, rounded)), type)
                .isInstanceOfSatisfying(
                        RejectedRecordsException.class,
                        rejected -> assertThat(rejected.causes()).containsOnlyKeys(1))
                .hasMessageContaining("would round");
    }

    @Test
    void theKeyZeroIsNoRequestToGenerateAKey() throws Exception {
        create(MARIADB, "k int AUTO_INCREMENT PRIMARY KEY, v int");
        write(new Row(0, 1));
        write(new Row(0, 2));
        assertThat(MARIADB.query(ROWS)).containsExactly("0=2");
    }

    @Test
    void aRowThatTheApplicationChangesDuringTheBatchIsUpdatedToo() throws Exception {
        create(MARIADB, "k int PRIMARY KEY, v int, visits int DEFAULT 0");
        jdbc = MARIADB.jdbc("?sessionVariables=innodb_snapshot_isolation=ON");
        write(new Row(1, 1));
        writeAround(
                MARIADB,
                "UPDATE target SET visits = 7",
                "SELECT 1 FROM information_schema.processlist WHERE info LIKE 'UPDATE target SET `v`%'");
        assertThat(MARIADB.query("SELECT concat(v, visits) FROM target")).containsExactly("27");
    }

    @Test
    void aBatchIsCutToTheSizeOfAPacketAndOnlyALargerRowIsRejected() throws Exception {
        create(MARIADB, "k int PRIMARY KEY, v longtext");
        write(IntStream.range(0, 9)
                .mapToObj(key -> new Row(key, "é'".repeat(100_000)))
                .toArray(Row[]::new));

        assertThatThrownBy(() -> write(new Row(10, "small"), new Row(11, "é".repeat(600_000))))
                .isInstanceOfSatisfying(
                        RejectedRecordsException.class,
                        rejected -> assertThat(rejected.causes()).containsOnlyKeys(1))
                .hasMessageContaining("max_allowed_packet");
        assertThat(MARIADB.query("SELECT sum(char_length(v)) FROM target")).containsExactly("1800000");
    }
}
