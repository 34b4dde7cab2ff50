package io.akkord.samples.tables;

import static io.akkord.samples.clicks.TestDatabase.MARIADB;
import static io.akkord.samples.clicks.TestDatabase.POSTGRESQL;
import static io.akkord.samples.clicks.TestDatabase.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.akkord.Akkord;
import io.akkord.TestSession;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.postgres.SharedServer;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.samples.clicks.TestDatabase;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.jdbc.Jdbc;
import io.akkord.table.TableWriter;
import io.akkord.table.Tables;
import io.akkord.table.schema.TableException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the other clients, users and replicas of a database see of Akkord, and what it makes of their locks and limits. */
@Timeout(120)
public class SharedDatabaseTest {
    public record Item(long id) {}

    private static final String SESSION = """
            SELECT concat_ws(' ', (SELECT string_agg(name || '=' || setting, ' ' ORDER BY name) FROM pg_settings),
              (SELECT count(*) FROM pg_prepared_statements), (SELECT count(*) FROM pg_cursors WHERE name <> ''),
              (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()), pg_my_temp_schema())""";

    private static final String STAGING =
            "SELECT relname FROM pg_class WHERE relname LIKE 'akkord_stage%' AND relkind = 'r'";

    private static Session akkord;

    @BeforeAll
    static void start() throws Exception {
        POSTGRESQL.url();
        akkord = Akkord.inline();
    }

    @AfterAll
    static void stop() {
        akkord.close();
    }

    @Test
    void tablesAndStreamsLeaveTheSessionsOfAPoolerAsTheyWere() throws Exception {
        String url = TestDatabase.pooled(TestDatabase.createInPostgres(
                "bank", "ALTER DATABASE bank SET default_transaction_isolation = 'serializable'"));
        List<String> before = sessions(url);
        assertThat(before).allMatch(session -> session.contains(" transaction_isolation=serializable"));

        items(akkord, 5000).merge("id").jdbc(url, "items", POSTGRESQL.login());
        items(akkord, 1).merge("id").jdbc(url, "copies", POSTGRESQL.login());
        items(akkord, 5000).overwrite().jdbc(url, "items", POSTGRESQL.login());
        try (TestSession streams = TestSession.start()) {
            copy(streams, Jdbc.at(url, POSTGRESQL.login()), "items", "copies").await();
        }

        assertThat(Tables.in(akkord)
                        .jdbc(url, "TABLE copies", POSTGRESQL.login())
                        .rows())
                .hasSize(5000);
        assertThat(sessions(url)).isEqualTo(before);
    }

    /** Describes all sessions of the pool, by holding a transaction in each. */
    private static List<String> sessions(String url) throws SQLException {
        List<Connection> clients = new ArrayList<>();
        List<String> sessions = new ArrayList<>();
        while (clients.size() < TestDatabase.POOLED_SESSIONS) {
            clients.add(TestDatabase.connect(url + "?prepareThreshold=0"));
            clients.getLast().setAutoCommit(false);
            sessions.addAll(execute(clients.getLast(), SESSION));
        }
        for (Connection client : clients) {
            client.rollback();
            client.close();
        }
        return sessions;
    }

    @Test
    void aConnectionReturnsToThePoolOfMariaDbsDriverAsItWas() throws Exception {
        String url = MARIADB.url() + "&pool=true&maxPoolSize=1&registerJmxPool=false";
        String variables = "SELECT concat_ws(' ', connection_id(), @@sql_mode, @@time_zone, @@lock_wait_timeout,"
                + " @@max_statement_time, @@innodb_snapshot_isolation)";
        MARIADB.execute("CREATE TABLE stamps (t timestamp NULL)");
        List<String> before = ask(TestDatabase.connect(url), variables);

        Tables.in(akkord).sql("select to_timestamp(1e9) t").write().append().jdbc(url, "stamps", MARIADB.login());

        assertThat(ask(TestDatabase.connect(url), variables)).isEqualTo(before);
    }

