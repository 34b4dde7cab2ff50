package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.JournalUnavailableException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The database cancels statements, because they take longer than its {@code statement_timeout}. */
@Timeout(120)
class PostgresTimeoutTest {

    @TempDir
    Path directory;

    private final PostgresAccess journal = SharedServer.journal();

    @BeforeEach
    void runTwoGraphs() {
        try (AkkordNode node = SharedServer.node(journal, directory)) {
            node.akkord().compute("one", Task.call(Math::abs, -1));
            node.akkord().compute("two", Task.call(Math::abs, -2));
        }
    }

    @Test
    void aRequestIsRepeatedUntilTheTableIsNoLongerLocked() throws Exception {
        String url = journal.url() + "?options=-c%20statement_timeout=500";
        try (AkkordNode node = SharedServer.node(
                        new PostgresAccess(url, journal.user(), journal.password(), journal.schema()), directory);
                Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            node.akkord().compute("three", Task.call(Math::abs, -3));
            statement.execute("BEGIN; LOCK TABLE " + journal.schema() + ".event_journal");
            CompletionStage<GraphStatus> answer =
                    node.akkord().attach(new GraphId("one")).cancel("it has ended already");
            awaitBlockedStatements(statement, 3, answer.toCompletableFuture());
            statement.execute("COMMIT");

            assertThat(answer.toCompletableFuture().get().state()).isEqualTo(GraphStatus.State.COMPLETED);
        }
    }

    private void awaitBlockedStatements(Statement statement, int count, Future<?> unlessDone) throws SQLException {
        Set<String> blocked = new HashSet<>();
        while (blocked.size() < count && !unlessDone.isDone()) {
            try (ResultSet rows =
                    statement.executeQuery("SELECT virtualtransaction FROM pg_locks WHERE NOT granted AND relation = '"
                            + journal.schema() + ".event_journal'::regclass")) {
                while (rows.next()) {
                    blocked.add(rows.getString(1));
                }
            }
        }
    }

    @Test
    void aToolReportsATimeoutAsSuchAndAdvisesNoRepair() throws SQLException {
        failReads("query_canceled");
        try (GraphJournal histories = GraphJournal.open(journal)) {
            assertThatThrownBy(() -> histories.history("graph|one"))
                    .isInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("statement_timeout")
                    .hasMessageNotContaining("repair");
        }
    }

    @Test
    void aCorruptPageIsDamageOfItsOwnGraphOnly() throws SQLException {
        failReads("data_corrupted");
        try (GraphJournal histories = GraphJournal.open(journal)) {
            assertThat(histories.history("graph|one").damage()).isPresent();
            assertThat(histories.history("graph|two").damage()).isEmpty();
        }
    }

    /** Replaces the table of events with a view that fails for the first graph. */
    private void failReads(String condition) throws SQLException {
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    SET search_path = %1$s;
                    ALTER TABLE event_journal RENAME TO events;
                    CREATE FUNCTION failing(id text, payload bytea) RETURNS bytea STABLE LANGUAGE plpgsql AS $$
                    BEGIN
                      IF id = 'graph|one' THEN RAISE %2$s; END IF;
                      RETURN payload;
                    END $$;
                    CREATE VIEW event_journal AS SELECT ordering, deleted, persistence_id, sequence_number, writer,
                      write_timestamp, event_ser_id, event_ser_manifest, adapter_manifest,
                      failing(persistence_id, event_payload) AS event_payload FROM events;
                    CREATE FUNCTION ignored() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
                    CREATE TRIGGER writable INSTEAD OF INSERT OR UPDATE ON event_journal
                      FOR EACH ROW EXECUTE FUNCTION ignored();
                    """.formatted(journal.schema(), condition));
        }
    }
}
