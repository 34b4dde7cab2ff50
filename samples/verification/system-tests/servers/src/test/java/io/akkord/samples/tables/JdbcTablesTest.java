package io.akkord.samples.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.cluster.postgres.PostgresServer;
import io.akkord.cluster.postgres.SharedServer;
import io.akkord.samples.clicks.TestDatabase;
import io.akkord.table.Row;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class JdbcTablesTest {
    private static final String NUMBERED = """
            SELECT i, nullif(i % 700 - 300, 5) AS "Whole", (i % 90 / 7.0)::numeric(6,3) AS exact, i / 3e9::float8 AS tiny,
              date '2024-03-01' + i % 40 AS day, timestamp '2024-03-30' + i * interval '77.7 s' AS moment,
              timestamptz '2024-03-30' + i * interval '77.7 s' AS instant, NULL::int AS nothing
            FROM generate_series(1, 5000) i -- all""";

    @TempDir
    static Path directory;

    private static PostgresServer server;
    private static Session akkord;
    private static String url;
    private static JdbcOptions login;

    @BeforeAll
    static void start() throws IOException {
        server = SharedServer.get();
        url = TestDatabase.pooled(server.access().url());
        akkord = Akkord.local(directory.resolve("journal"));
        login = loginBy("right-password", server.access().password());
    }

    @AfterAll
    static void stop() {
        akkord.close();
    }

    @Test
    void valuesKeepTheirTypesAndAnyMayBeNull() {
        Table table = read("""
                SELECT v.* FROM (VALUES (1), (2)) n(n) LEFT JOIN (SELECT
                  true a, 1::int2 b, -2147483647 c, 9223372036854775807 d, 0.1::float4 e, 'NaN'::float8 f,
                  (-1.25)::numeric(5,2) g, 1 / 3.0 h, 'é😀' i, '\\x00ff'::bytea j, date '0001-01-01' k,
                  time '23:59:59.999999' l, timestamp '1500-03-31 02:30:00.000001' m,
                  timestamptz '2024-01-01 00:00+05:30' n, '{"a": 1}'::jsonb o, ARRAY[1, 2] p, interval '1 day' q, 2 a
                ) v ON n.n = 1 ORDER BY n.n;""", login);
        List<Row> texts = Tables.in(akkord)
                .sql("SELECT COLUMNS(*)::VARCHAR FROM {0}", table)
                .rows();

        assertThat(table.schema())
                .hasToString("[a BOOLEAN, b INTEGER, c INTEGER, d BIGINT, e DOUBLE, f DOUBLE, g DECIMAL(5,2),"
                        + " h DECIMAL(38,20), i VARCHAR, j BLOB, k DATE, l TIME, m TIMESTAMP,"
                        + " n TIMESTAMP WITH TIME ZONE, o VARCHAR, p VARCHAR, q VARCHAR, a_1 INTEGER]");
        assertThat(texts.get(0).values())
                .hasToString("[true, 1, -2147483647, 9223372036854775807, 0.1, nan, -1.25, 0.33333333333333333333, é😀,"
                        + " \\x00\\xFF, 0001-01-01, 23:59:59.999999, 1500-03-31 02:30:00.000001, 2023-12-31 18:30:00+00,"
                        + " {\"a\": 1}, {1,2}, 1 day, 2]");
        assertThat(texts.get(1).values()).containsOnlyNulls();
    }

    @Test
    void aSplitQueryGivesEachRowOnce() {
        for (String column : List.of("whole", "exact", "tiny", "day", "moment", "instant", "nothing")) {
            Table split = read(NUMBERED, login.withSplitBy(column, 3));

            assertThat(Tables.in(akkord)
                            .sql("SELECT count(*), count(DISTINCT i) FROM {0}", split)
                            .rows()
                            .get(0)
                            .values())
                    .as(column)
                    .containsExactly(5000L, 5000L);
        }
    }

    @Test
    void theDatabaseComputesOnlyTheColumnsAndRowsThatAreNeeded() {
        String query = "SELECT i, 1 / (3000 - i) AS risky, '{}'::jsonb ? 'a' AS has FROM generate_series(1, 5000) i";
        Table table = read(query, login);

        assertThat(table.select("i").rows()).hasSize(5000);
        assertThat(table.where("i < 10 OR i IN (3001, 4000)").rows()).hasSize(11);
        assertThat(table.limit(2500).rows()).hasSize(2500);
        assertThat(read(query, login.withSplitBy("i", 3)).where("i <> 3000").rows())
                .hasSize(4999);
        assertThatThrownBy(read(query, login.withPushdown(false))::count).hasMessageContaining("division by zero");
    }

    @Test
    void aFilterDoesNotFailOnRowsThatTheQueryExcludes() {
        Table guarded = read(
                "SELECT 1 / (3000 - i) AS risky FROM generate_series(1, 5000) i WHERE md5(md5(i::text)) <> md5(md5('3000'))",
                login);

        assertThat(guarded.where("risky = 0").count()).isEqualTo(4997);
    }

    @Test
    void aFilterThatReachesTheDatabaseKeepsItsMeaning() {
        String query =
                "SELECT *, (ARRAY['a', 'B', 'it''s \\ é'])[i % 4] AS word, 'x'::char(3) AS padded, (i / 10.0)::float4 AS rough,"
                        + " i > 9 AS flag, md5('')::uuid AS id FROM (" + NUMBERED + "\n) n";
        Table pushed = read(query, login);
        Table plain = read(query, login.withPushdown(false));

        for (String condition : List.of(
                "Whole IS NULL OR exact > 12.7135",
                "tiny <= 7 / 3e9 AND NOT flag",
                "day > TIMESTAMP '2024-04-08 12:00:00'",
                "moment::DATE = '2024-03-31' AND instant < '2024-03-31 04:30:00+02'",
                "word = 'it''s \\ é'",
                "word < 'a' AND padded = 'x  '",
                "rough = 0.1 OR id = '00000000-0000-0000-0000-000000000000'",
                "rough = 0.1")) {
            assertThat(pushed.where(condition).count())
                    .as(condition)
                    .isPositive()
                    .isEqualTo(plain.where(condition).count());
        }
    }

    @Test
    void aQueryWithoutRowsHasItsColumns() {
        Table table = read("SELECT 1 AS n WHERE false", login.withSplitBy("n", 2));

        assertThat(table.schema()).hasToString("[n INTEGER]");
        assertThat(table.rows()).isEmpty();
    }

    @Test
    void whatDoesNotFitIsNamedAndNotRounded() {
        assertRefused("SELECT 1e-45 AS v", login, "column 'v'", "does not fit into DECIMAL(38,37)", "cast");
        assertRefused("SELECT 1e-25 AS v", login.withPushdown(false), "does not fit into DECIMAL(38,20)");
        assertRefused("SELECT 'NaN'::numeric AS v", login, "column 'v'", "NaN");
    }

    @Test
    void errorsOfTheDatabaseAndOfOptionsSayWhatIsWrong() {
        assertRefused("SELECT * FROM missing", login, url, "\"missing\" does not exist");
        assertRefused("SELECT 1 / (3000 - i) FROM generate_series(1, 5000) i", login, "division by zero");
        assertRefused("SELECT lo_create(0)", login, "read-only transaction");
        assertRefused("SELECT 'a' AS s", login.withSplitBy("s", 2), "split_by", "numbers, dates or timestamps");
        assertRefused("SELECT 1", JdbcOptions.DEFAULT.withPasswordVariable("AKKORD_JDBC_UNSET"), "AKKORD_JDBC_UNSET");
        assertRefused("SELECT 1", JdbcOptions.DEFAULT.withPasswordVariable("LANG"), "must begin with AKKORD_JDBC_");
        assertThatThrownBy(() -> Tables.in(akkord).jdbc("jdbc:none:x", "SELECT 1"))
                .hasMessageContaining("class path of the workers");
    }

    @Test
    void noPasswordIsInTheJournalOrInAMessage() throws IOException {
        String password = server.access().password();
        JdbcOptions wrong = loginBy("wrong-password", "open-sesame");
        Table table = read("SELECT 1", login);
        table.named("kept").rows();

        assertThat(table.explain()).doesNotContain(password);
        assertThat(traceOf(() -> read("SELECT 1", wrong)))
                .contains("authentication failed")
                .doesNotContain("sesame");
        assertThat(traceOf(() -> Tables.in(akkord).jdbc(url + "?password=" + password, "SELECT 1")))
                .contains("passwordVariable")
                .doesNotContain(password);
        assertThat(journalHas("right-password")).isTrue();
        assertThat(journalHas(password) || journalHas("open-sesame")).isFalse();
    }

    @Test
    void aFinishedJobReadsTheDatabaseAgainUnlessItHasStoredItsRows() {
        Table changing = read("SELECT gen_random_uuid()::text AS value", login);
        String out = directory.resolve("loaded").toString();

        assertThat(changing.named("rows").rows())
                .isNotEqualTo(changing.named("rows").rows());
        assertThat(changing.named("stream").stream().toList())
                .isNotEqualTo(changing.named("stream").stream().toList());
        assertThat(changing.named("cache").cache().rows())
                .isEqualTo(changing.named("cache").cache().rows())
                .isNotEqualTo(changing.named("cache").rerunIfChanged().cache().rows());
        assertThat(changing.named("load").write().parquet(out))
                .isEqualTo(changing.named("load").write().parquet(out));
        assertThatThrownBy(() -> changing.named("load").rerunIfChanged().write().parquet(out))
                .hasMessageContainingAll("cannot tell whether jdbc:postgresql", "new name");
    }

    private static JdbcOptions loginBy(String file, String password) throws IOException {
        return JdbcOptions.DEFAULT
                .withUser(server.access().user())
                .withPasswordFile(Files.writeString(directory.resolve(file), password + "\n")
                        .toString());
    }

    private static Table read(String query, JdbcOptions options) {
        return Tables.in(akkord).jdbc(url, query, options);
    }

    private static void assertRefused(String query, JdbcOptions options, String... words) {
        assertThatThrownBy(() -> read(query, options).rows())
                .isInstanceOf(TableException.class)
                .hasMessageContainingAll(words);
    }

    private static String traceOf(ThrowingCallable failing) {
        StringWriter trace = new StringWriter();
        catchThrowable(failing).printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    private static boolean journalHas(String text) throws IOException {
        try (Stream<Path> paths = Files.walk(directory.resolve("journal"))) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
                    return true;
                }
            }
            return false;
        }
    }
}
