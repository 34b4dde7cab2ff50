package io.akkord.samples.clicks;

import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.TestSession;
import io.akkord.cluster.postgres.SharedServer;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.jdbc.GrowingRows;
import io.akkord.stream.jdbc.Jdbc;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streams from and into PostgreSQL, in virtual time. */
@Timeout(300)
public class JdbcStreamsTest {

    public record Spent(String user, Instant windowStart, long cents, Optional<String> note) {}

    private static final StreamOptions OPTIONS =
            StreamOptions.DEFAULT.every(Duration.ofSeconds(1)).droppingLate().acceptingDisorder();

    private static Jdbc database;

    private final TestSession akkord = TestSession.startAt(Instant.parse("2021-01-01T00:00:00Z"));

    @BeforeAll
    static void start() throws Exception {
        database = POSTGRESQL.jdbc();
    }

    @BeforeEach
    void makeTables() throws Exception {
        POSTGRESQL.execute("""
            DROP TABLE IF EXISTS clicks, spent, akkord_batches;
            CREATE TABLE clicks (id bigserial, "user" text, time timestamptz, cents int);
            CREATE TABLE spent ("user" text, window_start timestamptz, cents bigint, note text, own int DEFAULT 7, PRIMARY KEY ("user", window_start))""");
    }

    @AfterEach
    void close() {
        akkord.close();
    }

    private static String insert(int clicks, int cents) {
        return "INSERT INTO clicks (\"user\", time, cents) SELECT 'ada', timestamptz '2020-01-01 00:00Z' + n / 7 * interval '1 s', "
                + cents + " FROM generate_series(1, " + clicks + ") n";
    }

    private static String spent() throws Exception {
        return POSTGRESQL
                .query("SELECT string_agg(concat_ws(' ', \"user\", cents, note, own), ', ' ORDER BY 1) FROM spent")
                .get(0);
    }

    private RecordStream<Spent> totals(Source rows) {
        return Clicks.of(akkord, rows)
                .keyBy(Click::user)
                .reduce(Duration.ofDays(1), Click::cents, Long::sum)
                .map(total -> new Spent(total.first(), Instant.EPOCH, total.second(), Optional.empty()));
    }

    private static Sink<Record> sink() {
        return database.upsert("spent", "user", "window_start");
    }

    private static GrowingRows byId() {
        return database.rows("SELECT * FROM clicks;", "id");
    }

    @Test
    void rowsWithEqualTimesCountOnceOverSmallBatchesAndDeadWorkers() throws Exception {
        POSTGRESQL.execute(insert(100, 1));
        akkord.killWorkerIn(key -> true);

        totals(database.rows("SELECT * FROM clicks", "time").withBatchRows(3))
                .start("spent", sink(), OPTIONS.untilEnd())
                .await();

        assertThat(spent()).isEqualTo("ada 100 7");
    }

    @Test
    void aRowThatTheTableRefusesBecomesADeadLetterInATableWithOrWithoutColumnsForTheOriginal() throws Exception {
        POSTGRESQL.execute(insert(3, 1) + "; DROP TABLE IF EXISTS letters; CREATE TABLE letters"
                + " (kind text, split text, \"offset\" bigint, text text, reason text, original_value bytea)");

        Clicks.of(akkord, byId())
                .map(click -> new Spent(click.user(), Instant.EPOCH, 1, Optional.of("a\0b")))
                .start(
                        "spent",
                        sink(),
                        OPTIONS.untilEnd()
                                .skippingPoison()
                                .withDeadLetterSink(database.upsert("letters", "split", "offset")))
                .await();

        assertThat(POSTGRESQL.query(
                        "SELECT convert_from(original_value, 'UTF8')::json ->> 'id' FROM letters ORDER BY 1"))
                .containsExactly("1", "2", "3");
    }

    @Test
    void aDatabaseThatHasGoneBackByOneBatchFailsTheStream() throws Exception {
        POSTGRESQL.execute(insert(1, 1));
        StreamHandle stream = totals(byId()).start("spent", sink(), OPTIONS);
        akkord.advance(Duration.ofSeconds(15));
        POSTGRESQL.execute("UPDATE akkord_batches SET batch = batch - 1; " + insert(1, 10));

        assertThatThrownBy(stream::await).hasMessageContainingAll("has lost records", "--accept-data-loss");

        stream.resumeAcceptingDataLoss();
        assertThat(stream.awaitRound().losses()).isEqualTo(1);
        assertThat(spent()).isEqualTo("ada 11 7");
    }

