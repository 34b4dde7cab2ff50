package io.akkord.samples.tables;

import static io.akkord.samples.clicks.TestDatabase.MARIADB;
import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.samples.clicks.TestDatabase;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.internal.database.DatabaseWrite;
import io.akkord.table.internal.database.DatabaseWriter;
import io.akkord.table.internal.database.Staging;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Timeout(300)
class DatabaseWritesTest {
    private static Session akkord;
    private static Tables tables;

    @BeforeAll
    static void start() {
        akkord = Akkord.inline();
        tables = Tables.in(akkord);
    }

    @AfterAll
    static void stop() {
        akkord.close();
    }

    @ParameterizedTest
    @EnumSource
    void eachModeChangesTheRowsAndKeepsTheDefinition(TestDatabase database) throws Exception {
        database.execute(
                "CREATE TABLE modes (shop_id int PRIMARY KEY, name varchar(9), note varchar(9) DEFAULT 'new')");
        String all = "SELECT concat(shop_id, name, note) FROM modes ORDER BY 1";
        Table twoParts = tables.sql("select 1 shopId, 'a' as name").union(tables.sql("select 2 shopId, 'b' as name"));

        assertThatThrownBy(() -> write(twoParts.write(), database, "modes")).hasMessageContaining("exists");
        assertThat(write(twoParts.write().append(), database, "modes")).isEqualTo(2);
        database.execute("UPDATE modes SET note = 'old'");
        write(values("(2, 'B'), (3, 'c')", "shopId, name").merge("shopid"), database, "modes");
        assertThat(database.query(all)).containsExactly("1aold", "2Bold", "3cnew");

        assertThatThrownBy(() -> write(values("(7), (7)", "shop_id").overwrite(), database, "modes"))
                .hasMessageMatching("(?i).*duplicate.*");
        assertThat(database.query(all)).hasSize(3);
        write(values("(7, 'x')", "shop_id, name").overwrite(), database, "modes");
        assertThat(database.query(all)).containsExactly("7xnew");
        write(twoParts.where("false").write().overwrite(), database, "modes");
        assertThat(database.query(all)).isEmpty();
        assertThat(workingTables(database)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aNewTableGivesBackWhatWasWritten(TestDatabase database) throws Exception {
        Table rows = tables.sql("""
                select true "a b", -127::tinyint b, 18446744073709551615::ubigint c, 0.1::float d, 1e-300 e,
                  -1.250::decimal(9,3) f, 'é😀''\\? ' g, '\\x00\\xFF'::blob h, date '1500-03-01' i, time '23:59:59.999999' j,
                  timestamp '2024-03-31 02:30:00.000001' k, '00000000-0000-0000-0000-00000000000a'::uuid l, null::int m""");

        write(rows.write(), database, "created");

        assertThat(texts(tables.jdbc(database.url(), "select * from created", database.login())))
                .isEqualTo(texts(rows));
    }

    @Test
    void postgresTakesNestedAndInfiniteValues() throws Exception {
        write(
                tables.sql(
                                "select ['a,\"b', null] l, [1.5] n, {'x': [1]} s, 'infinity'::timestamptz z, '-infinity'::date d,"
                                        + " 'nan'::double f, interval '1 month -2 days 3.5 seconds' i, '[1]'::json j")
                        .write(),
                POSTGRESQL,
                "nested");

        assertThat(POSTGRESQL.query("SELECT concat_ws('|', l, n, s, z, d, f, i, j) FROM nested"))
                .containsExactly(
                        "{\"a,\\\"b\",NULL}|{1.5}|{\"x\": [1]}|infinity|-infinity|NaN|1 mon -2 days +00:00:03.5|[1]");
    }

    @ParameterizedTest
    @EnumSource
    void aValueIsCastExactlyOrRefused(TestDatabase database) throws Exception {
        database.execute("CREATE TABLE exact (i smallint, n decimal(5,2), r float4, d float8, v varchar(2), day date,"
                + " t time(0), s " + (database == MARIADB ? "datetime(3))" : "timestamp(3))"));
        Tables berlin = tables.withTimeZone(ZoneId.of("Europe/Berlin"));
        write(
                berlin.sql("select '7' i, 0.1::double n, 0.5 r, 3 d, 12 v, timestamp '2024-01-02' as day, '10:00:00' t,"
                                + " timestamptz '2024-01-01 10:00:00.125Z' s")
                        .write()
                        .append(),
                database,
                "exact");

        for (String unfit : List.of(
                "1.5 i",
                "70000 i",
                "'x' i",
                "0.125 n",
                "1000 n",
                "1 / 3 r",
                "9007199254740993 d",
                "'ab ' v",
                "timestamp '2024-01-02 10:00:00' as day",
                "'01/02/2024' as day",
                "time '10:00:00.5' t",
                "'2024-01-01 10:00:00.0001' s",
                "1 missing")) {
            assertThatThrownBy(() -> write(tables.sql("select " + unfit).write().append(), database, "exact"), unfit)
                    .isInstanceOf(TableException.class);
        }
        assertThat(database.query("SELECT concat_ws('|', i, n, r, d, v, day, t, s) FROM exact"))
                .containsExactly("7|0.10|0.5|3|12|2024-01-02|10:00:00|2024-01-01 11:00:00.125");
        assertThat(workingTables(database)).isEmpty();
    }

    @Test
    void noLimitWithinATypeOfPostgresRoundsAValue() throws Exception {
        POSTGRESQL.execute("CREATE DOMAIN price AS numeric(6,2); CREATE DOMAIN prices AS price[];"
                + " CREATE TYPE offer AS (id int, amount price); CREATE DOMAIN days AS interval day;"
                + " CREATE TABLE limits (a price[], b prices, c offer, d interval day, e interval year, f days[],"
                + " g interval hour to minute, h interval(1), i name, j \"char\", k daterange)");
        write(tables.sql("""
                        select [1.01] a, '{1.5}' b, '(123,1.25)' c, interval 2 day d, '2 years' e, [interval 1 month] f,
                          '1 day 05:07:00' g, interval '1.5 seconds' h, 'n' i, 'c' j, '[2024-01-01,2024-02-01)' k""").write().append(), POSTGRESQL, "limits");

        for (String unfit : List.of(
                "[1.005] a",
                "'{1, 1.005}' b",
                "'(1,1.005)' c",
                "interval '1 day 5 hours' d",
                "'0.5 days' d",
                "interval 13 month e",
                "[interval 1 hour] f",
                "'05:07:01' g",
                "'1.25 seconds' h",
                "repeat('n', 64) i",
                "'cd' j",
                "'[2024-01-01 10:00,)' k")) {
            assertThatThrownBy(() -> write(tables.sql("select " + unfit).write().append(), POSTGRESQL, "limits"), unfit)
                    .hasMessageContaining("would round or cut");
        }
        assertThat(POSTGRESQL.query("SELECT concat_ws('|', a, b, c, d, e, f, g, h, i, j, k) FROM limits"))
                .containsExactly("{1.01}|{1.50}|(123,1.25)|2 days|2 years|{\"1 mon\"}|1 day 05:07:00|00:00:01.5|n|c"
                        + "|[2024-01-01,2024-02-01)");
    }

    @Test
    void copyAndInsertsStoreTheSameValues() throws Exception {
        String query = """
                select i, '\\N\t' || chr(10) || chr(13) || '\\.' || repeat('é', 600 * i) t, if(i = 1, null, '') e,
                  ['a\\', '\t', null] l, '\\x00\\x5C'::blob b, ['\\x5C'::blob] bs, date '0044-03-15 (BC)' d,
                  timestamp '12345-01-02 03:04:00' s, timestamptz '0001-01-01 (BC) 10:00:00+00' z, 1e-7::decimal(20,10) n,
                  0.1::float f, 5e-324 x, true y, {'k': chr(10)} j
                from range(100) r(i)""";
        write(tables.sql(query).write(), POSTGRESQL, "copied");
        // A column of money makes the write use inserts.
        POSTGRESQL.execute("CREATE TABLE inserted (LIKE copied, m money)");
        write(tables.sql("select *, 1.5 m from (" + query + ")").write().append(), POSTGRESQL, "inserted");
        POSTGRESQL.execute("ALTER TABLE inserted DROP m");

        assertThat(POSTGRESQL.query("SELECT md5(copied::text) FROM copied ORDER BY i"))
                .hasSize(100)
                .isEqualTo(POSTGRESQL.query("SELECT md5(inserted::text) FROM inserted ORDER BY i"));
        assertThat(POSTGRESQL.query("SELECT concat_ws('|', t, d, s) FROM copied WHERE i = 0"))
                .containsExactly("\\N\t\n\r\\.|0044-03-15 BC|12345-01-02 03:04:00");
    }

    @Test
    void anErrorOfCopyNamesTheColumnAndQuotesNoOtherValue() throws Exception {
        POSTGRESQL.execute(
                "CREATE DOMAIN positive AS int CHECK (VALUE > 0); CREATE TABLE checked (n positive, t text)");

        assertThatThrownBy(() -> write(values("(-42, 'secret')", "n, t").append(), POSTGRESQL, "checked"))
                .hasMessageContaining("column n: value for domain positive violates")
                .hasMessageNotContaining("secret")
                .hasMessageNotContaining("-42");
    }

    @Test
    void aMergeUpdatesRowsWhoseKeyIsAlwaysGeneratedButInventsNoKey() throws Exception {
        POSTGRESQL.execute("CREATE TABLE notes (id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY, note text);"
                + " INSERT INTO notes (note) VALUES ('old')");

        write(values("(1, 'new')", "id, note").merge("id"), POSTGRESQL, "notes");

        assertThatThrownBy(() -> write(values("(1, 'x'), (2, 'y')", "id, note").merge("id"), POSTGRESQL, "notes"))
                .hasMessageContaining("GENERATED BY DEFAULT");
        assertThat(POSTGRESQL.query("SELECT note FROM notes")).containsExactly("new");
    }

    @Test
    void statementsStayWithinAPacketOfMariaDbAndALargerRowIsRefused() throws Exception {
        assertThat(write(
                        tables.sql("select repeat('é' || chr(39), 100000) t from range(9)")
                                .write(),
                        MARIADB,
                        "packets"))
                .isEqualTo(9);
        assertThatThrownBy(() -> write(values("(repeat('é', 600000))", "t").append(), MARIADB, "packets"))
                .hasMessageContaining("max_allowed_packet is 1048576");
    }

    @Test
    void aTimestampOfMariaDbKeepsItsInstant() throws Exception {
        MARIADB.execute("CREATE TABLE instants (t timestamp(6) NULL)");

        write(values("(to_timestamp(1700000000))", "t").append(), MARIADB, "instants");
        write(
                tables.jdbc(MARIADB.url(), "select * from instants", MARIADB.login())
                        .write()
                        .append(),
                MARIADB,
                "instants");

        assertThat(MARIADB.query("SELECT floor(unix_timestamp(t)) FROM instants"))
                .containsExactly("1700000000", "1700000000");
    }

    @ParameterizedTest
    @EnumSource
    void aNamedAppendIsPlannedAnewAfterAFailureAndIsNotRepeatedAfterASuccess(TestDatabase database) throws Exception {
        database.execute("CREATE TABLE nightly (id int PRIMARY KEY); INSERT INTO nightly VALUES (1)");
        List<String> warnings = new ArrayList<>();
        TableWriter job = tables.onGuess(warnings::add)
                .sql("from range(3) t(id)")
                .named("nightly-" + database)
                .write()
                .append();

        assertThatThrownBy(() -> write(job, database, "nightly")).hasMessageMatching("(?i).*duplicate.*");
        database.execute("DELETE FROM nightly");
        assertThat(write(job, database, "nightly")).isEqualTo(3);
        assertThat(write(job, database, "nightly")).isEqualTo(3);
        assertThat(database.query("SELECT id FROM nightly ORDER BY id")).containsExactly("0", "1", "2");
        assertThat(warnings).isEmpty();

        database.execute("DROP TABLE nightly");
        assertThatThrownBy(() -> write(job, database, "nightly"))
                .hasMessageContainingAll("nightly", "was changed or deleted");
    }

    @ParameterizedTest
    @EnumSource
    void aMergeRefusesRepeatedAndMissingKeys(TestDatabase database) throws Exception {
        write(values("('a', 1), ('A', 2)", "k, v").merge("k"), database, "keyed");

        assertThatThrownBy(() -> write(values("('b', 1), ('b', 2)", "k, v").merge("k"), database, "keyed"))
                .hasMessageContaining("several new rows have the key [k] = [b]");
        assertThatThrownBy(() -> write(values("('b', 1), (null, 2)", "k, v").merge("k"), database, "keyed"))
                .hasMessageContaining("\"k\" is NULL");
        assertThatThrownBy(() -> write(values("(error('late'), 1)", "k, v").merge("k"), database, "keyed"))
                .hasMessageContaining("late");
        assertThat(database.query("SELECT v FROM keyed ORDER BY v")).containsExactly("1", "2");
        assertThat(workingTables(database)).isEmpty();
    }

    @Test
    void whatCannotBeDoneSafelyIsRefusedByName() throws Exception {
        MARIADB.execute("CREATE TABLE unsafe (id int) ENGINE = MyISAM");
        TableWriter one = values("(1)", "id");

        assertThatThrownBy(() -> write(one.append(), MARIADB, "unsafe")).hasMessageContaining("MyISAM");
        assertThatThrownBy(() -> write(one.partitionBy("id"), MARIADB, "t")).hasMessageContaining("partitionBy");
        assertThatThrownBy(() -> write(one, MARIADB, "t; DROP TABLE unsafe")).hasMessageContaining("give its name");
        assertThatThrownBy(() -> one.jdbc(POSTGRESQL.url() + "?password=sesame", "t"))
                .hasMessageContaining("passwordVariable")
                .hasMessageNotContaining("sesame");
        assertThatThrownBy(() -> one.jdbc(POSTGRESQL.url(), "t", TestDatabase.login("sesame")))
                .hasMessageContaining("authentication failed")
                .hasMessageNotContaining("sesame");
    }

    @ParameterizedTest
    @EnumSource
    void aWriteIsEitherCommittedOrCanNeverCommit(TestDatabase database) throws Exception {
        Staging committed = open(database, "settled");
        Staging abandoned = open(database, "never");

        akkord.compute(commit(committed));

        assertThat(akkord.compute(committed.write().settling())).contains(0L);
        assertThat(akkord.compute(commit(committed))).isZero();
        assertThat(akkord.compute(abandoned.write().settling())).isEmpty();
        assertThatThrownBy(() -> akkord.compute(commit(abandoned))).hasMessageContaining("abandoned");
        assertThat(workingTables(database)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aLaterWriteDropsTheTableOfADeadJobButNotOfARunningOne(TestDatabase database) throws Exception {
        Staging running = open(database, "running");
        Staging dead = open(database, "dead");
        database.execute("UPDATE akkord_batches SET batch = batch + 8 * 86400 WHERE series = 'write_"
                + dead.write().id() + "'");

        write(values("(1)", "id"), database, "later");

        assertThat(workingTables(database))
                .singleElement()
                .asString()
                .endsWith(running.write().id());
        assertThatThrownBy(() -> akkord.compute(commit(dead))).hasMessageContaining("abandoned");
        akkord.compute(commit(running));
    }

    private static Staging open(TestDatabase database, String table) throws Exception {
        DatabaseWriter writer = DatabaseWriter.of(database.url(), table, database.login(), WriteOptions.DEFAULT);
        DatabaseWrite write = akkord.compute(DatabaseWrite.beginning(writer.destination()));
        return akkord.compute(Task.call(Staging::open, write, List.of(new Column("id", "INTEGER")), "Z")
                .impure());
    }

    private static Task<Long> commit(Staging staging) {
        return Task.call(Staging::commit, staging, List.of(new Staging.Part(1, 0)))
                .effect();
    }

    static List<String> workingTables(TestDatabase database) throws Exception {
        return database.query("SELECT table_name FROM information_schema.tables"
                + " WHERE table_name LIKE 'akkord%' AND table_name <> 'akkord_batches'");
    }

    private static TableWriter values(String rows, String columns) {
        return tables.sql("from (values " + rows + ") t(" + columns + ")").write();
    }

    private static long write(TableWriter writer, TestDatabase database, String table) throws Exception {
        return writer.jdbc(database.url(), table, database.login());
    }

    private static List<Object> texts(Table table) {
        return tables.sql("select columns(*)::varchar from {0}", table)
                .rows()
                .get(0)
                .values();
    }
}
