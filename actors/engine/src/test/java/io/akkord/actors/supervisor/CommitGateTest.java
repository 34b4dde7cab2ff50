package io.akkord.actors.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorRef;
import akka.persistence.AtomicWrite;
import akka.persistence.JournalProtocol;
import akka.persistence.PersistentRepr;
import com.sun.management.ThreadMXBean;
import io.akkord.actors.node.NodeSettings;
import io.akkord.actors.node.Patience;
import io.akkord.actors.node.TestNode;
import io.akkord.actors.node.TestSettings;
import io.akkord.actors.single.Conditions;
import io.akkord.actors.worker.WorkerHost;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.api.SharedVariable;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.persistence.chain.JournalRecord;
import io.akkord.persistence.store.GraphHistories;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import scala.jdk.javaapi.CollectionConverters;

/** What a node in no cluster commits, and what it reveals before that. */
@Timeout(120)
public class CommitGateTest {

    private static final int STEPS = 5;
    private static final int SAMPLES = 30;
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final AtomicInteger EFFECTS = new AtomicInteger();

    private static WorkerHost host;
    private static TestNode node;

    private record Cost(int commits, int messages, int newActors, long kilobytes) {}

    @BeforeAll
    static void start(@TempDir Path directory) {
        NodeSettings settings = TestSettings.in(directory).get();
        host = WorkerHost.start(settings, CommitGateTest.class.getClassLoader());
        node = TestNode.startAlone(settings, host, ObservedMailbox.SETTINGS);
    }

    @AfterAll
    static void stop() {
        node.close();
        host.close();
    }

    @BeforeEach
    void reset() {
        EFFECTS.set(0);
        ObservedMailbox.observer = (receiver, message) -> true;
    }

    public static int down(int left) {
        EFFECTS.incrementAndGet();
        return left - 1;
    }

    private static Task<Integer> effect(int left) {
        return Task.call(CommitGateTest::down, left).effect();
    }

    public static Task<Integer> chain(int left) {
        return left == 0 ? Task.literal(0) : effect(left).flatMap(CommitGateTest::chain);
    }

    public static int body(int steps) {
        int left = steps;
        while (left > 0) {
            left = Session.current().compute(effect(left));
        }
        return left;
    }

    private static int computeNamed(Task<Integer> task) {
        return node.session().compute("gate-" + NAMES.incrementAndGet(), task);
    }

    /** The events that a message writes to the journal. */
    private static List<PersistentRepr> written(Object message) {
        return message instanceof JournalProtocol.WriteMessages write
                        && write.messages().head() instanceof AtomicWrite events
                ? CollectionConverters.asJava(events.payload())
                : List.of();
    }

    private static long count(String type, Object message) {
        return written(message).stream()
                .filter(event -> ((JournalRecord) event.payload()).type().equals(type))
                .count();
    }

    /** A watcher hears of the end at once, even if the supervisor was replaced meanwhile. */
    private static GraphStatus endOf(GraphHandle<?> graph) {
        return Conditions.until(graph, status -> status.state().isFinal());
    }

    private static void reportFailureOf(Object message) {
        JournalProtocol.WriteMessages write = (JournalProtocol.WriteMessages) message;
        write.persistentActor()
                .tell(
                        new JournalProtocol.WriteMessageFailure(
                                written(message).get(0), new IOException("injected"), write.actorInstanceId()),
                        ActorRef.noSender());
    }

    /** Timers add messages, and a stalled machine adds commits, so the least of several samples counts. */
    private static Cost costOf(IntSupplier work) {
        Cost least = new Cost(Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);
        Set<ActorRef> known = ConcurrentHashMap.newKeySet();
        for (int sample = 0; sample < SAMPLES; sample++) {
            AtomicInteger commits = new AtomicInteger();
            AtomicInteger messages = new AtomicInteger();
            int actors = known.size();
            ObservedMailbox.observer = (receiver, message) -> {
                commits.addAndGet(
                        written(message).stream().anyMatch(event -> GraphHistories.isGraph(event.persistenceId()))
                                ? 1
                                : 0);
                messages.addAndGet(message.getClass().getSimpleName().equals("TimerMsg") ? 0 : 1);
                known.add(receiver);
                return true;
            };
            Map<Long, Long> before = allocatedByThread();
            assertThat(work.getAsInt()).isZero();
            long bytes = allocatedByThread().entrySet().stream()
                    .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                    .sum();
            least = new Cost(
                    Math.min(least.commits(), commits.get()),
                    Math.min(least.messages(), messages.get()),
                    Math.min(least.newActors(), known.size() - actors),
                    Math.min(least.kilobytes(), bytes / 1000));
        }

        return least;
    }

