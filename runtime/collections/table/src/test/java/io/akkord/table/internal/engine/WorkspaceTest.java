package io.akkord.table.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.memory.MemoryBudget;
import io.akkord.api.internal.memory.OutOfMemory;
import io.akkord.api.internal.memory.RunningTask;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.storage.internal.testkit.InScope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.duckdb.DuckDBColumnType;
import org.duckdb.DuckDBFunctions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class WorkspaceTest {
    private static final String ENDLESS =
            "COPY (FROM range(1000000000000000) WHERE range < 100000 OR hash(range) = 1) TO ";

    @TempDir
    Path directory;

    private Path allowed;
    private Provisions worker;
    private WorkerEnvironment environment;
    private ScopedValue.Carrier bound;

    @RegisterExtension
    final InScope scope = new InScope(() -> bound);

    @BeforeEach
    void startWorker() throws IOException {
        allowed = Files.createDirectory(directory.resolve("it's"));
        worker = new Provisions(
                directory, new Provisions.Limits(32 << 20, 1, List.of(allowed.toString(), "s3://bucket")), bytes -> {});
        environment = new WorkerEnvironment(worker);
        bound = environment.bind();
    }

    @AfterEach
    void endWorker() {
        worker.close();
    }

    @Test
    void sqlReachesOnlyWhatIsAllowedAndCannotChangeThat() throws Exception {
        Path other = Files.writeString(directory.resolve("it's not.csv"), "a\n1\n");
        try (Workspace workspace = Workspace.open()) {
            assertThat(workspace.text("FROM " + Sql.text(Files.copy(other, allowed.resolve("a.csv")))))
                    .isEqualTo("1");
            for (Path path : List.of(
                    other,
                    allowed.resolve("../it's not.csv"),
                    Files.createSymbolicLink(allowed.resolve("link.csv"), other))) {
                assertThatThrownBy(() -> workspace.text("FROM " + Sql.text(path)))
                        .hasMessageContaining("akkord.files.allow");
            }
            assertThatThrownBy(() -> workspace.execute("SET memory_limit = '1GB'"))
                    .hasMessageContaining("locked");
            assertThatThrownBy(() -> workspace.execute("LOAD " + Sql.text(allowed.resolve("a.csv"))))
                    .hasMessageContaining("disabled");
        }
        try (Workspace workspace = Workspace.forPlanning()) {
            assertThatThrownBy(() -> workspace.text("FROM " + Sql.text(allowed.resolve("a.csv"))))
                    .hasMessageContaining("disabled");
        }
    }

    @Test
    void whatDoesNotFitIsSpilledAndToldOrFailsAndNamesTheSetting() throws Exception {
        try (Workspace workspace = Workspace.open()) {
            assertThatThrownBy(() -> workspace.text("SELECT string_agg(range::VARCHAR) FROM range(20000000)"))
                    .hasMessageContainingAll("32 MiB", "akkord.worker.working-memory")
                    .matches(OutOfMemory::isCauseOf);
            workspace.execute("CREATE TEMP TABLE large AS SELECT hash(range) FROM range(6000000)");
        }
        assertThat(environment.spilledBytes()).isPositive();
    }

    @Test
    void anInterruptStopsAStatementThatRuns() throws Exception {
        assertStoppedBy(Thread::interrupt);
    }

    @Test
    void theEndOfTheWorkerStopsAStatementThatRuns() throws Exception {
        assertStoppedBy(thread -> worker.close());
        assertThatThrownBy(Workspace::open).hasMessageContaining("has stopped");
    }

    @Test
    void aDeadlockedStatementFailsAndSaysSo() throws Exception {
        try (Workspace workspace = new Workspace(Engine.allowingFiles(environment), true, Duration.ofMillis(500))) {
            assertThatThrownBy(
                            () -> workspace.text(
                                    "FROM (FROM range(99) WHERE hash(range) = 1) a ASOF FULL JOIN range(99) b ON a.range >= b.range"))
                    .hasMessageContaining("deadlock");
        }
    }

    @Test
    void anInterruptFreesTheTaskEvenIfTheStatementIgnoresIt() throws Exception {
        Thread task = Thread.currentThread();
        Semaphore released = new Semaphore(0);
        try (Workspace workspace = Workspace.open()) {
            define(workspace, () -> {
                task.interrupt();
                released.acquireUninterruptibly();
            });
            assertThatThrownBy(() -> workspace.text("SELECT probe(range) FROM range(2)"))
                    .hasMessage(EngineErrors.INTERRUPTED);
        } finally {
            released.release();
        }
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void aJavaFunctionRunsInTheThreadOfItsTaskWhichWatchesNothingMeanwhile() throws Exception {
        List<Thread> callers = new ArrayList<>();
        try (Workspace workspace = Workspace.open()) {
            define(workspace, () -> Workspace.inTaskThread(() -> callers.add(Thread.currentThread())));
            workspace.text("SELECT probe(range) FROM range(2)");
        }
        assertThat(callers).containsOnly(Thread.currentThread());
    }

    private static void define(Workspace workspace, Runnable body) throws Exception {
        DuckDBFunctions.scalarFunction()
                .withName("probe")
                .withParameter(DuckDBColumnType.BIGINT)
                .withReturnType(DuckDBColumnType.BIGINT)
                .withVectorizedFunction((in, out) -> body.run())
                .register(workspace.connection());
    }

    @Test
    void aCachedAnswerServesOnlyWorkspacesInTheSameState() throws Exception {
        List<String> answers = new ArrayList<>();
        for (int value : List.of(1, 2, 1)) {
            try (Workspace workspace = Workspace.open()) {
                workspace.execute("SET VARIABLE a = ?", value);
                answers.addAll(workspace.cached("question", () -> List.of("answer " + answers.size())));
            }
        }
        assertThat(answers).containsExactly("answer 0", "answer 1", "answer 0");
    }

    private void assertStoppedBy(Consumer<Thread> stop) throws Exception {
        FutureTask<Long> task = new FutureTask<>(() -> {
            return environment.bind().call(() -> {
                try (Workspace workspace = Workspace.open()) {
                    return workspace.execute(ENDLESS + Sql.text(allowed.resolve("begun.csv")));
                }
            });
        });
        Thread slot = new Thread(task);
        try (WatchService files = allowed.getFileSystem().newWatchService()) {
            allowed.register(files, StandardWatchEventKinds.ENTRY_CREATE);
            slot.start();
            assertThat(files.poll(1, TimeUnit.MINUTES)).isNotNull();
        }
        stop.accept(slot);
        assertThatThrownBy(() -> task.get(1, TimeUnit.MINUTES)).hasRootCauseMessage(EngineErrors.INTERRUPTED);
    }

    @Test
    void anEngineIsKeptUntilItRefusesEveryStatement() throws Exception {
        Engines engines = Engines.of(environment);
        Engine first = engines.get(Engine.PLANNING);
        assertThat(engines.get(Engine.PLANNING)).isSameAs(first);

        first.close();
        try (Workspace workspace = Workspace.forPlanning()) {
            assertThat(workspace.text("SELECT 2")).isEqualTo("2");
        }
    }

    @Test
    void filesAndFoldersGoWithTheirWorkspace() throws Exception {
        Path folder;
        try (Workspace workspace = Workspace.open()) {
            folder = workspace.newFile("");
            workspace.execute("COPY (SELECT 1 AS a, 2 AS b) TO " + Sql.text(folder) + " (PARTITION_BY a)");
            assertThat(folder).isNotEmptyDirectory();
        }
        assertThat(folder).doesNotExist();
    }

    @Test
    void aLargeQueryMakesRoomForAReservationAndItsMemoryReturnsToTheBudget() throws Exception {
        MemoryBudget budget = MemoryBudget.of(environment);
        RunningTask pure = new RunningTask() {
            @Override
            public long bytesOfGraph() {
                return 0;
            }

            @Override
            public int slots() {
                return 1;
            }

            @Override
            public boolean mayBeDisplaced() {
                return true;
            }
        };
        try (MemoryBudget.Claim training = budget.reserve(24 << 20)) {
            try (Workspace workspace = Workspace.open()) {
                workspace.execute("CREATE TEMP TABLE large AS SELECT hash(range) FROM range(6000000)");
                pure.bind(WorkerEnvironment.current().bind()).call(() -> {
                    assertThatThrownBy(() -> workspace.text("SELECT max(hash(range)) FROM range(10000000000)"))
                            .matches(OutOfMemory::isDisplacement);
                    return null;
                });
                assertThat(budget.free()).isZero();
            }
            assertThat(budget.free()).isGreaterThan(7 << 20);
        }
    }
}
