package io.akkord.execution.inline.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.message.Completions;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.Passivation;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test plays the supervisors. */
class InlineCatalogueTest {
    private static final long YEAR = Duration.ofDays(365).toMillis();
    private static final GraphId REPORT = new GraphId("report");
    private static final byte[] VALUE = {4, 2};
    private static final byte[] SEGMENT = SegmentCodec.encode(new GraphCompiler(
                    new OperationEncoder(
                            new ValueCodec(AllowList.everything(), InlineCatalogueTest.class.getClassLoader())),
                    GraphOptions.DEFAULT)
            .extend(Map.of("result", Task.call(System::lineSeparator))));

    private final EventLoop loop = EventLoop.inVirtualTime(Instant.ofEpochMilli(YEAR));
    private final MemoryJournal journal = new MemoryJournal(EventCodec.NONE, MemoryJournal.DEFAULT_RETENTION);
    private final Map<String, Long> woken = new HashMap<>();
    private LoopProcess coordinator = loop.process("coordinator");
    private InlineCatalogue catalogue;

    @BeforeEach
    void restart() throws InterruptedException {
        coordinator.kill();
        coordinator = loop.process("coordinator");
        catalogue = new InlineCatalogue(coordinator, journal, this::supervise);
        runEvents();
    }

    private void supervise(String graph, GraphCommand command) {
        if (command instanceof GraphCommand.WakeGraph wake) {
            woken.putIfAbsent(graph, loop.wallMillis());
            wake.replyTo().tell(new CatalogueCommand.GraphAwake(graph));
        } else if (command instanceof GraphCommand.PruneGraph prune) {
            GraphId id = new GraphId(graph);
            journal.prune(id, journal.replay(id).view(), loop.wallMillis());
            prune.replyTo().tell(new CatalogueCommand.GraphGone(graph));
        }
    }

    /** Neither clock moves. */
    private void runEvents() throws InterruptedException {
        CompletableFuture<Boolean> idle = new CompletableFuture<>();
        coordinator.whenIdle(() -> idle.complete(true));
        loop.await(idle, EventLoop.FOREVER);
    }

    private void submit(String graph) {
        journal.append(
                new GraphId(graph),
                List.of(
                        new GraphEvent.EpochStarted(3, "node", YEAR),
                        new GraphEvent.GraphPart(0, 0, SEGMENT),
                        new GraphEvent.GraphSubmitted(
                                1, SegmentCodec.digest(SEGMENT), GraphOptions.DEFAULT, false, YEAR, 0)));
        catalogue.address().tell(new CatalogueCommand.EnterGraph(graph, reply -> {}));
    }

    private void submitWaiting(String graph, long untilMillis) {
        submit(graph);
        GraphEvent.GraphPassivated event = new GraphEvent.GraphPassivated(untilMillis, "something");
        journal.append(new GraphId(graph), List.of(event));
        catalogue.address().tell(new CatalogueCommand.WakeLater(graph, Passivation.wakeMillis(event)));
    }

    private void run(String graph) throws InterruptedException {
        submit(graph);
        int[] zero = {0};
        int[] one = {1};
        Completions result = new Completions(
                zero,
                one,
                new long[1],
                zero,
                zero,
                new long[] {2},
                zero,
                new byte[] {Completions.INLINE},
                new int[] {2},
                VALUE);
        journal.append(
                new GraphId(graph),
                List.of(
                        new GraphEvent.WorkerSeen(0, "worker", "node"),
                        new GraphEvent.TasksDispatched(zero, zero, one, new byte[1], zero, zero),
                        new GraphEvent.TasksCompleted(zero, result),
                        new GraphEvent.GraphCompleted(GraphStatus.State.COMPLETED, "", YEAR)));
        catalogue.address().tell(new CatalogueCommand.LeaveGraph(graph, "COMPLETED", YEAR, reply -> {}));
        runEvents();
    }

    private ClientReply ask(Function<Recipient<ClientReply>, GatewayCommand> request) throws InterruptedException {
        CompletableFuture<ClientReply> reply = new CompletableFuture<>();
        coordinator.execute(() -> catalogue.handle(request.apply(reply::complete)));
        loop.await(reply, EventLoop.FOREVER);
        return reply.getNow(null);
    }

