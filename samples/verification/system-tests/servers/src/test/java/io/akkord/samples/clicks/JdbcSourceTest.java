package io.akkord.samples.clicks;

import static io.akkord.samples.clicks.TestDatabase.MARIADB;
import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.jdbc.GrowingRows;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Surveys and reads growing tables as a stream does that accepts losses. */
@Timeout(300)
class JdbcSourceTest {

    public record Named(String name) {}

    public record Order(Optional<String> couponCode, Instant at) {}

    private final Map<String, Range> last = new HashMap<>();
    private final List<byte[]> rows = new ArrayList<>();
    private final List<String> losses = new ArrayList<>();
    private Instant now = Instant.parse("2021-01-01T00:00:00Z");
    private boolean isFinal;
    private boolean isBlocked;
    private TestDatabase database;
    private Source source;

    private final Source.Survey survey = new Source.Survey() {
        @Override
        public Map<String, Range> last() {
            return last;
        }

        @Override
        public boolean isMissing(String split) {
            return false;
        }

        @Override
        public boolean isFinal() {
            return isFinal;
        }

        @Override
        public Instant now() {
            return now;
        }

        @Override
        public Duration idleness() {
            return Duration.ofSeconds(30);
        }

        @Override
        public void blocked(String split) {
            isBlocked = true;
        }

        @Override
        public void idle(String split) {}

        @Override
        public void lost(String description) {
            losses.add(description);
        }
    };

    /** It has its own connections, which do not outlive a restart of the shared server. */
    private GrowingRows create(TestDatabase in, String column) throws Exception {
        database = in;
        in.execute(
                "DROP TABLE IF EXISTS events, other; CREATE TABLE other (id serial); CREATE TABLE events (id serial, name text, at "
                        + (in == MARIADB ? "timestamp(6) DEFAULT now(6))" : "timestamptz DEFAULT now())"));
        GrowingRows events = in.jdbc("?test=source")
                .rows("SELECT * FROM events", column)
                .named(UUID.randomUUID().toString());
        source = events;
        return events;
    }

    private static String insert(String... names) {
        return "INSERT INTO events (name) VALUES ('" + String.join("'), ('", names) + "')";
    }

    private void poll(int times) throws Exception {
        for (int i = 0; i < times; i++) {
            now = now.plusSeconds(15);
            isBlocked = false;
            for (Range range : source.survey(survey)) {
                Range before = last.put(range.split(), range);
                assertThat(before == null || before.to() == range.from()).isTrue();
                source.read(range, (offset, json) -> rows.add(json));
            }
        }
    }

    private void executeAndPoll(String statements) throws Exception {
        database.execute(statements);
        poll(3);
    }

    private String names() throws IOException {
        StringBuilder names = new StringBuilder();
        for (byte[] row : rows) {
            names.append(JsonText.parse(Named.class, row).name());
        }
        return names.toString();
    }

    private long lag() {
        return last.values().stream()
                .mapToLong(range -> range.end() - range.to())
                .sum();
    }

