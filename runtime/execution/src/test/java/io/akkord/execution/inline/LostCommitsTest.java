package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.EffectToken;
import io.akkord.api.Entity;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.Update;
import io.akkord.api.internal.EntityGraph;
import io.akkord.api.internal.Updates;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.event.Timeline;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.ResultBytes;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The coordinator dies together with the journal's last commits, at every commit of a program. Workers and stored results survive. */
@Timeout(300)
class LostCommitsTest {

    private static final int SEEDS = Integer.getInteger("lost.seeds", 1);
    private static final int LARGE = 200_000;
    private static final List<String> PAYEES = List.of("ada", "bob", "eve");

    /** The effect that each token was given to. */
    private static final Map<EffectToken, Set<String>> EFFECTS = new ConcurrentHashMap<>();

    private static final AtomicInteger DRAWS = new AtomicInteger();

    /** Loses the last commits once, when a number of them is reached. */
    private static final class Failover implements ClusterListener {
        final InlineCluster cluster = new InlineCluster(
                EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START),
                LostCommitsTest.class.getClassLoader(),
                InlineCodecs.NONE,
                true);
        final List<Commit> commits = new ArrayList<>();
        final int at;
        final int lag;

        Failover(long seed, int at, int lag) {
            this.at = at;
            this.lag = lag;
            EFFECTS.clear();
            cluster.useWorkers(2);
            cluster.useSeed(seed);
            cluster.listen(this);
        }

        @Override
        public void afterCommit(Commit commit) {
            GraphState replayed = cluster.journal.replay(commit.graph());
            assertThat(GraphState.fromSnapshot(replayed.toSnapshot()).view().timeline())
                    .usingRecursiveComparison()
                    .isEqualTo(commit.state().timeline());
            commits.add(commit);
            if (commits.size() == at && cluster.journal.timeline() == 0) {
                keep(Math.max(1, at - lag));
            }
        }

        void keep(int count) {
            cluster.loop.locked(() -> {
                cluster.crashCoordinator();
                cluster.journal.failOver();
                commits.subList(count, commits.size()).clear();
                commits.forEach(kept -> cluster.journal.append(
                        kept.graph(),
                        kept.events().stream()
                                .map(cluster.codecs.events()::encode)
                                .toList()));
                cluster.restart();
            });
        }

