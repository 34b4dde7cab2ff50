package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Stateful;
import io.akkord.api.Task;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What a program finds that another one left in its directory. */
class UnfinishedGraphsTest {

    private static final AtomicInteger RUNS = new AtomicInteger();
    private static CountDownLatch reached = new CountDownLatch(1);
    private static CountDownLatch gate = new CountDownLatch(1);

    @TempDir
    Path directory;

    private final ListAppender<ILoggingEvent> notices = new ListAppender<>();

    static int first() {
        return RUNS.incrementAndGet();
    }

    static int gated(int before) throws InterruptedException {
        RUNS.incrementAndGet();
        reached.countDown();
        gate.await();
        return before + 10;
    }

    private static Task<Integer> work() {
        return Task.call(UnfinishedGraphsTest::first).impure().map(UnfinishedGraphsTest::gated);
    }

    @BeforeEach
    void listen() {
        RUNS.set(0);
        reached = new CountDownLatch(1);
        gate = new CountDownLatch(1);
        notices.start();
        ((Logger) LoggerFactory.getLogger("akkord")).addAppender(notices);
    }

    @AfterEach
    void stopListening() {
        ((Logger) LoggerFactory.getLogger("akkord")).detachAppender(notices);
    }

    private AkkordNode program(String resume) {
        Config settings = ConfigFactory.parseString(
                "akkord { directory = \"" + directory + "\", local.resume = " + resume + ", worker.slots = 1 }");
        return AkkordNode.startLocal(settings.withFallback(ConfigFactory.load()));
    }

    private static void awaitBody() throws InterruptedException {
        assertThat(reached.await(1, TimeUnit.MINUTES)).isTrue();
    }

    private void leaveReport() throws InterruptedException {
        try (AkkordNode node = program("off")) {
            node.akkord().submit("report", work());
            awaitBody();
        }
        gate.countDown();
        assertThat(notices.list).isEmpty();
    }