    @Test
    void aRowThatIsCommittedBehindItsSuccessorsIsWaitedForAndOthersAreNot() throws Exception {
        POSTGRESQL.execute(insert(1, 1));
        totals(byId()).start("spent", sink(), OPTIONS);
        akkord.advance(Duration.ofSeconds(15));
        POSTGRESQL.execute(insert(1, 10));
        try (Connection slow = POSTGRESQL.begin(insert(1, 100))) {
            POSTGRESQL.execute(insert(1, 1_000));
            akkord.advance(Duration.ofSeconds(25));
            assertThat(spent()).isEqualTo("ada 11 7");
            slow.commit();
        }
        SharedServer.get().stop();
        SharedServer.get().startAgain();

        akkord.advance(Duration.ofSeconds(15));

        assertThat(spent()).isEqualTo("ada 1111 7");
    }

    @Test
    void aRowThatComesTooLateFailsTheStreamUntilItIsRewound() throws Exception {
        RecordStream<Spent> totals = totals(byId());
        StreamHandle stream = totals.start("spent", sink(), OPTIONS);
        POSTGRESQL.execute("SELECT nextval('clicks_id_seq');" + insert(1, 1));
        akkord.advance(Duration.ofSeconds(25));
        POSTGRESQL.execute("INSERT INTO clicks VALUES (1, 'ada', '2020-01-01 00:00Z', 100)");

        akkord.advance(Duration.ofSeconds(20));

        assertThatThrownBy(stream::await).hasMessageContainingAll("1 rows whose id is below 2", "withSettling");
        totals.rewind("spent", Instant.EPOCH, sink(), OPTIONS.untilEnd()).await();
        assertThat(spent()).isEqualTo("ada 101 7");
    }

    @Test
    void aStreamGoesOnNeitherWithOtherRowsNorBackToPurgedOnes() throws Exception {
        POSTGRESQL.execute(insert(20, 1));
        totals(byId()).start("spent", sink(), OPTIONS.untilEnd()).await();
        POSTGRESQL.execute("DELETE FROM clicks WHERE id = 7");

        assertThatThrownBy(() ->
                        totals(database.rows("SELECT * FROM refunds", "id")).start("spent", sink(), OPTIONS))
                .hasMessageContaining("it has the offsets or state of SELECT * FROM clicks");
        assertThatThrownBy(() -> totals(byId()).rewind("spent", Instant.EPOCH, sink(), OPTIONS))
                .hasMessageContaining("1 rows whose id is below 21 are gone");
    }

    @Test
    void aNightlyRunKeepsItsStateWhenTheLossOfATruncatedTableIsAccepted() throws Exception {
        RecordStream<Spent> totals = totals(byId().withInstants());
        POSTGRESQL.execute(insert(3, 1));
        totals.start("spent", sink(), OPTIONS.availableNow()).await();
        POSTGRESQL.execute("TRUNCATE clicks RESTART IDENTITY;" + insert(4, 10));

        assertThatThrownBy(totals.start("spent", sink(), OPTIONS.availableNow())::await)
                .hasMessageContaining("truncated or recreated");
        totals.start("spent", sink(), OPTIONS.availableNow().acceptingDataLoss())
                .await();

        assertThat(spent()).isEqualTo("ada 43 7");
    }

    @Test
    void anOldBatchPutsNothingOverANewerOne() throws Exception {
        sink().write(new BatchId("s", 5), List.of(new Spent("ada", Instant.EPOCH, 1, Optional.empty())));
        POSTGRESQL.execute("UPDATE spent SET own = 8");
        sink().write(new BatchId("s", 7), List.of(new Spent("ada", Instant.EPOCH, 2, Optional.of("new"))));
        sink().write(new BatchId("s", 5), List.of(new Spent("ada", Instant.EPOCH, 1, Optional.empty())));

        assertThat(spent()).isEqualTo("ada 2 new 8");
    }

    @Test
    void whatDoesNotFitIsNamedAtOnce() throws Exception {
        POSTGRESQL.execute(insert(1, 1));
        assertFails(totals(database.rows("SELECT * FROM clicks", "\"user\"")), sink(), "has the type text");
        assertFails(totals(database.rows("SELECT * FROM klicks", "id")), sink(), "\"klicks\" does not exist");
        assertFails(totals(byId()), database.upsert("clicks", "user"), "Spent.windowStart needs one column in clicks");
        assertFails(totals(byId()), database.upsert("spent", "name"), "the key is [name]");
        POSTGRESQL.execute("INSERT INTO clicks (cents) VALUES (1)");
        assertFails(totals(database.rows("SELECT * FROM clicks", "time")), sink(), "a row has no time");
        assertThatThrownBy(() -> database.upsert("spent; DROP TABLE clicks", "user"))
                .hasMessageContaining("give its name");
    }

    private static void assertFails(RecordStream<Spent> totals, Sink<Record> sink, String words) {
        StreamHandle stream = totals.start("wrong", sink, OPTIONS.untilEnd());
        assertThatThrownBy(stream::await).hasMessageContaining(words);
        stream.delete();
    }
}