        @Override
        public void log(System.Logger.Level level, String message) {
            assertThat(message).doesNotContain("bug");
        }
    }

    static String draw(String payee) {
        return payee + DRAWS.incrementAndGet();
    }

    /** Its receipt is too large for the journal. */
    static String pay(String order) {
        EFFECTS.computeIfAbsent(EffectToken.current(), token -> ConcurrentHashMap.newKeySet())
                .add(order);
        return order.repeat(1000);
    }

    static Task<String> payment(String order) {
        return Task.call(LostCommitsTest::pay, order).effect();
    }

    static Task<Boolean> checkedPayment(String order) {
        return Task.combine(LostCommitsTest::isReceipt, payment(order), Task.literal(order));
    }

    static boolean isReceipt(String receipt, String order) {
        return receipt.equals(order.repeat(1000));
    }

    static Task<Boolean> growing() {
        return PAYEES.stream()
                .map(payee -> Task.call(LostCommitsTest::draw, payee).impure().flatMap(LostCommitsTest::checkedPayment))
                .reduce(checkedPayment("rent"), (one, other) -> Task.combine(Boolean::logicalAnd, one, other));
    }

    static boolean workflow(List<String> payees) {
        Session session = Session.current();
        return payees.stream()
                .map(payee ->
                        session.compute(Task.call(LostCommitsTest::draw, payee).impure()))
                .allMatch(order -> isReceipt(session.compute(payment(order)), order));
    }

    @Test
    void aGrowingGraphGoesOnAndMixesNeitherTokensNorResults() {
        sweep(growing());
    }

    @Test
    void aWorkflowGoesOnAndMixesNeitherTokensNorResults() {
        sweep(Task.combine(Boolean::logicalAnd, checkedPayment("rent"), Task.call(LostCommitsTest::workflow, PAYEES)));
    }

    private static void sweep(Task<Boolean> program) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            for (int lag : new int[] {1, 3, 6}) {
                int at = 2;
                while (failsOver(program, seed, at, lag)) {
                    at++;
                }
                assertThat(at).isGreaterThan(3);
            }
        }
    }

    private static boolean failsOver(Task<Boolean> program, int seed, int at, int lag) {
        Failover failover = new Failover(seed, at, lag);
        String run = "seed " + seed + ", losing " + lag + " commits at commit " + at;
        try (InlineSession session = new InlineSession(failover.cluster)) {
            assertThat(session.compute("wages", program)).as(run).isTrue();
            assertThat(EFFECTS.values())
                    .as(run)
                    .allMatch(orders -> orders.size() == 1)
                    .containsOnlyOnce(Set.of("rent"));
            return failover.cluster.journal.timeline() > 0;
        }
    }

    static final class Account {
        String log = "";

        String add(String entry) {
            log += entry;
            return log;
        }

        int addMany(String entry) {
            return add(entry.repeat(LARGE)).length();
        }
    }

    @Test
    void anEntityGoesOnFromTheCallsThatSurvivedAndAWaitForALostCallEnds() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            Entity<Account> account = session.entity("account", Account::new);
            account.call(Account::add, "a");
            int kept = failover.commits.size();
            account.callOnce("lost", Account::add, "b");
            failover.keep(kept);

            assertThatThrownBy(() -> Results.await(session.attach(account.id()).result(EntityGraph.answerTo("lost"))))
                    .hasMessageContaining("database failover");
            assertThat(account.call(Account::add, "c")).isEqualTo("ac");
            assertThat(account.callOnce("lost", Account::add, "b")).isEqualTo("acb");
        }
    }

    @Test
    void anEntityGoesOnAfterLosingFurtherRuns() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            Entity<Account> account = session.entity("account", Account::new);
            account.call(Account::add, "a");
            int kept = failover.commits.size();
            for (String entry : List.of("b", "c")) {
                failover.keep(kept);
                account.call(Account::addMany, entry);
                for (int call = 1; call <= 8; call++) {
                    assertThat(account.call(Account::add, "!")).isEqualTo("a" + entry.repeat(LARGE) + "!".repeat(call));
                }
                assertThat(failover.cluster
                                .journal
                                .replay(account.id())
                                .view()
                                .inheritance()
                                .hasEarlierRuns())
                        .isTrue();
            }
        }
    }

    static String desk(String name) {
        Update<String> update = Session.current().compute(Update.awaiting(name, String.class));
        update.answer(Session.current().compute(payment(update.request())).length());
        return update.request();
    }

    @Test
    void aWaitForALostUpdateEndsAndAnotherUpdateIsAnswered() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            GraphHandle<String> desk = session.submit("desk", Task.call(LostCommitsTest::desk, "order"));
            int kept = failover.commits.size();
            Results.await(session.update("desk", "order", "a", Integer.class, "lost"));
            failover.keep(kept);

            assertThatThrownBy(() -> Results.await(desk.result(new Updates.Question("order", "lost").text())))
                    .hasMessageContaining("database failover");
            assertThat(Results.await(session.update("desk", "order", "bb", Integer.class)))
                    .isEqualTo(2000);
            assertThat(EFFECTS).hasSize(2);
        }
    }

    static String takeAndPassOn(String name) {
        Update<String> update = Session.current().compute(Update.awaiting(name, String.class));
        return Session.current().continueAsNew(Task.call(LostCommitsTest::answerLater, update));
    }

    static String answerLater(Update<String> update) {
        update.answer(Session.current().compute(payment(update.request())).length());
        return update.request();
    }

    @Test
    void anUpdateThatOneRunTakesAndTheNextOneAnswersIsNotLost() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            failover.keep(0);
            String name = "orders/%2F".repeat(20);
            session.submit("desk", Task.call(LostCommitsTest::takeAndPassOn, name));
            assertThat(Results.await(session.update("desk", name, "a", Integer.class, "x/y")))
                    .isEqualTo(1000);
        }
    }

    @Test
    void aClientDoesNotGetAStoredResultThatLostWorkHasReplacedAfterTheEnd() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            Task<String> text = Task.call(String::repeat, "a", LARGE);
            session.compute("text", text);
            overwrite(failover, "lost", 0);
            failover.keep(failover.commits.size());
            assertThatThrownBy(() -> session.compute("text", text)).hasMessageContaining("database failover");
        }
    }

    @Test
    void aPureResultMayHaveOtherBytesOnlyIfTheyAreFromTheSameBranch() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            failover.keep(0);
            Task<String> text = Task.call(String::repeat, "a", LARGE);
            session.compute("text", text);
            long branch = failover.cluster
                    .journal
                    .replay(new GraphId("text"))
                    .view()
                    .timeline()
                    .branch();
            overwrite(failover, "twin", branch);
            assertThat(session.compute("text", text)).isEqualTo("twin");
            overwrite(failover, "lost", branch + 1);
            assertThatThrownBy(() -> session.compute("text", text)).hasMessageContaining("database failover");
        }
    }

    static int lengthAfterSignals(String text, int first, String second) {
        return text.length();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTaskDoesNotReadAResultThatLostWorkHasReplacedAfterTheFailover(boolean isImpure) {
        Failover failover = new Failover(1, 0, 0);
        InlineCluster cluster = failover.cluster;
        try (InlineSession session = new InlineSession(cluster)) {
            Task<String> text = Task.call(String::repeat, "a", LARGE).checkpointed();
            GraphHandle<Integer> graph = session.submit(
                    "text",
                    Task.combine(
                            LostCommitsTest::lengthAfterSignals,
                            isImpure ? text.impure() : text,
                            Task.awaiting("first", String.class).map(String::length),
                            Task.awaiting("second", String.class)));
            cluster.advance(Duration.ofSeconds(1));
            failover.keep(failover.commits.size());
            session.signal("text", "first", "");
            cluster.advance(Duration.ofSeconds(1));
            cluster.workerNames().forEach(cluster::crashWorker);
            cluster.restart();

            overwrite(failover, "lost", 0);
            session.signal("text", "second", "");

            if (isImpure) {
                cluster.advance(Duration.ofMinutes(1));
                assertThat(Results.await(graph.status()).message().orElse("")).contains("cannot be read");
                overwrite(failover, "a".repeat(LARGE), 0);
            }
            assertThat(graph.await()).isEqualTo(LARGE);
        }
    }

    @Test
    void aTaskDoesNotReadALateResultOfReplacedCode() {
        Failover failover = new Failover(1, 0, 0);
        InlineCluster cluster = failover.cluster;
        try (InlineSession session = new InlineSession(cluster)) {
            Task<String> text = Task.call(String::repeat, "a", LARGE).checkpointed();
            GraphHandle<Integer> graph = session.submit(
                    "text",
                    Task.combine(
                            LostCommitsTest::lengthAfterSignals,
                            text,
                            Task.literal(0),
                            Task.awaiting("second", String.class)));
            cluster.advance(Duration.ofSeconds(1));
            beginBranchOfNewCode(failover);
            overwrite(failover, "former code", 0);
            session.signal("text", "second", "");

            assertThat(graph.await()).isEqualTo(LARGE);
        }
    }

    @Test
    void aClientDoesNotGetALateResultOfReplacedCode() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            Task<String> text =
                    Task.call(String::repeat, "a", LARGE).checkpointed().withKey("stored");
            GraphHandle<String> graph =
                    session.submit("text", Task.combine(String::concat, text, Task.awaiting("end", String.class)));
            failover.cluster.advance(Duration.ofSeconds(1));
            beginBranchOfNewCode(failover);
            overwrite(failover, "former code", 0);

            assertThatThrownBy(() -> Results.await(graph.result("stored"))).hasMessageContaining("replaced code");
        }
    }

    /** An inline cluster gets no uploaded code, so this appends the event that follows a replacement. */
    private static void beginBranchOfNewCode(Failover failover) {
        InlineCluster cluster = failover.cluster;
        cluster.workerNames().forEach(cluster::crashWorker);
        cluster.loop.locked(() -> {
            cluster.crashCoordinator();
            GraphEvent entered = new GraphEvent.TimelineEntered(0, 7, Timeline.NO_MARK, 0, false, "");
            cluster.journal.append(
                    new GraphId("text"), List.of(cluster.codecs.events().encode(entered)));
            cluster.restart();
        });
    }

    private static void overwrite(Failover failover, String value, long branch) {
        byte[] bytes = new ValueCodec(AllowList.everything(), failover.cluster.loader).encode(value);
        CheckpointStore store = failover.cluster.network.store();
        GraphId graph = new GraphId("text");
        int task = failover.cluster
                .journal
                .replay(graph)
                .checkpointed()
                .keySet()
                .iterator()
                .next();
        store.storeOrOverwrite(
                graph, task, ResultBytes.of(bytes), () -> {}, new CheckpointStore.Branch(branch, () -> {}));
    }

    @Test
    void anOpenGraphGoesOnUnlessItsOwnSubmissionsWereLost() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            OpenGraph graph = session.open();
            graph.submit(payment("a")).await();
            failover.keep(failover.commits.size() - 1);
            assertThat(graph.submit(checkedPayment("b")).await()).isTrue();
            int kept = failover.commits.size();
            graph.submit(payment("c")).await();
            failover.keep(kept);

            assertThatThrownBy(graph::close).hasMessageContaining("lost the last submissions");
        }
    }

    @Test
    void aResultThatAnUnreachableWorkerStoresLateIsNotTakenByAnyAttemptOfANewEffect() {
        Failover failover = new Failover(1, 0, 0);
        try (InlineSession session = new InlineSession(failover.cluster)) {
            failover.keep(0);
            byte[] stale = new ValueCodec(AllowList.everything(), failover.cluster.loader).encode("stale");
            AtomicBoolean hasCrashed = new AtomicBoolean();
            failover.cluster.listen(new ClusterListener() {
                @Override
                public void begins(Attempt attempt) {
                    failover.cluster
                            .network
                            .store()
                            .store(
                                    new GraphId(attempt.row().graphId()),
                                    attempt.row().task(),
                                    stale);
                    if (attempt.row().graphId().equals("retried") && !hasCrashed.getAndSet(true)) {
                        failover.cluster.crashWorker(attempt.worker().name());
                    }
                }
            });

            assertThat(session.compute("late", checkedPayment("rent"))).isTrue();
            assertThat(session.compute("retried", checkedPayment("rent")))
                    .as("the second attempt")
                    .isTrue();
        }
    }
}