    private static <T> T get(GraphHandle<T> handle) throws Exception {
        return handle.result().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    private static GraphStatus status(Session session) throws Exception {
        return session.attach("report").status().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    private static OpenGraph desk(AkkordNode node) {
        return node.akkord().open(GraphOptions.DEFAULT.withId("desk"));
    }

    private void leaveOneTicket() {
        try (AkkordNode node = program("on")) {
            assertThat(desk(node)
                            .stateful("tickets", Tickets::new)
                            .call(Tickets::next)
                            .await())
                    .isEqualTo(1);
        }
    }

    @Test
    void aReopenedStatefulObjectRefusesNewCallsAndGoesOnFromItsLastState() {
        leaveOneTicket();
        try (AkkordNode node = program("on")) {
            assertThatThrownBy(() -> desk(node).stateful("tickets", Tickets::new))
                    .isInstanceOf(GraphRejectedException.class)
                    .hasMessageContainingAll("tickets of graph desk", "replayingCalls", "Session.entity");
            assertThatThrownBy(() -> desk(node).statefulOf("tickets", new Tickets()))
                    .isInstanceOf(GraphRejectedException.class);

            GraphHandle<?> old = node.akkord().attach("desk");
            Results.await(old.cancel("replaced"));
            Stateful<Tickets> tickets =
                    node.akkord().open().statefulOf("tickets", Stateful.lastState(old, "tickets", Tickets.class));
            assertThat(tickets.call(Tickets::next).await()).isEqualTo(2);
        }
    }

    @Test
    void aProgramThatReplaysItsCallsGetsTheRecordedAnswersAndGoesOn() {
        leaveOneTicket();
        try (AkkordNode node = program("on")) {
            Stateful<Tickets> tickets = desk(node).replayingCalls().stateful("tickets", Tickets::new);
            assertThat(tickets.call(Tickets::next).await()).isEqualTo(1);
            assertThat(tickets.call(Tickets::next).await()).isEqualTo(2);
        }
    }

    @Test
    void aReplayedCallThatDiffersIsRefused() {
        leaveOneTicket();
        try (AkkordNode node = program("on")) {
            Stateful<Tickets> tickets = desk(node).replayingCalls().stateful("tickets", Tickets::new);
            assertThatThrownBy(() -> tickets.call(each -> each.next() + 1).await())
                    .isInstanceOf(GraphRejectedException.class);
        }
    }

    @Test
    void anEntityTakesTheCallsOfEachProgram() {
        for (int start = 1; start <= 2; start++) {
            try (AkkordNode node = program("on")) {
                assertThat(node.akkord().entity("desk", Tickets::new).call(Tickets::next))
                        .isEqualTo(start);
            }
        }
    }

    @Test
    void whatAnEndedProgramLeftWaitsUntilItIsWanted() throws Exception {
        leaveReport();
        int before = RUNS.get();
        try (AkkordNode node = program("off")) {
            Session other = node.akkord();
            assertThat(notices.list)
                    .singleElement()
                    .extracting(ILoggingEvent::getFormattedMessage)
                    .asString()
                    .contains("report (1 of 2 tasks are recorded)", "under its name", "akkord.local.resume=forget");
            assertThat(node.access()
                            .admin()
                            .describe(new GraphId("report"))
                            .orElseThrow()
                            .word())
                    .isEqualTo("PAUSED");

            assertThat(other.compute(Task.literal(3))).isEqualTo(3);
            assertThat(status(other).message().orElseThrow()).contains("resumes when it is submitted again");
            assertThat(RUNS).hasValue(before);
            assertThat(other.compute("report", work())).isEqualTo(11);
        }
        assertThat(RUNS).as("the first task is kept").hasValue(before + 1);
    }

    @Test
    void whoAttachesAndAsksHasItGoOn() throws Exception {
        leaveReport();
        try (AkkordNode node = program("off")) {
            assertThat(get(node.akkord().attach("report"))).containsEntry("result", 11);
        }
    }

    @Test
    void whoCancelsItHasNothingRun() throws Exception {
        leaveReport();
        int before = RUNS.get();
        try (AkkordNode node = program("off")) {
            node.akkord()
                    .attach("report")
                    .cancel("not needed")
                    .toCompletableFuture()
                    .get(1, TimeUnit.MINUTES);
            assertThat(status(node.akkord()).state()).isEqualTo(GraphStatus.State.CANCELLED);
        }
        try (AkkordNode node = program("off")) {
            assertThat(notices.list).as("told once").hasSize(1);
            assertThat(node.akkord().compute(Task.literal(3))).isEqualTo(3);
        }
        assertThat(RUNS).hasValue(before);
    }

    @Test
    void aServiceGoesOnWithAllAndOthersMayForgetAll() throws Exception {
        leaveReport();
        try (AkkordNode node = program("forget")) {
            assertThat(status(node.akkord()).state()).isEqualTo(GraphStatus.State.CANCELLED);
        }
        gate = new CountDownLatch(1);
        reached = new CountDownLatch(1);
        try (AkkordNode node = program("off")) {
            node.akkord().submit("service", work());
            awaitBody();
        }
        reached = new CountDownLatch(1);
        try (AkkordNode node = program("on")) {
            assertThat(node.roles()).isNotEmpty();
            awaitBody();
        }
    }

    @Test
    void onlyANamedGraphLogsThatItHasFailed() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.addAppender(notices);
        try (AkkordNode node = program("off")) {
            Task<Integer> failing = Task.literal("te\nn").map(Integer::parseInt);
            assertThatThrownBy(() -> node.akkord().compute(failing)).hasMessageContaining("For input string");
            assertThatThrownBy(() -> node.akkord().compute("refund", failing)).hasMessageContaining("For input string");
        } finally {
            root.detachAppender(notices);
        }
        assertThat(notices.list.stream()
                        .map(ILoggingEvent::getFormattedMessage)
                        .filter(line -> line.contains("For input string")))
                .singleElement()
                .asString()
                .contains("graph refund has failed", "\"te n\"");
    }

    static final class Tickets {
        int last;

        int next() {
            return ++last;
        }
    }

    @Test
    void anEntityIsNeitherReportedAsUnfinishedWorkNorForgotten() {
        int expected = 0;
        for (String resume : List.of("off", "forget", "off")) {
            try (AkkordNode node = program(resume)) {
                int ticket = node.akkord().entity("tickets", Tickets::new).call(Tickets::next);
                assertThat(ticket).isEqualTo(++expected);
            }
        }
        assertThat(notices.list).isEmpty();
    }

    @Test
    void aCallEndsWithItsProgram() throws Exception {
        FutureTask<Integer> call;
        try (AkkordNode node = program("off")) {
            call = new FutureTask<>(() -> node.akkord().compute(work()));
            new Thread(call).start();
            awaitBody();
        }
        assertThatThrownBy(call::get).hasMessageContaining("closed");
        try (AkkordNode node = program("off")) {
            assertThat(node.akkord().compute(Task.literal(3))).isEqualTo(3);
            assertThat(notices.list).isEmpty();
        }
    }
}
