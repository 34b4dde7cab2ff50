package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.typesafe.config.ConfigFactory;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.process.FreePorts;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What stands in the way of a coordinator's start is said before it, with the cause and what to do. */
class PostgresPreflightTest {

    /** Three times what a server that says nothing is waited for. */
    private static final Duration PATIENCE = Duration.ofSeconds(54);

    @TempDir
    Path directory;

    @Test
    void aServerThatIsNotThereIsNamed() {
        int port = FreePorts.choose(1).getFirst();
        assertRefused(
                        at(SharedServer.journal(), "jdbc:postgresql://127.0.0.1:" + port + "/akkord"),
                        "no server answers")
                .hasMessageContaining("127.0.0.1:" + port)
                .hasMessageContaining("akkord.journal.postgresql.url");
    }

    @Test
    void aServerThatSaysNothingIsNotWaitedFor() throws IOException {
        try (ServerSocket mute = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "jdbc:postgresql://127.0.0.1:" + mute.getLocalPort() + "/akkord";
            assertRefused(at(SharedServer.journal(), url), "no server answers");
        }
    }

    @Test
    void aWrongPasswordIsSaidAndNotShown() {
        PostgresAccess right = SharedServer.journal();
        PostgresAccess wrong = new PostgresAccess(right.url(), right.user(), "canary-secret", right.schema());
        assertRefused(wrong, "rejected the login of user akkord")
                .hasMessageContaining("AKKORD_POSTGRESQL_PASSWORD")
                .hasMessageNotContaining("canary-secret");
    }

    @Test
    void aMissingPasswordIsSaid() {
        PostgresAccess right = SharedServer.journal();
        assertRefused(new PostgresAccess(right.url(), right.user(), "", right.schema()), "password");
    }

    @Test
    void aMissingDatabaseIsSaid() {
        PostgresAccess right = SharedServer.journal();
        assertRefused(at(right, right.url().replaceAll("/akkord$", "/nowhere")), "there is no such database");
    }

    @Test
    void aMissingSchemaNamesTheCommandThatMakesIt() {
        assertRefused(SharedServer.withoutTables(), "akkord journal create-schema");
    }

    @Test
    void tablesOfANewerProgramAreRefused() throws SQLException {
        PostgresAccess newer = SharedServer.journal();
        execute(newer, "UPDATE " + newer.schema() + ".journal_schema SET version = 99");
        assertRefused(newer, "its tables have version 99")
                .hasMessageContaining("use an Akkord release at least as new");
    }

    /** Rights on the tables are not enough: the numbers of events come from a sequence. */
    @Test
    void aUserWithoutRightsIsToldTheStatementsThatGrantThem() throws SQLException {
        PostgresAccess owner = SharedServer.journal();
        execute(owner, "DROP ROLE IF EXISTS \"job-runner\"; CREATE ROLE \"job-runner\" LOGIN PASSWORD 'r'");
        PostgresAccess other = new PostgresAccess(owner.url(), "job-runner", "r", owner.schema());
        assertRefused(other, "may not read and write").hasMessageContaining("for schema");
        execute(
                owner,
                "GRANT USAGE ON SCHEMA %1$s TO \"job-runner\"; GRANT ALL ON ALL TABLES IN SCHEMA %1$s TO \"job-runner\""
                        .formatted(owner.schema()));
        assertRefused(other, "may not read and write").hasMessageContaining("for sequence");

        Throwable refusal = catchThrowable(() -> new PostgresSchema(other).check("a test"));
        String message = String.valueOf(refusal.getMessage());
        execute(owner, message.substring(message.indexOf("GRANT")));
        new PostgresSchema(other).check("a test");
    }

    @Test
    void aServerThatTakesNoWritesIsRefused() throws SQLException {
        PostgresAccess journal = SharedServer.journal();
        PostgresAccess closed =
                at(journal, journal.url() + "?targetServerType=any&options=-c%20default_transaction_read_only=on");
        assertRefused(closed, "the server is read-only");
        assertRefused(
                at(journal, journal.url() + "?options=-c%20default_transaction_read_only=on"),
                "no server there accepts writes");
    }

