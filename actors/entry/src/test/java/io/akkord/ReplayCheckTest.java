package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.cluster.cli.CommandRun;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.operation.ProgramClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One node serves the commands that need a cluster, and leaves the journal for those that do not. */
@Timeout(120)
class ReplayCheckTest {

    private static final List<String> LEDGER = new CopyOnWriteArrayList<>();
    private static volatile boolean isEdited;

    @TempDir
    static Path directory;

    private static Path data;
    private static CommandRun started;
    private static CommandRun misspelt;
    private static CommandRun sent;
    private static CommandRun whileRunning;

    static final class Shop {
        @Step("check-invoice")
        String invoice(String item) {
            LEDGER.add(item);
            return item.repeat(1_000);
        }

        @Workflow("check-bean")
        void order(String item) {
            Session.current().compute(Task.call(this::invoice, item));
            Session.current().compute(Task.awaiting("approved", Boolean.class));
        }
    }

    @Step("check-note")
    static void note(String text) {
        LEDGER.add(text);
    }

    @Workflow("check-order")
    static void order(int count) {
        if (isEdited) {
            Session.current().compute(Task.run(ReplayCheckTest::note, "inserted"));
        }
        Session.current().compute(Task.run(ReplayCheckTest::note, "charge " + count));
        Session.current().compute(Task.awaiting("approved", Boolean.class));
    }

    @BeforeAll
    static void leaveOpenWorkflows() throws IOException {
        data = directory.resolve("data");
        NamedInstances instances = new NamedInstances().with("shop", new Shop());
        Config settings = ConfigFactory.parseMap(Map.of("akkord.directory", data.toString()))
                .withFallback(ConfigFactory.load());
        try (AkkordNode node = ProgramClasses.startWith(instances, () -> AkkordNode.start(settings))) {
            started = on(node, "start", "check-order", "2", "--name", "order-1", "--json");
            on(node, "start", "check-bean", "tea", "--name", "bean-1");
            misspelt = on(node, "start", "check-odrer", "2", "--wait");
            sent = on(node, "start", "sent-sum", "[1,2]", "--wait", "--json", "--classpath", compileUnknownWorkflow());
            Statuses.awaitMessage(node.akkord().attach("order-1"), "approved");
            Statuses.awaitMessage(node.akkord().attach("bean-1"), "approved");
            whileRunning = on(node, "replay-check", "--prefix", "order-", "--classpath", directory.toString());
        }
    }

    private static CommandRun on(AkkordNode node, String... words) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            return CommandRun.of(
                    ClusterClient::connect,
                    Stream.concat(
                                    Stream.of(words),
                                    Stream.of("--cluster", node.address().toString()))
                            .toArray(String[]::new));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static String compileUnknownWorkflow() throws IOException {
        Path source = Files.writeString(
                Files.createDirectory(directory.resolve("sent")).resolve("Sums.java"), """
                class Sums {
                  record Sum(int total) {}
                  @io.akkord.api.Workflow("sent-sum") static Sum sum(int[] all) { return new Sum(all[0] + all[1]); }
                }""");
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                System.getProperty("java.class.path"),
                                source.toString()))
                .isZero();
        return source.getParent().toString();
    }

    @AfterEach
    void noStepHasRun() {
        isEdited = false;
        assertThat(LEDGER).containsExactlyInAnyOrder("charge 2", "tea");
    }

    private static CommandRun check(String... words) {
        return CommandRun.of(
                Stream.concat(Stream.of("replay-check", "--classpath", directory.toString()), Stream.of(words))
                        .toArray(String[]::new));
    }

    private static LocalOptions journal() {
        return LocalOptions.DEFAULT.withDirectory(data);
    }

    private static WorkflowReplayer withShop() {
        return WorkflowReplayer.create().withInstance("renamed", new Shop());
    }

    @Test
    void aCommandStartsAWorkflowByItsName() {
        assertThat(started.out()).contains("order-1");
        assertThat(started.code()).isZero();
        assertThat(misspelt.err()).contains("declares the workflow \"check-odrer\"");
        assertThat(misspelt.code()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aStartSendsTheCodeAndPrintsTheResult() {
        assertThat(sent.out()).as(sent.err()).contains("\"value\":{\"total\":3}");
        assertThat(CommandRun.of(
                                "start",
                                "nowhere",
                                "--classpath",
                                directory.resolve("sent").toString())
                        .err())
                .contains("declares the workflow \"nowhere\"");
    }

    @Test
    void theJournalOfARunningCoordinatorIsReadThroughIt() {
        assertThat(whileRunning.err()).contains("Checked 1 open graph: 1 would go on");
        assertThat(whileRunning.code()).isZero();
    }

    @Test
    void theCommandListsWhatWouldStopAndFails() {
        isEdited = true;

        CommandRun run = check("--directory", data.toString(), "--json");

        assertThat(run.lines()).hasSize(3);
        assertThat(run.lines().get(0)).contains("bean-1", "\"reason\":\"missing-code\"", "needs one bean or instance");
        assertThat(run.lines().get(1)).contains("order-1", "\"reason\":\"diverges\"", "check-note");
        assertThat(run.lines().get(2)).isEqualTo("{\"checked\":2,\"goOn\":0,\"stop\":2,\"cannotTell\":0}");
        assertThat(run.code()).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aTestChecksAJournalWithTheInstancesOfItsApplication() {
        assertThat(withShop().replayJournal(journal())).isEqualTo(new WorkflowReplayer.Report(2, List.of()));
        isEdited = true;

        assertThatThrownBy(withShop().replayJournal(journal())::requirePassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("order-1: diverges");
    }

    @Test
    void aResultThatCannotBeReadNeverPasses() {
        LocalOptions elsewhere = journal()
                .withSetting(
                        "akkord.storage.checkpoints", directory.resolve("none").toString());

        assertThat(withShop().replayJournal(elsewhere).problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.reason()).isEqualTo("cannot-tell"));
    }

    @Test
    void exportsAreCheckedWithTheirStoredResults() {
        List<Path> files = List.of(directory.resolve("order-1"), directory.resolve("bean-1"));
        files.forEach(file -> CommandRun.of(
                "journal", "export", file.getFileName().toString(), file.toString(), "--directory", data.toString()));

        assertThat(withShop().replayExports(files)).isEqualTo(new WorkflowReplayer.Report(2, List.of()));
        assertThat(check(files.get(0).toString()).code()).isZero();
        isEdited = true;
        assertThat(check(files.get(0).toString()).out())
                .startsWith("order-1, task ")
                .contains(": diverges: ");
    }
}