    @Test
    void aLogicalReplicaKeepsGoing(@TempDir Path directory) throws Exception {
        String items = "CREATE TABLE items (id bigint PRIMARY KEY); GRANT ALL ON items TO " + TestDatabase.USER;
        String origin =
                TestDatabase.createInPostgres("origin", items + "; CREATE PUBLICATION everything FOR ALL TABLES");
        String replica = TestDatabase.createInPostgres("replica", items);
        PostgresAccess admin = SharedServer.get().access();
        PostgresAccess journal =
                new PostgresAccess(TestDatabase.pooled(origin), admin.user(), admin.password(), "akkord");
        String url = TestDatabase.pooled(origin);
        administer(origin, "SELECT pg_create_logical_replication_slot('copy', 'pgoutput')");
        administer(
                replica,
                "CREATE SUBSCRIPTION copy CONNECTION '%s?user=%s&password=%s' PUBLICATION everything WITH (create_slot = false, copy_data = false)"
                        .formatted(origin.substring("jdbc:".length()), admin.user(), admin.password()));
        try {
            assertThatThrownBy(() -> items(akkord, 1).append().jdbc(url, "items", POSTGRESQL.login()))
                    .hasMessageContaining("[public.akkord_batches], and a logical replica that lacks them would stop")
                    .satisfies(refusal -> {
                        String statement = refusal.getMessage().replaceFirst(".* with: ", "");
                        administer(replica, statement);
                        ask(TestDatabase.connect(origin), statement);
                    });
            assertThatThrownBy(() -> items(akkord, 1).append().jdbc(url, "fresh", POSTGRESQL.login()))
                    .hasMessageContainingAll("a logical replica", "CREATE TABLE fresh (");
            assertThatThrownBy(new PostgresSchema(journal)::createIfMissing).hasMessageContaining("--show-sql");
            for (String database : List.of(replica, origin)) {
                try (Connection connection = POSTGRESQL.asAdmin(database)) {
                    connection.createStatement().execute(new PostgresSchema(journal).sql());
                }
            }

            items(akkord, 1).append().jdbc(url, "items", POSTGRESQL.login());
            items(akkord, 2).overwrite().jdbc(url, "items", POSTGRESQL.login());
            items(akkord, 3).merge("id").jdbc(url, "items", POSTGRESQL.login());
            String settings = SharedServer.settings(journal) + "akkord.directory = \"" + directory + "\"";
            try (AkkordNode node =
                    AkkordNode.start(ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()), "local")) {
                assertThat(node.akkord()
                                .compute(
                                        "published",
                                        Task.call(Math::negateExact, 1L).effect()))
                        .isEqualTo(-1);
            }
            administer(origin, "INSERT INTO items VALUES (9)");

            await(() -> administer(replica, "SELECT id FROM items ORDER BY id").equals(List.of("0", "1", "2", "9")));
        } finally {
            administer(replica, "DROP SUBSCRIPTION copy");
        }
    }

    @Test
    void stagedRowsArePrivateAndAreStagedAgainIfACrashLosesThem() throws Exception {
        String url = TestDatabase.createInPostgres("firm", """
                CREATE ROLE analyst; ALTER DEFAULT PRIVILEGES FOR ROLE streamer GRANT SELECT ON TABLES TO analyst, PUBLIC;
                CREATE TABLE salaries (id bigint); GRANT SELECT, INSERT ON salaries TO streamer;
                ALTER DATABASE firm SET synchronous_commit = on""");
        items(akkord, 0).append().jdbc(url, "salaries", POSTGRESQL.login());
        FutureTask<Long> write =
                new FutureTask<>(() -> items(akkord, 3).append().jdbc(url, "salaries", POSTGRESQL.login()));
        try (Connection busy = POSTGRESQL.asAdmin(url)) {
            busy.setAutoCommit(false);
            execute(busy, "LOCK salaries IN SHARE MODE");
            new Thread(write).start();
            await(() ->
                    !administer(url, "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());
            String count = "SELECT count(*) FROM " + administer(url, STAGING).getFirst();

            assertThat(administer(url, count)).containsExactly("3");
            assertThatThrownBy(() -> administer(url, "SET ROLE analyst;" + count))
                    .hasMessageContaining("permission denied");
            assertThat(administer(url, "SET ROLE pg_read_all_data;" + count)).containsExactly("0");
            SharedServer.get().kill();
            SharedServer.get().startAgain();
        }

        assertThat(write.get()).isEqualTo(3);
        assertThat(administer(url, "SELECT id FROM salaries ORDER BY id")).containsExactly("0", "1", "2");
        assertThat(administer(url, STAGING)).isEmpty();
    }

    @Test
    void rowsForAnotherDatabaseOfMariaDbAreStagedUnderItsPrivileges() throws Exception {
        MARIADB.administer("CREATE DATABASE hr; GRANT ALL ON hr.* TO streamer@'127.0.0.1'");
        items(akkord, 1).jdbc(MARIADB.url(), "hr.salaries", MARIADB.login());
        String places = "SELECT table_schema FROM information_schema.tables WHERE table_name LIKE 'akkord_stage%'";
        FutureTask<Long> write = new FutureTask<>(
                () -> items(akkord, 3).overwrite().jdbc(MARIADB.url(), "hr.salaries", MARIADB.login()));
        try (Connection busy = MARIADB.begin("SELECT * FROM hr.salaries FOR UPDATE")) {
            new Thread(write).start();
            await(() -> write.isDone() || !MARIADB.query(places).isEmpty());
            assertThat(MARIADB.query(places)).containsExactly("hr");
            busy.commit();
        }

        assertThat(write.get()).isEqualTo(3);
        assertThat(DatabaseWritesTest.workingTables(MARIADB)).isEmpty();
    }

    @Test
    void aUserOfMariaDbWhoMayOnlyChangeTheTargetStagesRowsInItsSession() throws Exception {
        MARIADB.administer("""
                CREATE DATABASE board; CREATE DATABASE scratch;
                CREATE TABLE board.pay (id bigint PRIMARY KEY, at timestamp NULL, zone text DEFAULT @@time_zone);
                GRANT SELECT, INSERT, UPDATE, DELETE ON board.pay TO streamer@'127.0.0.1';
                GRANT CREATE, DROP, SELECT, INSERT, UPDATE, DELETE ON scratch.* TO streamer@'127.0.0.1'""");
        String url = MARIADB.url().replace("/streams", "/scratch")
                + "&sessionVariables=time_zone='+03:00'&forceConnectionTimeZoneToSession=false";
        TableWriter pay = Tables.in(akkord)
                .sql("select id, to_timestamp(id + 1) as at from range(3000) t(id)")
                .write();
        assertThatThrownBy(() -> pay.append().jdbc(url, "board.pay", MARIADB.login()))
                .hasMessageContainingAll("cannot be staged privately", "CREATE TEMPORARY TABLES");

        MARIADB.administer("GRANT CREATE TEMPORARY TABLES ON scratch.* TO streamer@'127.0.0.1'");
        assertThatThrownBy(() -> pay.jdbc(url, "board.bonus", MARIADB.login())).isInstanceOf(TableException.class);
        assertThat(items(akkord, 2).append().jdbc(url, "board.pay", MARIADB.login()))
                .isEqualTo(2);
        FutureTask<Long> write = new FutureTask<>(() -> pay.merge("id").jdbc(url, "board.pay", MARIADB.login()));
        try (Connection busy = MARIADB.begin("SELECT * FROM board.pay FOR UPDATE")) {
            new Thread(write).start();
            await(() -> write.isDone()
                    || !MARIADB.administer(
                                    "SELECT 1 FROM information_schema.processlist WHERE info LIKE 'UPDATE board.pay%'")
                            .isEmpty());
            assertThat(MARIADB.administer("SHOW TABLES IN scratch")).containsExactly("akkord_batches");
            busy.commit();
        }

        assertThat(write.get()).isEqualTo(3000);
        assertThat(
                        MARIADB.query(
                                "SELECT concat(count(*), ' ', sum(unix_timestamp(at) = id + 1), ' ', group_concat(DISTINCT zone)) FROM board.pay"))
                .containsExactly("3000 3000 +03:00");
    }

    @ParameterizedTest
    @EnumSource
    void aStatementThatAlwaysExceedsItsLimitStopsAWriteAndAStreamUntilTheyAreResumed(TestDatabase in) throws Exception {
        in.execute(
                "CREATE TABLE slow (id bigint PRIMARY KEY); CREATE TABLE fast (id bigint); INSERT INTO fast VALUES (7)");
        in.administer(
                in == MARIADB
                        ? "CREATE TRIGGER slow BEFORE INSERT ON slow FOR EACH ROW SET @n = (SELECT sum(seq % 7) FROM seq_1_to_9999999999)"
                        : "CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(600); END';"
                                + " CREATE TRIGGER slow BEFORE INSERT ON slow EXECUTE FUNCTION slow()");
        String url = withLimit(in);
        try (TestSession session = TestSession.start()) {
            TableWriter job =
                    Tables.in(session).sql("select 1 id").named("slow").write().append();
            assertThatThrownBy(() -> job.jdbc(url, "slow", in.login()))
                    .isInstanceOf(TableException.class)
                    .hasMessageContaining("3 times in a row");
            StreamHandle stream = copy(session, Jdbc.at(url, in.login()), "fast", "slow");
            assertThatThrownBy(stream::await).hasMessageContaining("3 times in a row");

            in.administer("DROP TRIGGER slow" + (in == MARIADB ? "" : " ON slow"));
            job.jdbc(url, "slow", in.login());
            stream.resume();
            stream.await();
        }
        assertThat(in.query("SELECT id FROM slow ORDER BY id")).containsExactly("1", "7");
    }

    @Test
    void aLockThatOutlastsTheLimitOfStatementsIsWaitedFor() throws Exception {
        POSTGRESQL.execute("CREATE TABLE locked (id bigint)");
        String url = withLimit(POSTGRESQL);
        FutureTask<Long> write = new FutureTask<>(() -> {
            try (TestSession session = TestSession.start()) {
                return items(session, 1).append().jdbc(url, "locked", POSTGRESQL.login());
            }
        });
        try (Connection other = POSTGRESQL.begin("LOCK locked IN SHARE MODE")) {
            new Thread(write).start();
            List<String> waiters = new ArrayList<>();
            await(() -> {
                waiters.addAll(POSTGRESQL.query("SELECT pid FROM pg_locks WHERE NOT granted"));
                return write.isDone() || waiters.stream().distinct().count() > 3;
            });
            other.commit();
        }
        assertThat(write.get()).isOne();
    }

    @Test
    void aLoginThatAPoolerRefusesStopsAWrite() throws Exception {
        TableWriter one = items(akkord, 1);

        assertThatThrownBy(() -> one.jdbc(POSTGRESQL.url() + "_typo", "t", POSTGRESQL.login()))
                .hasMessageContainingAll("streams_typo", "check the name of the database");
        assertThatThrownBy(
                        () -> one.jdbc(POSTGRESQL.url(), "t", POSTGRESQL.login().withUser("nobody")))
                .hasMessageContaining("check the user");
    }

    private static String withLimit(TestDatabase in) throws Exception {
        return in.directUrl()
                + (in == MARIADB ? "&sessionVariables=max_statement_time=0.5" : "?options=-cstatement_timeout%3D500");
    }

    private static TableWriter items(Session session, int count) {
        return Tables.in(session).sql("from range(" + count + ") t(id)").write();
    }

    private static StreamHandle copy(Session session, Jdbc database, String from, String to) {
        return Streams.in(session)
                .json(database.rows("SELECT id FROM " + from, "id"), Item.class)
                .start("copy", database.upsert(to, "id"), StreamOptions.DEFAULT.untilEnd());
    }

    private static List<String> administer(String url, String statements) throws SQLException {
        return ask(POSTGRESQL.asAdmin(url), statements);
    }

    private static List<String> ask(Connection connection, String statements) throws SQLException {
        try (connection) {
            return execute(connection, statements);
        }
    }

    /** The test's timeout interrupts this. */
    private static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            assertThat(Thread.interrupted()).as("the condition never came true").isFalse();
            LockSupport.parkNanos(20_000_000);
        }
    }
}
