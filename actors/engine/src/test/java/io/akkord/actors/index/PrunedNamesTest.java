package io.akkord.actors.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestProbe;
import io.akkord.actors.client.ClusterSession;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Ops;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.EffectToken;
import io.akkord.api.Graph;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphDamagedException;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.core.name.NameRecord;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.manage.Backup;
import io.akkord.persistence.manage.BackupSource;
import io.akkord.persistence.manage.Housekeeping;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.JournalEntry;
import io.akkord.persistence.store.StoredName;
import io.akkord.persistence.store.Tombstone;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The name of a graph stays taken when its history is pruned. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PrunedNamesTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(20);
    private static final int LARGE = 300_000;
    private static final Queue<String> LIVES = new ConcurrentLinkedQueue<>();

    private Path directory;
    private NodeSettings settings;
    private WorkerHost host;
    private TestNode node;

    @BeforeAll
    void start(@TempDir Path temporary) {
        directory = temporary;
        settings = TestSettings.in(directory.resolve("node")).keeping(2).get();
        host = WorkerHost.start(settings, getClass().getClassLoader());
        node = TestNode.start(settings, host);
    }

    @AfterAll
    void stop() {
        node.close();
        host.close();
    }

    private ClusterSession session() {
        return node.session();
    }

    private static Task<Integer> payment(String invoice) {
        return Task.call(Ops::numbered, invoice).effect();
    }

    private void prune(String name) {
        session().admin().prune(new GraphId(name), true);
        assertThat(hasHistory(name)).isFalse();
    }

    private boolean hasHistory(String name) {
        return session().admin().journal().persistenceIds().contains(GraphHistories.idOf(name));
    }

    /** Stores a record as pruning does, for a graph without a history. */
    private static void keepName(GraphIndex index, StoredName name) {
        JournalEntry event = JournalEntry.of(1, new JournalRecord(new byte[] {1}), 0);
        List<Tombstone> graph =
                List.of(new Tombstone(ApiAccess.INSTANCE.graphIdOfKey(name.key()), event, Optional.of(name), false));
        assertThat(Results.await(index.giveUp(graph))).hasSize(1);
        Results.await(index.forget(graph));
    }

    private GraphStatus status(String name) {
        return Patience.get(session().attach(name).status());
    }

    private void awaitAssert(Runnable check) {
        TestProbe.create(node.system()).awaitAssert(PATIENCE, POLL, () -> {
            check.run();
            return true;
        });
    }

    @Test
    void aPaymentIsMadeOnceHoweverManyGraphsGoByAndAlsoAfterACrash() {
        int paid = session().compute("pay:7", payment("invoice 7"));
        for (int i = 0; i < 6; i++) {
            session().compute(Task.call(Ops::square, (long) i));
        }
        awaitAssert(() -> assertThat(hasHistory("pay:7")).isFalse());
        node.crash();
        node = TestNode.start(settings, host);

        assertThat(session().compute("pay:7", payment("invoice 7"))).isEqualTo(paid);
        assertThat(Patience.get(session().attach("pay:7").result())).containsValue(paid);
        assertThat(status("pay:7").state()).isEqualTo(GraphStatus.State.COMPLETED);
        assertThat(Ops.runs("invoice 7")).isEqualTo(1);
    }

    @Test
    void otherContentIsRefusedUntilTheGraphIsDeleted() {
        session().compute("taken", payment("first content"));
        prune("taken");

        assertThatThrownBy(() -> session().compute("taken", payment("other content")))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContainingAll("the name is already used by a different graph", "pruned");
        assertThat(Ops.runs("other content")).isZero();

        session().delete(new GraphId("taken"));
        assertThatThrownBy(() -> status("taken")).isInstanceOf(GraphNotFoundException.class);
        session().compute("taken", payment("other content"));
        assertThat(Ops.runs("other content")).isEqualTo(1);
    }

    @Test
    void aSubmissionOfManyPartsIsRecognisedAndALargeOutputIsSaidToBePruned() {
        Graph graph = new Graph(Map.of(
                "small", payment("with a large output"),
                "large", Task.call(Ops::concat, "x".repeat(LARGE), "y")));
        GraphOptions named = GraphOptions.DEFAULT.withId("large");
        Object small = Patience.get(session().submit(graph, named).result()).get("small");
        prune("large");

        GraphHandle<Map<String, Object>> again = session().submit(graph, named);
        assertThat(Patience.get(again.result("small"))).isEqualTo(small);
        assertThat(Patience.failure(again.result())).hasMessageContainingAll("COMPLETED", "pruned", "\"large\"");
        assertThat(Ops.runs("with a large output")).isEqualTo(1);
    }

    @Test
    void aFailureAndACancellationAreToldAgain() {
        Task<Integer> failing = Task.call(Ops::failUntil, "declined", 2).effect();
        Throwable first = Patience.failure(session().submit("declined", failing).result());
        Task<String> waiting = Task.awaiting("never", String.class);
        Patience.get(session().submit("withdrawn", waiting).cancel("no longer wanted"));
        awaitAssert(() -> assertThat(status("declined").state()).isEqualTo(GraphStatus.State.FAILED));
        prune("declined");
        prune("withdrawn");

        assertThat(Patience.failure(session().submit("declined", failing).result()))
                .isInstanceOf(TaskFailedException.class)
                .hasMessage(first.getMessage())
                .hasCauseInstanceOf(first.getCause().getClass());
        assertThat(Patience.failure(session().submit("withdrawn", waiting).result()))
                .isInstanceOf(GraphCancelledException.class)
                .hasMessageContaining("no longer wanted");
        assertThatThrownBy(() -> session().signal("withdrawn", "never", "late")).hasMessageContaining("CANCELLED");
    }

    @Test
    void anotherGraphCanStillReadASmallOutput() {
        session().compute("source", Task.call(Ops::square, 12L));
        prune("source");

        assertThat(session().compute(Task.of(new GraphId("source"), "result", Long.class)))
                .isEqualTo(144L);
    }

    @Test
    void graphsWithoutANameAndTheRoundsOfStreamsLeaveNoRecord() {
        GraphHandle<Long> unnamed = session().submit(Task.call(Ops::square, 3L));
        unnamed.await();
        String round = StandingGraphs.ofStream("clicks") + "0000000001";
        session().compute(round, Task.call(Ops::square, 4L));
        session().compute("open-orders2024-7", Task.call(Ops::square, 5L));
        List.of(unnamed.id().value(), round, "open-orders2024-7").forEach(this::prune);

        List<String> keys = new ArrayList<>();
        session().admin().journal().forEachName(name -> keys.add(name.key()));
        assertThat(keys)
                .contains("open-orders2024-7")
                .doesNotContain(unnamed.id().key(), round);
    }

    @Test
    void aNameIsFreeWhenItsTimeIsOver() {
        session().compute("old", payment("long ago"));
        prune("old");
        GraphIndex index = JournalIndex.of(node.system());
        NameRecord kept =
                IndexCodec.decode(Patience.get(index.name(new GraphId("old"))).orElseThrow());
        long ended = kept.endedMillis() - Duration.ofDays(31).toMillis();
        keepName(
                index,
                IndexCodec.encode(new NameRecord(
                        kept.status(), ended, kept.content(), kept.code(), kept.provenance(), kept.outputs())));

        session().compute("old", payment("long ago"));
        assertThat(Ops.runs("long ago")).isEqualTo(2);

        prune("old");
        Patience.get(index.expireNames(ended + 1, 10));
        assertThat(Patience.get(index.name(new GraphId("old"))))
                .as("the record of the second graph")
                .isPresent();
    }

    private static int rate;

    private static int charge(int amount) {
        return amount * rate;
    }

    @Test
    void aPrunedNameIsRefusedForTheSameTasksWithAnotherStaticSetting() {
        rate = 2;
        session().compute("rated", Task.call(PrunedNamesTest::charge, 5));
        prune("rated");
        assertThat(session().compute("rated", Task.call(PrunedNamesTest::charge, 5)))
                .isEqualTo(10);

        rate = 3;

        assertThatThrownBy(() -> session().compute("rated", Task.call(PrunedNamesTest::charge, 5)))
                .hasMessageContaining("its code or a static field that it reads has changed");
    }

    @Test
    void aDamagedRecordRunsNothingAndCanBeDeleted() {
        keepName(
                JournalIndex.of(node.system()),
                new StoredName("rotten", System.currentTimeMillis(), new byte[] {1, 2, 3, 4, 5}));

        assertThatThrownBy(() -> session().compute("rotten", payment("rot")))
                .isInstanceOf(GraphDamagedException.class)
                .hasMessageContaining("checksum");
        session().delete(new GraphId("rotten"));
        session().compute("rotten", payment("rot"));
        assertThat(Ops.runs("rot")).isEqualTo(1);
    }

    @Test
    void anyTextIsANameAlsoOfGraphsThatStoreResults() {
        List<String> names = List.of("tenant/7", "ada@example.org", "../up", "a|b?c%", "注文".repeat(20));
        for (String name : names) {
            assertThat(session().compute(name, Task.call(Ops::text, "x", LARGE)))
                    .hasSize(LARGE);
            assertThat(status(name).id().value()).isEqualTo(name);
        }
        assertThat(Patience.get(session().graphs(GraphFilter.ALL.withPrefix("注文"))))
                .hasSize(1);
        assertThat(session()
                        .compute(
                                "tenant/8",
                                Task.call(() -> EffectToken.current().text()).effect()))
                .matches("_tenant_2F8~[0-9a-z]+-0");
        assertThatThrownBy(() -> session().compute("~home", Task.call(Ops::constant)))
                .hasMessageContaining("without a journal");
    }

    @Test
    void aBackupHasTheNamesAndTheToolsKeepThem() {
        int paid = session().compute("backed/up", payment("before the backup"));
        prune("backed/up");
        int whole = session().compute("still/whole", payment("pruned by the tool"));
        Path backup = directory.resolve("backup");
        Backup.take(
                () -> GraphJournal.of(session().admin().journal()),
                Optional.empty(),
                BackupSource.onlyHistories(),
                backup);
        NodeSettings restored = TestSettings.in(backup).get();
        NodeSettings.Storage storage = restored.storage();

        Housekeeping.Plan plan = new Housekeeping(storage.journal(), storage.snapshots(), storage.checkpoints())
                .carryOut(new RetentionPolicy(0, Long.MAX_VALUE), System.currentTimeMillis());

        assertThat(plan.graphs()).contains("still/whole");
        List<Finding> findings = new ArrayList<>();
        JournalCheck.run(storage.journal(), storage.snapshots(), storage.checkpoints(), id -> true, findings::add);
        assertThat(findings).allMatch(finding -> finding.verdict() == Finding.Verdict.WHOLE);
        try (TestNode other = TestNode.startWithoutWorker(restored)) {
            assertThat(other.session().compute("backed/up", payment("before the backup")))
                    .isEqualTo(paid);
            assertThat(other.session().compute("still/whole", payment("pruned by the tool")))
                    .isEqualTo(whole);
        }
    }

    private static String large(String gate) throws InterruptedException {
        LIVES.add(EffectToken.current().graph().replaceFirst(".*~", ""));
        return Ops.hold(gate).repeat(LARGE);
    }

    @Test
    void aWorkerStoresNoResultOfAnIncarnationThatWasRetired() {
        GraphId id = new GraphId("retired");
        CheckpointStore store = new CheckpointStore(settings.storage().checkpoints());
        GraphHandle<String> graph = session()
                .submit(id.value(), Task.call(PrunedNamesTest::large, "stale").effect());
        Ops.gate("stale").awaitArrival();
        store.retire(id, Long.parseUnsignedLong(LIVES.remove(), Character.MAX_RADIX));
        Ops.gate("stale").open();

        assertThat(Patience.failure(graph.result())).hasStackTraceContaining("was deleted while this task ran");
        assertThat(store.exists(id, 0)).isFalse();
    }

    @Test
    void deletingAGraphRetiresItOnlyIfAnAttemptMayStillRun() {
        session().compute("orderly", Task.call(Ops::constant));
        Patience.failure(
                session().submit("disorderly", Task.call(Ops::fail, "disorder")).result());
        session().delete(new GraphId("orderly"));
        session().delete(new GraphId("disorderly"));

        Path marks = settings.storage().checkpoints().directory().orElseThrow().resolve(".retired");
        assertThat(marks.toFile().list())
                .anyMatch(file -> file.startsWith("disorderly~"))
                .noneMatch(file -> file.startsWith("orderly~"));
    }
}