    private void assertOneLoss(String words) {
        assertThat(losses).singleElement().asString().contains(words);
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL,id,false", "POSTGRESQL,at,true", "MARIADB,id,true", "MARIADB,at,false"})
    void rowsWaitForALongTransaction(TestDatabase in, String column, boolean ends) throws Exception {
        create(in, column);
        executeAndPoll(insert("a"));
        isFinal = ends;
        try (Connection slow = in.begin(insert("b", "c"))) {
            in.execute(insert("d"));
            poll(15);
            assertThat(List.of(names(), lag(), isBlocked)).containsExactly("a", 1L, true);
            slow.commit();
        }
        poll(3);

        assertThat(List.of(names(), lag(), isBlocked, losses)).containsExactly("abcd", 0L, false, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "id,SELECT nextval('events_id_seq'),''",
        "id,INSERT INTO other DEFAULT VALUES,a",
        "at,INSERT INTO other DEFAULT VALUES,''",
        "at,SELECT * FROM events,a"
    })
    void onlyATransactionThatMayHoldALowerValueIsWaitedFor(String column, String open, String read) throws Exception {
        create(POSTGRESQL, column);
        try (Connection slow = database.begin(open)) {
            executeAndPoll(insert("a"));
            assertThat(names()).isEqualTo(read);
            slow.rollback();
        }
        poll(1);
        assertThat(names()).isEqualTo("a");
    }

    @ParameterizedTest
    @EnumSource
    void aRowFromTheFutureWaitsForItsTimeAndHidesNoOthers(TestDatabase in) throws Exception {
        create(in, "at");
        executeAndPoll("INSERT INTO events (name, at) VALUES ('a', '2020-01-01'), ('z', now() + INTERVAL '3' DAY)");
        executeAndPoll(insert("b"));
        assertThat(List.of(names(), lag())).containsExactly("ab", 0L);

        now = Instant.now().plus(Duration.ofDays(4));
        poll(2);

        assertThat(List.of(names(), losses)).containsExactly("abz", List.of());
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL,id", "MARIADB,at"})
    void aRowThatComesAYearLateIsReportedOnceEvenDuringAPurge(TestDatabase in, String column) throws Exception {
        source = create(in, column).withBatchRows(7);
        in.execute(IntStream.range(1, 100)
                .mapToObj(n -> "(" + 2 * n + ", 'a', '2020-01-01 00:00:00." + (100 + 2 * n) + "')")
                .collect(Collectors.joining(",", "INSERT INTO events VALUES ", "")));
        poll(17);
        String memo = last.get("rows").memo();
        now = now.plus(Duration.ofDays(365));
        poll(2);
        assertThat(last.get("rows").memo()).isEqualTo(memo).hasSizeLessThan(2_000);

        executeAndPoll(
                "DELETE FROM events WHERE id < 20; INSERT INTO events VALUES (101, 'x', '2020-01-01 00:00:00.201')");

        assertOneLoss("1 rows whose " + column);
        assertThat(names()).isEqualTo("a".repeat(99));
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL,TRUNCATE events RESTART IDENTITY,xyz",
        "MARIADB,TRUNCATE events,xy",
        "POSTGRESQL,DELETE FROM events; ALTER SEQUENCE events_id_seq RESTART,x",
        "MARIADB,'DROP TABLE events; CREATE TABLE events (id serial, name text)',xyz"
    })
    void aTableThatBeginsAgainIsReportedAndThenReadFromItsFirstRow(TestDatabase in, String reset, String names)
            throws Exception {
        create(in, "id");
        executeAndPoll(insert("a", "b"));

        executeAndPoll(reset + ";" + insert(names.split("")));

        assertOneLoss("truncated or recreated");
        assertThat(names()).isEqualTo("ab" + names);
        assertThatThrownBy(() -> source.requireKept(last.get("rows"), 2)).hasMessageContaining("accepted loss");
    }

    @ParameterizedTest
    @CsvSource({"id", "at"})
    void unreadRowsThatATruncationRemovesAreReported(String column) throws Exception {
        create(POSTGRESQL, column);
        executeAndPoll(insert("a", "b"));
        database.execute(insert("c") + "; TRUNCATE events");
        poll(10);

        executeAndPoll(insert("d"));

        assertOneLoss("may have gone with them");
        assertThat(names()).isEqualTo("abd");
    }

    @ParameterizedTest
    @CsvSource({"id", "at"})
    void maintenanceAndPurgesOfRowsThatWereReadAreNoLoss(String column) throws Exception {
        create(POSTGRESQL, column);
        executeAndPoll(insert("a", "b"));
        executeAndPoll("ALTER TABLE events ADD more int DEFAULT 1; VACUUM FULL events;" + insert("c"));
        executeAndPoll("DELETE FROM events WHERE id = 1");
        executeAndPoll("UPDATE events SET more = 2 WHERE id = 3");
        poll(4);
        executeAndPoll("TRUNCATE events");
        executeAndPoll(insert("d"));

        assertThat(List.of(names(), losses)).containsExactly("abcd", List.of());
    }

    @Test
    void aSurveyThatReturnsToAWorkerReplacesTheConnectionThatWasDroppedMeanwhile(@TempDir Path directory)
            throws Exception {
        create(POSTGRESQL, "id");
        source = POSTGRESQL.directJdbc("?ApplicationName=turns").rows("SELECT * FROM events", "id");
        Provisions.Limits limits = new Provisions.Limits(1 << 20, 1, List.of("*"));
        try (Provisions a = new Provisions(directory, limits, bytes -> {});
                Provisions b = new Provisions(directory, limits, bytes -> {})) {
            for (Provisions worker : List.of(a, b, a)) {
                new WorkerEnvironment(worker).bind().call(() -> {
                    executeAndPoll(insert(worker == a ? "a" : "b"));
                    return null;
                });
                assertThat(database.query("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity"
                                + " WHERE application_name = 'turns'"))
                        .containsExactly("t");
            }
        }
        assertThat(List.of(names(), losses)).containsExactly("aba", List.of());
    }

    @Test
    void aSequenceThatIsResetInAFullTableIsReported() throws Exception {
        create(POSTGRESQL, "id");
        executeAndPoll(insert("a", "b", "c"));
        executeAndPoll("ALTER SEQUENCE events_id_seq RESTART;" + insert("x"));
        assertOneLoss("sequence was reset");
    }

    @Test
    void aBusyTableLetsABoundedRunCatchUp() throws Exception {
        create(POSTGRESQL, "at");
        database.execute(insert("a", "b"));
        poll(1);
        assertThat(lag()).isEqualTo(2);
        database.execute(insert("c"));
        poll(1);
        assertThat(List.of(names(), lag())).containsExactly("ab", 0L);
    }

    @ParameterizedTest
    @EnumSource
    void aFinalRunDoesNotWaitForTransactionsThatBeginAfterIt(TestDatabase in) throws Exception {
        create(in, "id");
        isFinal = true;
        try (Connection slow = in.begin(insert("a"))) {
            executeAndPoll(insert("b"));
            slow.commit();
            TestDatabase.execute(slow, insert("c"));
            in.execute(insert("d"));
            poll(1);
        }
        assertThat(List.of(names(), lag())).containsExactly("ab", 0L);
    }

    private void continueFromVersion2(String scale, long offset) {
        String none = "{\"from\":@,\"to\":@,\"rows\":0}";
        String memo = """
                {"scale":"%s","planned":%2$s,"horizon":{"settled":@,"seen":@,"seenMillis":0},
                 "audit":{"older":%2$s,"newer":%2$s,"sinceMillis":0}}""".formatted(scale, none);
        last.put("rows", new Range("rows", offset, offset, offset, memo.replace("@", Long.toString(offset))));
    }

    @Test
    void aMemoOfClusterVersion2IsAdoptedAndItsPastIsWatched() throws Exception {
        create(POSTGRESQL, "id");
        continueFromVersion2("NUMBER", 3);
        executeAndPoll(insert("a", "b", "c"));
        assertThat(List.of(names(), losses)).containsExactly("c", List.of());

        executeAndPoll("INSERT INTO events VALUES (0, 'x')");
        assertOneLoss("below 1");
    }

    @Test
    void aStreamThatHasReadARowFromTheFutureReportsItAndReturns() throws Exception {
        create(POSTGRESQL, "at");
        continueFromVersion2("INSTANT", Instant.parse("2300-01-01T00:00:00Z").toEpochMilli() * 1000);
        executeAndPoll(insert("a"));
        executeAndPoll(insert("b"));

        assertOneLoss("from the future");
        assertThat(names()).isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({
        "POSTGRESQL,coupon_code,to_timestamp",
        "POSTGRESQL,couponCode,to_timestamp",
        "MARIADB,COUPON_CODE,from_unixtime"
    })
    void columnsFillComponentsOfSimilarNamesAndTimestampsAreInstants(TestDatabase in, String alias, String time)
            throws Exception {
        source = create(in, "id")
                .database()
                .rows("SELECT id, at, name AS " + alias + " FROM events", "id")
                .withInstants();

        executeAndPoll("INSERT INTO events (name, at) VALUES ('SPRING', " + time + "(1600000000.25))");

        assertThat(JsonText.parse(Order.class, rows.get(0)))
                .isEqualTo(new Order(Optional.of("SPRING"), Instant.ofEpochMilli(1_600_000_000_250L)));
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL,timestamp", "MARIADB,datetime"})
    void aTimeThatTheZoneOfTheWorkerSkipsIsReadAsItIs(TestDatabase in, String type) throws Exception {
        create(in, "id");
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            source = in.jdbc("?test=berlin&forceConnectionTimeZoneToSession=false")
                    .rows("SELECT name FROM other", "name")
                    .withBatchRows(1);
            executeAndPoll("ALTER TABLE other ADD name " + type
                    + "; INSERT INTO other (name) VALUES ('2020-03-29 02:30'), ('2020-03-29 03:10')");
        } finally {
            TimeZone.setDefault(before);
        }
        assertThat(List.of(names(), losses)).containsExactly("2020-03-29T02:30" + "2020-03-29T03:10", List.of());
    }

    /** Inserts a row so many minutes after the clocks of Berlin went back from 3:00 to 2:00. */
    private void insertAroundAutumn(String name, int minutes) throws Exception {
        database.execute("INSERT INTO events (name, at) VALUES ('" + name + "', from_unixtime("
                + (1_603_587_600 + 60 * minutes) + "))");
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void rowsOfTheHourThatIsRepeatedInAutumnAreReadOnceAndInOrder(boolean hasIndex, boolean isLive) throws Exception {
        create(MARIADB, "at");
        if (hasIndex) {
            database.execute("CREATE INDEX by_time ON events (at)");
        }
        source = MARIADB.jdbc(MariaDbServer.IN_BERLIN)
                .rows("SELECT * FROM events", "at")
                .withBatchRows(2)
                .withInstants();
        char name = 'a';
        for (int minutes : new int[] {-61, -60, -30, -1, 0, 10, 30, 59, 60, 61}) {
            insertAroundAutumn(String.valueOf(name++), minutes);
            poll(isLive ? 3 : 0);
        }
        poll(8);

        assertThat(List.of(names(), losses, lag())).containsExactly("abcdefghij", List.of(), 0L);
        assertThat(JsonText.parse(Order.class, rows.get(6)).at()).isEqualTo("2020-10-25T01:30:00Z");
    }

    @Test
    void aTimestampThatIsDeliveredAsAnAmbiguousLocalTimeIsReported() throws Exception {
        create(MARIADB, "id");
        source = MARIADB.jdbc(MariaDbServer.IN_BERLIN).rows("SELECT * FROM events", "id");
        insertAroundAutumn("a", -61);
        insertAroundAutumn("b", 60);
        assertThat(Warnings.during(() -> poll(3))).isEmpty();

        insertAroundAutumn("c", 30);

        assertThat(Warnings.during(() -> poll(3))).containsOnlyOnce("withInstants");
        assertThat(names()).isEqualTo("abc");
    }

    @ParameterizedTest
    @CsvSource({"POSTGRESQL,id", "POSTGRESQL,at", "MARIADB,id", "MARIADB,at"})
    void aLateRowIsReportedAlthoughADeletionKeepsTheNumberOfRows(TestDatabase in, String column) throws Exception {
        create(in, column);
        in.execute(IntStream.range(1, 100)
                .mapToObj(n -> "(" + 2 * n + ", 'a', '2020-01-01 00:00:00." + (100 + 2 * n) + "')")
                .collect(Collectors.joining(",", "INSERT INTO events VALUES ", "")));
        poll(2);
        assertThat(names()).hasSize(99);

        executeAndPoll(
                "DELETE FROM events WHERE id = 20; INSERT INTO events VALUES (21, 'x', '2020-01-01 00:00:00.121')");

        assertOneLoss("1 rows whose " + column);
    }

    @Test
    void aMemoWithoutChecksumsGainsThemAtItsNextCount() throws Exception {
        create(POSTGRESQL, "at");
        executeAndPoll("INSERT INTO events (name, at) SELECT 'a', timestamptz '2020-01-01 00:00Z' + n * interval '1 h'"
                + " FROM generate_series(1, 20) n");
        Range read = last.get("rows");
        String released = read.memo().replaceAll(",\"sum\":\\w+", "");
        last.put("rows", new Range("rows", read.from(), read.to(), read.end(), released));
        poll(1);
        assertThat(losses).isEmpty();

        executeAndPoll("UPDATE events SET at = at + interval '1 s' WHERE id = 3");

        assertOneLoss("appeared after the stream had passed them");
    }

    @Test
    void aDatetimeoffsetOfSqlServerMayBeTheGrowingColumn() throws Exception {
        create(POSTGRESQL, "at");
        try (SqlServerMock server = new SqlServerMock()) {
            source = server.jdbc().rows("SELECT * FROM events", "at");
            executeAndPoll(insert("a"));
            executeAndPoll(insert("b"));
            assertThat(List.of(names(), losses)).containsExactly("ab", List.of());

            executeAndPoll(insert("c", "d"));
            executeAndPoll(insert("e"));
            executeAndPoll("UPDATE events SET at = at + interval '1 us' WHERE name = 'c'");
        }
        assertOneLoss("appeared after the stream had passed them");
    }
}