    private static Map<Long, Long> allocatedByThread() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        return Arrays.stream(threads.getAllThreadIds())
                .boxed()
                .collect(Collectors.toMap(id -> id, threads::getThreadAllocatedBytes));
    }

    @Test
    void aPureCallTakesOneCommit() {
        Cost cost = costOf(() -> node.session().compute(Task.call(CommitGateTest::down, 1)));

        assertThat(cost.commits()).isEqualTo(1);
        assertThat(cost.messages()).isLessThanOrEqualTo(26);
        assertThat(cost.newActors()).isEqualTo(1);
        assertThat(cost.kilobytes()).isLessThanOrEqualTo(140);
    }

    @Workflow("one-step")
    public static int oneStep(int left) {
        return Session.current().compute(Task.call(CommitGateTest::declaredDown, left));
    }

    @Step("down")
    public static int declaredDown(int left) {
        return left - 1;
    }

    @Test
    void aDeclaredWorkflowOfOneStepTakesFourCommitsAndNoNewThread() {
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        long started = threads.getTotalStartedThreadCount();

        Cost cost = costOf(() -> computeNamed(Task.call(CommitGateTest::oneStep, 1)));

        assertThat(cost.commits()).isEqualTo(4);
        assertThat(cost.messages()).isLessThanOrEqualTo(60);
        assertThat(cost.newActors()).isEqualTo(1);
        assertThat(cost.kilobytes()).isLessThanOrEqualTo(235);
        assertThat(threads.getTotalStartedThreadCount() - started).isLessThan(SAMPLES);
    }

    @Test
    void aNamedEffectTakesTwoCommits() {
        Cost cost = costOf(() -> computeNamed(effect(1)));

        assertThat(cost.commits()).isEqualTo(2);
        assertThat(cost.messages()).isLessThanOrEqualTo(32);
        assertThat(cost.kilobytes()).isLessThanOrEqualTo(150);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSequentialStepTakesOneCommit(boolean inBody) {
        Cost cost = costOf(() -> computeNamed(inBody ? Task.call(CommitGateTest::body, STEPS) : chain(STEPS)));

        assertThat(cost.commits()).isEqualTo(2 + STEPS);
        assertThat(cost.messages()).isLessThanOrEqualTo(32 + 14 * STEPS);
    }

    @Test
    void anImpureBodyIsAnsweredOnlyAfterTheCommit() {
        Task<Integer> impure = Task.call(CommitGateTest::body, 2).impure();

        assertThat(costOf(() -> computeNamed(impure)).commits()).isEqualTo(2 + 2 * 2);
    }

    @Test
    void anUnnamedEffectIsCommittedBeforeItRuns() {
        assertThat(costOf(() -> node.session().compute(effect(1))).commits()).isEqualTo(2);
    }

    @Test
    void aGraphThatEndsWithItsFirstCommitIsInTheCatalogue() {
        int before = node.session().admin().ids(true).size();

        costOf(() -> node.session().compute(Task.call(CommitGateTest::down, 1)));

        assertThat(node.session().admin().ids(true)).hasSize(before + SAMPLES);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noEffectRunsAgainWhenTheCommitOfHeldEventsFails(boolean isWrittenAnyway) {
        AtomicBoolean hasFailed = new AtomicBoolean();
        ObservedMailbox.observer = (receiver, message) -> {
            if (count("TasksCompleted", message) < 2 || hasFailed.getAndSet(true)) {
                return true;
            }
            reportFailureOf(message);
            return isWrittenAnyway;
        };

        GraphStatus end = endOf(node.session().submit("failing-" + isWrittenAnyway, chain(SAMPLES)));

        assertThat(end.state()).isEqualTo(GraphStatus.State.COMPLETED);
        assertThat(end.epoch()).isEqualTo(2);
        assertThat(EFFECTS).hasValue(SAMPLES);
    }

    /** The ways in which a pure body can pass an answer on without a recorded call. */
    public enum Leak {
        VARIABLE,
        SCATTER,
        OTHER_THREAD,
        SESSION_OF_THE_PROGRAM,
        VARIABLE_IN_OTHER_THREAD,
        SESSION_OF_THE_PROGRAM_IN_OTHER_THREAD
    }

    private static void inOtherThread(Runnable action) {
        CompletableFuture.runAsync(action).join();
    }

    public static int leaking(Leak leak) {
        Session own = Session.current();
        SharedVariable<Integer> variable = own.coordination().variable("leaked", Integer.class);
        for (int step = 0; step < SAMPLES; step++) {
            int answer = own.compute(effect(NAMES.incrementAndGet()));
            switch (leak) {
                case VARIABLE -> variable.set(answer);
                case SCATTER -> own.scatter(answer);
                case OTHER_THREAD -> inOtherThread(() -> own.scatter(answer));
                case VARIABLE_IN_OTHER_THREAD -> inOtherThread(() -> variable.set(answer));
                case SESSION_OF_THE_PROGRAM_IN_OTHER_THREAD ->
                    inOtherThread(() -> node.session().scatter(answer));
                case SESSION_OF_THE_PROGRAM -> node.session().scatter(answer);
            }
        }
        return 0;
    }

    @ParameterizedTest
    @EnumSource
    void aPureBodyPassesOnNoAnswerThatTheJournalDoesNotHave(Leak leak) {
        assertThat(uncommittedAtEachLeak(leak, false)).hasSize(SAMPLES).containsOnly(0L);
    }

    @ParameterizedTest
    @EnumSource(names = {"VARIABLE", "VARIABLE_IN_OTHER_THREAD"})
    void aRequestWaitsForTheNextSupervisorIfTheCommitFails(Leak leak) {
        assertThat(uncommittedAtEachLeak(leak, true)).hasSize(SAMPLES).containsOnly(0L);
        assertThat(EFFECTS).hasValue(SAMPLES);
    }

    /** For each time that the body stores an answer elsewhere, the number of its effects that the journal lacks. */
    private static Queue<Long> uncommittedAtEachLeak(Leak leak, boolean failsOnce) {
        String graph = "leaking-" + leak + "-" + failsOnce;
        AtomicBoolean mustFail = new AtomicBoolean(failsOnce);
        AtomicLong stored = new AtomicLong();
        Queue<Long> uncommitted = new ConcurrentLinkedQueue<>();

        ObservedMailbox.observer = (receiver, message) -> {
            if (written(message).stream()
                    .anyMatch(event -> event.persistenceId().equals(GraphHistories.idOf(graph)))) {
                if (stored.get() + count("TasksCompleted", message) > STEPS && mustFail.getAndSet(false)) {
                    reportFailureOf(message);
                    return false;
                }
                stored.addAndGet(count("TasksCompleted", message));
            } else if (count("GraphSubmitted", message) + count("VariableSet", message) > 0) {
                uncommitted.add(EFFECTS.get() - stored.get());
            }
            return true;
        };

        GraphHandle<Integer> handle = node.session().submit(graph, Task.call(CommitGateTest::leaking, leak));
        assertThat(endOf(handle).state()).isEqualTo(GraphStatus.State.COMPLETED);
        assertThat(mustFail).isFalse();
        return uncommitted;
    }

    @Test
    void noStatusCountsATaskThatTheJournalDoesNotHave() {
        AtomicLong stored = new AtomicLong();
        ObservedMailbox.observer = (receiver, message) -> {
            stored.addAndGet(count("TasksCompleted", message));
            return true;
        };
        GraphHandle<Integer> graph = node.session().submit("watched", chain(200));

        GraphStatus status;
        do {
            status = Patience.get(graph.status());
            assertThat(stored.get()).isGreaterThanOrEqualTo(status.recorded());
        } while (!status.state().isFinal());
    }
}
