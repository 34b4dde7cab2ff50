package io.akkord.cluster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Entity;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.node.ClusterClient;
import io.akkord.execution.checkpoint.DurableFiles;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The commands with which operators look at tasks and act on graphs. They run on the cluster and with the users of {@link RightsTest}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ActionCommandChecks {
    private static final Set<String> SERVICES_UP = ConcurrentHashMap.newKeySet();
    private static final AtomicInteger STARTED = new AtomicInteger();
    private static final Semaphore GATE = new Semaphore(0);
    private static final RetryPolicy HOURLY = new RetryPolicy(1000, Duration.ofHours(1), 1, Duration.ofHours(1));

    record Approval(String by, long cents, LocalDate day) {}

    static class Counter {
        int count;

        int next() {
            return ++count;
        }
    }

    private final GuardedCluster cluster;
    private final Map<String, ClusterClient> clients = new HashMap<>();
    private final Session ada;

    ActionCommandChecks(GuardedCluster cluster, Path tokens) {
        this.cluster = cluster;
        this.ada = cluster.as("ada");
        for (String user : List.of("ada", "bob", "vera")) {
            clients.put(user, cluster.client("akkord.access.token-file", tokens.resolve(user), cluster.coordinator()));
        }
    }

    @AfterAll
    void disconnect() {
        ada.close();
        clients.values().forEach(ClusterClient::close);
    }

    static String charge(String service) throws ConnectException {
        if (!SERVICES_UP.contains(service)) {
            throw new ConnectException("postgresql://app:hunter2@db/x refuses");
        }
        return "paid";
    }

    static Approval approve() {
        return Session.current().compute(Task.awaiting("approve", Approval.class));
    }

    static Task<?> undo() {
        return Task.literal(0);
    }

    static int hold(int number) throws InterruptedException {
        System.out.println("holding " + number);
        STARTED.incrementAndGet();
        GATE.acquire();
        return number;
    }

    /** The commands share a connection for each user, which they must not close. */
    private CommandRun run(String user, String line) {
        Object shared = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterAccess.class},
                (proxy, method, arguments) ->
                        method.getName().equals("close") ? null : method.invoke(clients.get(user), arguments));
        return CommandRun.of((config, coordinators) -> (ClusterAccess) shared, line.split(" "));
    }

    private String ok(String line) {
        CommandRun run = run("ada", line);
        assertThat(run.code()).as(run.err() + run.out()).isZero();
        return run.out();
    }

    private String until(String line, String expected) {
        long deadline = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        String out = ok(line);
        for (; !out.contains(expected); out = ok(line)) {
            assertThat(System.nanoTime() - deadline)
                    .as("%s in %s", expected, out)
                    .isNegative();
            LockSupport.parkNanos(20_000_000);
        }
        return out;
    }

    private GraphHandle<String> charging(String name, RetryPolicy policy) {
        return ada.submit(name, Task.call(ActionCommandChecks::charge, name).withRetry(policy));
    }

    @Test
    void aTaskThatKeepsFailingIsShownEverywhereAndCanBeRetriedAtOnce() {
        GraphHandle<String> graph = charging("payment", HOURLY);
        until("status payment", "RETRYING");
        for (String line : List.of(
                "status payment",
                "failures payment --cluster 127.0.0.1:1",
                "explain payment --cluster 127.0.0.1:1",
                "explain payment 0 --cluster 127.0.0.1:1")) {
            assertThat(ok(line))
                    .contains(
                            "has failed 1 of 1000 attempts, most recently with java.net.ConnectException",
                            "refuses; the next attempt is due at 20")
                    .doesNotContain("hunter2");
        }
        assertThat(ok("list --state retrying")).contains("payment");
        assertThat(ok("logs payment"))
                .contains("Try 1 failed", "ActionCommandChecks.charge(")
                .doesNotContain("hunter2");
        ok("retry payment");
        until("status payment --json", "\"failedTries\":2");
        SERVICES_UP.add("payment");
        ok("retry --state retrying --prefix pay");
        assertThat(graph.await()).isEqualTo("paid");
        assertThat(run("ada", "retry payment").err()).contains("is COMPLETED, and has nothing to retry");
    }

    @Test
    void shortPausesBetweenTriesAreRecordedWhenTheyAddUpAndAllTriesAreCounted() {
        GraphHandle<String> graph =
                charging("hiccups", new RetryPolicy(4, Duration.ofMillis(20), 15.6, Duration.ofMillis(4_900)));
        until("status hiccups", "has failed 3 of 4 attempts");
        run("ada", "retry hiccups");
        assertThatThrownBy(graph::await)
                .isInstanceOfSatisfying(
                        TaskFailedException.class,
                        failed -> assertThat(failed.attempt()).isEqualTo(4));
        until("status hiccups", "FAILED");
        SERVICES_UP.add("hiccups");
        ok("retry hiccups");
        assertThat(ada.attach("hiccups", String.class).await()).isEqualTo("paid");
    }

    @Test
    void aPauseLetsRunningTasksEndAndStartsNoOthersEvenIfTheGraphIsThenCancelled() {
        GraphHandle<List<Integer>> graph = ada.submit(
                "held",
                Task.gather(IntStream.range(0, 30)
                                .mapToObj(number -> Task.call(ActionCommandChecks::hold, number)
                                        .effect())
                                .toList())
                        .onCancel(ActionCommandChecks::undo));
        try {
            until("status held --json", "\"runningCount\":6");
            assertThat(until("stack held", "Semaphore.acquire"))
                    .contains("ActionCommandChecks.hold(", " on " + cluster.worker());
            assertThat(ok("logs held").lines())
                    .isNotEmpty()
                    .allMatch(line -> line.matches(".*hold#(\\d+)  holding \\1"));
            assertThat(ok("pause held --reason outage")).contains("PAUSED", "paused by ada", "(outage)");
            until("status held --json", "\"dispatched\":6,");
        } finally {
            GATE.release(6);
        }
        until("status held --json", "\"recorded\":6,\"dispatched\":0,");
        assertThat(STARTED).hasValue(6);
        assertThat(ok("resume --state paused --prefix held --json")).contains("\"accepted\":[\"held\"]");
        try {
            until("status held --json", "\"runningCount\":6");
            ok("pause held");
            until("status held --json", "\"dispatched\":6,");
        } finally {
            GATE.release(30);
        }
        ok("cancel held");
        assertThatThrownBy(graph::await).isInstanceOf(GraphCancelledException.class);
        assertThat(STARTED).hasValue(12);
        assertThat(cluster.audited("ada", "pause", "held").has("refused")).isFalse();
        assertThat(cluster.audited("ada", "resume", "held").has("refused")).isFalse();
    }

    @Test
    void aSignalGetsTheTypeOfItsWaitAndAWrongOneIsNotSent() {
        GraphHandle<Approval> graph =
                ada.submit("approval", Task.call(ActionCommandChecks::approve).impure());
        until("status approval", "WAITING");
        assertThat(run("ada", "signal approval --name aprove --value 1").err()).contains("but for: approve");
        assertThat(run("ada", "signal approval --name approve --value {\"by\":\"x\"}")
                        .err())
                .contains("cents");
        ok("signal approval --name approve --value {\"by\":\"x\",\"cents\":9007199254740993,\"day\":\"2026-03-02\"}");
        assertThat(graph.await()).isEqualTo(new Approval("x", 9_007_199_254_740_993L, LocalDate.of(2026, 3, 2)));
    }

    @Test
    void aReassignmentIsCheckedShownAndAudited() {
        ada.withWeight(4).submit("moved", Task.awaiting("go", Long.class));
        ok("reassign moved --pool urgent --priority -5");
        assertThat(run("ada", "reassign moved --pool bob").err()).contains("may not use the pool bob");
        assertThat(run("ada", "reassign moved").code()).isEqualTo(2);
        assertThat(run("ada", "reassign moved --weight 0").code()).isEqualTo(2);
        assertThat(ok("status moved")).containsPattern("pool +urgent\\s+priority +-5\\s+weight +4");
        assertThat(cluster.audited("ada", "reassign", "moved").has("refused")).isFalse();
        until("pools", "urgent");
        assertThat(run("vera", "pools").code()).isZero();
        ok("cancel moved");
    }

    @Test
    void aDryRunNamesTheGraphsThatTheFilterWouldChange() {
        GraphHandle<Long> first = ada.submit("batch-1", Task.awaiting("go", Long.class));
        GraphHandle<Long> second = ada.submit("batch-2", Task.awaiting("other", Long.class));
        assertThat(ok("cancel --prefix batch- --dry-run")).contains("batch-1", "batch-2", "nothing was changed");
        for (String value : List.of("1 --dry-run", "2")) {
            assertThat(ok("signal --prefix batch- --json --name go --value " + value))
                    .contains("\"accepted\":[\"batch-1\"],\"unchanged\":[\"batch-2\"]");
        }
        assertThat(first.await()).isEqualTo(2);
        assertThat(run("ada", "cancel --state waiting --prefix=").code()).isEqualTo(2);
        Entity<Counter> counter = ada.entity("kept", Counter::new);
        counter.call(Counter::next);
        ok("cancel --prefix entity.kept");
        assertThat(run("ada", "signal entity.kept --name call --value 5").err()).contains("only from the runtime");
        until("status batch-2", "WAITING");
        assertThat(ok("cancel --state running --prefix batch-2")).contains("accepted   0");
        assertThat(counter.call(Counter::next)).isEqualTo(2);
        assertThat(run("ada", "cancel").code()).isEqualTo(2);
        assertThat(run("ada", "cancel batch-2 --all").code()).isEqualTo(2);
        ok("pause batch-2");
        ok("cancel --prefix batch-");
        assertThatThrownBy(second::await).isInstanceOf(GraphCancelledException.class);
    }

    @Test
    void aViewerAndAnotherSubmitterAreRefusedEachAction() {
        charging("guarded", HOURLY);
        until("status guarded", "RETRYING");
        for (String action : List.of(
                "retry",
                "pause",
                "reassign --priority 5",
                "cancel",
                "resume --accept-changed",
                "signal --name go --value x --type java.lang.String",
                "resume")) {
            if (action.equals("resume")) {
                ok("pause guarded");
            }
            assertThat(run("vera", action + " guarded").err()).as(action).contains("needs the role submitter");
            CommandRun batch = run("bob", action + " --prefix guarded");
            assertThat(batch.out()).as(action).contains("belongs to ada");
            assertThat(batch.code()).isOne();
        }
        assertThat(cluster.audited("vera", "pause", "guarded").has("refused")).isTrue();
        assertThat(run("vera", "status guarded").out()).contains("PAUSED", "has failed 1 of");
    }

    @Test
    void aStoredValueThatIsGoneFailsItsTaskOnlyWhenTheOwnerDeclaresItLost() throws IOException {
        GraphHandle<String> graph = ada.submit(
                "bereft", Task.awaiting("go", Boolean.class).flatMap(go -> Task.awaiting("text", String.class)));
        ada.signal("bereft", "text", "x".repeat(10_000));
        assertThat(run("ada", "resume bereft --declare-lost").err()).contains("is not waiting for a stored result");
        DurableFiles.deleteTree(cluster.checkpoints().resolve("bereft"));
        ada.signal("bereft", "go", true);
        until("status bereft", "--declare-lost");
        assertThat(run("bob", "resume bereft --declare-lost").err()).contains("declare the loss");

        run("ada", "resume bereft --declare-lost");

        assertThatThrownBy(graph::await).hasMessageContaining("declared lost by ada");
    }

    @Test
    void onlyTheOwnerOfAScheduleTriggersAndBackfillsIt() {
        GraphHandle<Void> yearly =
                ada.schedule("yearly", Schedule.every("@yearly").withOverlap(Schedule.Overlap.SKIP), Task.literal(1));
        String backfill = "backfill yearly --from 2020-01-01T01:00+01:00 --to 2021-06-01T00:00Z";
        assertThat(run("bob", "trigger yearly").err()).contains("trigger yearly");
        assertThat(run("vera", backfill).err()).contains("backfill yearly");
        assertThat(run("ada", "backfill yearly --from 2020-01-01 --to 2021-01-01")
                        .err())
                .contains("not a time with an offset");
        ok("pause yearly");
        assertThat(run("ada", "trigger yearly").err()).contains("resume it first");
        ok("resume yearly");

        assertThat(ok(backfill).lines()).containsExactly("yearly.20200101T000000Z", "yearly.20210101T000000Z");
        assertThat(ok(backfill + " --json")).contains("\"runs\"", "\"yearly.20200101T000000Z\"");
        String triggered = ok("trigger yearly").strip();

        until("list --prefix yearly. --state completed", triggered);
        assertThat(cluster.audited("ada", "trigger", "yearly").has("refused")).isFalse();
        Results.await(yearly.cancel("enough"));
    }
}
