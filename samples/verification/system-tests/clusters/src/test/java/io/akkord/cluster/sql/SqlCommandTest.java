package io.akkord.cluster.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.SettingsException;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.cluster.cli.Main;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.JvmFlags;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.cluster.terminal.TestTerminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The command as a process of its own, wherever that matters. */
@Timeout(300)
class SqlCommandTest {

    private static final String BY_CITY = "select city, sum(price) from 'sales/*.csv' group by city order by city";

    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path work;

    @TempDir
    private Path temporary;

    @TempDir
    private Path logs;

    @BeforeEach
    void writeSales() throws IOException {
        Path sales = Files.createDirectory(work.resolve("sales"));
        Files.writeString(sales.resolve("a.csv"), "city,price\nK\u00f6ln,3\nParis,20\n");
        Files.writeString(sales.resolve("b.csv"), "city,price\nK\u00f6ln,100\n");
    }

    @AfterEach
    void endProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    private Process start(String... arguments) throws IOException {
        List<String> command = JavaCommand.of(
                        "--enable-native-access=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + temporary,
                        Main.class.getName(),
                        "sql")
                .command();
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(work.toFile())
                .redirectError(logs.resolve("err").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private static BufferedReader output(Process process) {
        return process.inputReader(StandardCharsets.UTF_8);
    }

    /** Without what newer JVMs say of libraries. */
    private List<String> messages() throws IOException {
        return Files.readAllLines(logs.resolve("err")).stream()
                .filter(line -> !line.matches("WARNING: .*|"))
                .toList();
    }

    private void assertNothingIsLeft() {
        assertThat(work.toFile().list()).containsExactly("sales");
        assertThat(temporary).isEmptyDirectory();
    }

    private static TestTerminal inThisJvm(String... arguments) {
        TestTerminal terminal = new TestTerminal();
        terminal.run(screen -> new SqlCommand(new CommandContext(screen, ClusterClient::connect)), arguments);
        return terminal;
    }

    @Test
    void aQueryPrintsATableTellsItsGuessesAndLeavesNothing() throws Exception {
        Process process = start(BY_CITY);

        assertThat(output(process).lines())
                .containsExactly(
                        "city   sum(price)",
                        "-----  ----------",
                        "K\u00f6ln          103",
                        "Paris          20",
                        "(2 rows)");
        assertThat(process.waitFor()).isZero();
        assertThat(messages()).isNotEmpty().allMatch(line -> line.startsWith("guessed: "));
        assertNothingIsLeft();
    }

    @Test
    void aReaderThatWantsNoMoreEndsAScriptQuietly() throws Exception {
        Process process = start("--json");
        try (OutputStream script = process.getOutputStream()) {
            script.write(
                    "\ufeff-- all\nfrom range(1000000) t(n);\nselect error('never');".getBytes(StandardCharsets.UTF_8));
        }

        try (BufferedReader rows = output(process)) {
            assertThat(rows.readLine()).isEqualTo("{\"n\":0}");
        }

        assertThat(process.waitFor()).isEqualTo(ExitCode.NO_RESOURCES);
        assertThat(messages()).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void aCommandThatIsToldToEndLeavesNoHalfFile() throws Exception {
        Process process =
                start("--csv", "--out=sum.csv", "select 1 as first; select sum(hash(range)) from range(1e15::bigint)");
        assertThat(output(process).readLine()).isEqualTo("first");

        process.toHandle().destroy();

        assertThat(process.waitFor()).isNotZero();
        assertThat(messages()).isEmpty();
        assertNothingIsLeft();
    }

    @Test
    void aFileMayReplaceItsOwnSource() throws IOException {
        Path file = work.resolve("sales/a.csv");
        Path script = Files.writeString(work.resolve("cheap.sql"), "from '" + file + "' where price < {0};");

        TestTerminal terminal = inThisJvm("-f", script.toString(), "--value=10", "--out=" + file, "--overwrite");

        assertThat(Files.readString(file)).isEqualTo("city,price\nK\u00f6ln,3\n");
        assertThat(terminal.data()).isEmpty();
        assertThat(terminal.messages()).contains("wrote 1 row to " + file);
    }

    @Test
    void aScriptChangesADeltaTableWithoutANode() throws IOException {
        String script = """
                create table 'T' as from range(5) t(id);
                insert into 'T' values (5), (6);
                merge into 'T' t using (select 7 as id) s on t.id = s.id when matched then update set * when not matched then insert *;
                delete from 'T' where id in (select id from 'T' order by id limit 2);
                optimize 'T';
                vacuum 'T' retain 0 hours force;
                copy (select string_agg(id, '-' order by id) as ids from 'T') to 'T.csv'""";

        inThisJvm(script.replace("'T", "'" + work.resolve("orders")));

        assertThat(Files.readAllLines(work.resolve("orders.csv"))).containsExactly("ids", "2-3-4-5-6-7");
    }

    @Test
    void wrongUsageIsRefusedBeforeAnythingRuns() {
        Stream.of(
                        List.of("use one of them", "select 1", "--csv", "--json"),
                        List.of("use one of them", "select 1", "--file=a.sql"),
                        List.of("a.sql cannot be read", "--file=a.sql"),
                        List.of("no statement", "/* select 1 */;"),
                        List.of("use LIMIT", "select 1", "--csv", "--rows=3"),
                        List.of("must not be negative", "select 1", "--rows=-1"),
                        List.of("does not indicate a format", "select 1", "--out=a.xlsx"),
                        List.of("omit --csv", "select 1", "--out=a.parquet", "--csv"),
                        List.of("not a query", "select 1; drop view v", "--out=a.csv"),
                        List.of("{1} has no value", "select {0}; select {1}", "--value=a"),
                        List.of("without quotes", "select '{0}'", "--value=a"))
                .forEach(wrong -> assertThatThrownBy(
                                () -> inThisJvm(wrong.stream().skip(1).toArray(String[]::new)))
                        .hasCauseInstanceOf(SettingsException.class)
                        .hasMessageContaining(wrong.get(0)));
    }

    @Test
    void aClusterReadsWhatItsWorkersAllowAndNothingElse() throws Exception {
        Path other = Files.writeString(work.resolve("other.csv"), "word\nunread\n");
        List<String> arguments = List.of(
                "--role=coordinator,worker",
                "--port=0",
                "--directory=" + logs.resolve("node"),
                "--allow=io.akkord.table.**",
                "--allow-files=" + work.resolve("sales"));
        try (NodeProcess node = NodeProcess.start("node", logs.resolve("node.log"), JvmFlags.QUICK, arguments)
                .awaitReady()) {
            String cluster = "--cluster=" + node.address();
            Process process = start(cluster, "--csv", BY_CITY + "; from 'other.csv'; select 'never'");

            assertThat(output(process).lines()).containsExactly("city,sum(price)", "K\u00f6ln,103", "Paris,20");
            assertThat(process.waitFor()).isEqualTo(ExitCode.FAILED);
            assertThat(messages()).last().asString().startsWith("error: ").contains("other.csv", "akkord.files.allow");
            assertThatThrownBy(() -> inThisJvm(cluster, "from sniff_csv('" + other + "')"))
                    .hasMessageContainingAll("other.csv", "akkord.files.allow");
            assertJdbcHasTheSameRightsAndCancelsGraphs(node.address(), other);
        }
    }

    private void assertJdbcHasTheSameRightsAndCancelsGraphs(HostPort address, Path forbidden) throws Exception {
        String url = "jdbc:akkord://" + address + "?timeZone=Asia/Tokyo";
        Path wrongSecret = logs.resolve("secret");
        OwnerOnly.write(wrongSecret, "0123456789abcdef".repeat(4));
        try (ClusterClient observer = ClusterClient.connect(SettingsFiles.load(), List.of(address))) {
            try (Connection connection = DriverManager.getConnection(url)) {
                Statement statement = connection.createStatement();
                statement.execute("create macro sales() as table from '" + work.resolve("sales") + "'");
                statement.execute("create table totals as pivot sales() on city using sum(price)");
                ResultSet rows = statement.executeQuery("select Paris + hour(to_timestamp(Paris)) from totals");
                assertThat(rows.next()).isTrue();
                assertThat(rows.getInt(1)).isEqualTo(29);
                assertThat(connection.isValid(60)).isTrue();
                assertThatThrownBy(() -> statement.execute("from '" + forbidden + "'"))
                        .hasMessageContaining("akkord.files.allow");
                assertThatThrownBy(() -> DriverManager.getConnection(url + "&secretFile=" + wrongSecret))
                        .hasMessageContaining("secret");

                FutureTask<Boolean> endless =
                        new FutureTask<>(() -> statement.execute("select sum(hash(range)) from range(1e15::bigint)"));
                new Thread(endless).start();
                while (graphsOfTables(observer).noneMatch(graph -> graph.state() == GraphStatus.State.RUNNING)) {
                    assertThat(endless).isNotDone();
                }
                statement.cancel();
                assertThatThrownBy(endless::get).hasMessageContaining("cancelled");
                assertThat(statement.execute("from totals")).isTrue();
            }
            assertThat(graphsOfTables(observer)).isEmpty();
        }
    }

    private static Stream<GraphStatus> graphsOfTables(ClusterClient cluster) {
        return Results.await(cluster.graphs()).stream()
                .filter(graph -> graph.id().value().contains("table-"));
    }
}