    @Test
    void makingTheSchemaTwiceChangesNothing() {
        PostgresSchema schema = new PostgresSchema(SharedServer.journal());
        schema.create();
        assertThatCode(() -> schema.check("a test")).doesNotThrowAnyException();
    }

    @Test
    void severalMayMakeTheSchemaAtTheSameTime() {
        PostgresSchema schema = new PostgresSchema(SharedServer.withoutTables());
        CompletableFuture<?>[] makers = new CompletableFuture<?>[5];
        Arrays.setAll(makers, each -> CompletableFuture.runAsync(schema::create, work -> new Thread(work).start()));

        assertThatCode(CompletableFuture.allOf(makers)::join).doesNotThrowAnyException();
    }

    @Test
    void theCommandShowsItsStatementsAndRunsThem() throws IOException {
        PostgresAccess journal = SharedServer.withoutTables();
        String conf = Files.writeString(directory.resolve("journal.conf"), SharedServer.settings(journal))
                .toString();
        CommandRun shown = CommandRun.of("journal", "create-schema", "--show-sql", "--conf", conf);
        assertThat(shown.code()).isZero();
        assertThat(shown.out()).contains("CREATE TABLE IF NOT EXISTS " + journal.schema() + ".event_journal");
        assertRefused(journal, "create-schema");
        CommandRun made = CommandRun.of("journal", "create-schema", "--json", "--conf", conf);
        assertThat(made.code()).isZero();
        assertThat(made.out()).isEqualTo("{\"schema\":\"" + journal.schema() + "\",\"ready\":true}\n");
        new PostgresSchema(journal).check("a test");
    }

    @Test
    void theDoctorWritesToTheDatabaseAndLeavesNothingThere() throws IOException, SQLException {
        PostgresAccess journal = SharedServer.journal();
        assertThat(doctor(journal).lines()).anyMatch(line -> line.matches("ok +database .*"));
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement();
                ResultSet rows =
                        statement.executeQuery("SELECT 1 FROM %1$s.event_journal UNION SELECT 1 FROM %1$s.snapshot"
                                .formatted(journal.schema()))) {
            assertThat(rows.next()).isFalse();
        }

        execute(journal, "ALTER TABLE " + journal.schema() + ".snapshot ADD CHECK (FALSE)");
        CommandRun refused = doctor(journal);
        assertThat(refused.lines()).anyMatch(line -> line.matches("failed +database .*"));
        assertThat(refused.code()).isEqualTo(8);
    }

    private CommandRun doctor(PostgresAccess journal) throws IOException {
        Path conf = Files.writeString(directory.resolve("journal.conf"), SharedServer.settings(journal));
        return CommandRun.of("doctor", "--role=coordinator", "--port=0", "--conf=" + conf, "--directory=" + directory);
    }

    @Test
    void theCommandSaysThatADirectoryNeedsNoSchema() {
        CommandRun run = CommandRun.of("journal", "create-schema");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("--profile postgresql");
    }

    /** The check alone, and the start of a node, say the same. */
    private AbstractThrowableAssert<?, ?> assertRefused(PostgresAccess access, String why) {
        String settings = SharedServer.settings(access) + "akkord.directory = \"" + directory + "\"";
        assertThatThrownBy(() -> AkkordNode.start(
                        ConfigFactory.parseString(settings).withFallback(ConfigFactory.load()), "coordinator"))
                .isInstanceOf(JournalUnavailableException.class)
                .hasMessageContaining(why);
        return assertTimeout(
                PATIENCE,
                () -> assertThatThrownBy(() -> new PostgresSchema(access).check("a test"))
                        .isInstanceOf(JournalUnavailableException.class)
                        .hasMessageContaining(why)
                        .hasMessageContaining("the journal jdbc:postgresql:"));
    }

    private static PostgresAccess at(PostgresAccess access, String url) {
        return new PostgresAccess(url, access.user(), access.password(), access.schema());
    }

    private static void execute(PostgresAccess access, String sql) throws SQLException {
        try (Connection connection = access.connect("a test");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