    private Optional<ClientReply> prunedResult(long wallMillis) {
        return journal.answerIfPruned(REPORT, new GraphCommand.GetResult("result", reply -> {}), wallMillis);
    }

    @Test
    void afterACrashRunningGraphsAreWokenAtOnceAndPassivatedOnesOnTime() throws Exception {
        run("ended");
        submit("runs");
        submitWaiting("sleeps", 2 * YEAR);
        submitWaiting("waits", Long.MAX_VALUE);
        restart();
        assertThat(woken).containsOnlyKeys("runs");

        loop.await(new CompletableFuture<>(), EventLoop.FOREVER);
        assertThat(woken).isEqualTo(Map.of("runs", YEAR, "sleeps", 2 * YEAR - 2000));
        assertThat(loop.wallMillis()).isEqualTo(woken.get("sleeps"));
    }

    @Test
    void aGraphThatEndsWhilePassivatedLeavesNoAlarm() throws Exception {
        submitWaiting("cancelled", 3 * YEAR);
        submitWaiting("sleeps", 2 * YEAR);
        catalogue.address().tell(new CatalogueCommand.LeaveGraph("cancelled", "CANCELLED", YEAR, reply -> {}));
        loop.await(new CompletableFuture<>(), EventLoop.FOREVER);
        assertThat(woken).isEqualTo(Map.of("sleeps", loop.wallMillis()));
    }

    @Test
    void historiesStayBoundedWithoutATickWhileStandingGraphsStay() throws Exception {
        run("published.model");
        run("scattered.abc");
        submitWaiting("entity.cart", Long.MAX_VALUE);
        for (int i = 0; i < 100_000; i++) {
            run("g-a-" + i);
        }
        assertThat(journal.graphs()).hasSizeLessThan(250);

        restart();
        loop.await(new CompletableFuture<>(), Duration.ofDays(365));
        loop.await(new CompletableFuture<>(), Duration.ofDays(1));
        assertThat(journal.graphs())
                .extracting(GraphId::value)
                .contains("published.model", "scattered.abc", "entity.cart", "g-a-99900", "g-a-99999");
    }

    @Test
    void aPrunedNameKeepsItsResultForThirtyDays() throws Exception {
        run("report");
        assertThat(ask(client -> new GatewayCommand.PruneHistory("report", client)))
                .isEqualTo(new ClientReply.Deleted());
        long expiry = YEAR + Duration.ofDays(30).toMillis();
        assertThat(prunedResult(expiry).orElseThrow())
                .usingRecursiveComparison()
                .isEqualTo(new ClientReply.ResultInline(VALUE));
        assertThat(prunedResult(expiry + 1)).isEmpty();
    }

    @Test
    void aDeletedNameIsFreeAndContinuesItsEpochs() throws Exception {
        run("report");
        run("other");
        assertThat(ask(client -> new GatewayCommand.DeleteGraph("report", client)))
                .isEqualTo(new ClientReply.Deleted());
        assertThat(prunedResult(YEAR)).isEmpty();
        assertThat(journal.replay(REPORT).view().eventNumber()).isZero();
        assertThat(journal.replay(REPORT).epoch()).isEqualTo(3);
        assertThat(ask(client -> new GatewayCommand.ListIds("", true, "", client)))
                .isEqualTo(new ClientReply.GraphIds(List.of("other")));
    }

    @Test
    void eventsKeepTheirNumbersWhenEarlierOnesAreCut() {
        submit("report");
        journal.cutBefore(REPORT, 3);
        journal.cutBefore(REPORT, 0);
        assertThat(journal.event(REPORT, 3)).isInstanceOf(GraphEvent.GraphSubmitted.class);
    }

    @Test
    void aGraphThatDoesNotAnswerIsListedAsSuch() throws Exception {
        submit("silent");
        GraphStatus listed =
                ((ClientReply.Graphs) ask(GatewayCommand.ListAll::new)).graphs().get(0);
        assertThat(listed.id().value()).isEqualTo("silent");
        assertThat(listed.state()).isEqualTo(GraphStatus.State.NOT_ANSWERING);
        assertThat(listed.message().orElseThrow()).contains("within 3 s");
    }
}
