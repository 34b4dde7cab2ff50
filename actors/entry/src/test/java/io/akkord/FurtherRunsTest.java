package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.EffectToken;
import io.akkord.api.Entity;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.Workflow;
import io.akkord.core.await.SignalTries;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FurtherRunsTest extends OnVirtualCluster {

    /** Takes one item in each run. */
    @Workflow("test-collector")
    static List<String> collect(List<String> before) {
        String item = inside(Task.awaiting("item", String.class));
        if (item.equals("end")) {
            return before;
        }
        List<String> items = new ArrayList<>(before);
        items.add(item);
        Session.current().expose("count", items.size());
        return Session.current().continueAsNew(Task.call(FurtherRunsTest::collect, items));
    }

    @Workflow("test-late-collector")
    static List<String> collectLater() {
        inside(after(600));
        return collect(List.of());
    }

    private static Task<List<String>> collector() {
        return Task.call(FurtherRunsTest::collect, List.<String>of());
    }

    private static GraphStatus statusOf(GraphHandle<?> graph) {
        return Results.await(graph.status());
    }

    private void send(String... items) {
        List.of(items).forEach(item -> akkord.signal("items", "item", item));
    }

    @Test
    void bufferedSignalsMoveToTheNextRunsInOrderAndTheHandleGetsTheLastResult() {
        GraphHandle<List<String>> items = akkord.submit("items", Task.call(FurtherRunsTest::collectLater));
        String large = "b".repeat(10_000);
        send("a", large, "c", large + "d", "end");

        assertThat(items.await()).containsExactly("a", large, "c", large + "d");
        assertThat(statusOf(items).attribute(GraphStatus.RUN)).contains(5L);
    }

    @Test
    void aLaterRunKeepsTheExposedValuesTheSignalKeysAndTheContentOfItsName() {
        GraphHandle<List<String>> items = akkord.submit("items", collector());
        akkord.signal("items", "item", "a", "message-1");
        send("b");
        restart(false);

        akkord.signal("items", "item", "a", "message-1");
        assertThat(Results.await(items.exposed("count", Integer.class))).contains(2);
        assertThatThrownBy(() -> akkord.submit("items", Task.call(FurtherRunsTest::collect, List.of("other"))))
                .isInstanceOf(GraphRejectedException.class);
        GraphHandle<List<String>> again = akkord.submit("items", collector());
        send("end");
        assertThat(again.await()).containsExactly("a", "b");
    }

    @Test
    void aCancellationReachesALaterRun() {
        GraphHandle<List<String>> items = akkord.submit("items", collector());
        send("a");
        pass(60);
        Results.await(items.cancel("enough"));

        assertThatThrownBy(items::await).isInstanceOf(GraphCancelledException.class);
    }

    static String paddedToken() {
        assertThat(EffectToken.current().graphId()).isEqualTo(GraphId.of("tokens of ä~"));
        return EffectToken.current().text() + " ".repeat(2_000);
    }

    @Workflow("test-tokens")
    static List<String> tokens(List<String> before) {
        List<String> all = new ArrayList<>(before);
        all.add(inside(Task.call(FurtherRunsTest::paddedToken).effect()).strip());
        return all.size() == 3 ? all : Session.current().continueAsNew(Task.call(FurtherRunsTest::tokens, all));
    }

    @Test
    void eachRunHasTokensAndStoredResultsOfItsOwn() {
        assertThat(akkord.compute("tokens of ä~", Task.call(FurtherRunsTest::tokens, List.<String>of())))
                .hasSize(3)
                .doesNotHaveDuplicates();
    }

    static String decline() {
        throw new IllegalStateException("declined");
    }

    @Workflow("test-open-step")
    static String leaveStepOpen(boolean fails) {
        Session.current().submit(slow("open", 600));
        if (fails) {
            Session.current().submit(Task.call(FurtherRunsTest::decline).effect());
        }
        try {
            return Session.current().continueAsNew(slow("next run", 1));
        } finally {
            inside(slow("finally", 1));
        }
    }

    @Test
    void theNextRunWaitsForFinallyBlocksAndSubmittedSteps() {
        akkord.compute("open", Task.call(FurtherRunsTest::leaveStepOpen, false));

        assertThat(LEDGER).endsWith("next run").containsExactlyInAnyOrder("finally", "open", "next run");
    }

    @Test
    void aSubmittedStepThatFailsEndsTheGraphInsteadOfTheRun() {
        assertThatThrownBy(() -> akkord.compute("open", Task.call(FurtherRunsTest::leaveStepOpen, true)))
                .isInstanceOf(TaskFailedException.class)
                .hasMessageContaining("declined");
        assertThat(LEDGER).doesNotContain("next run");
    }

    @Test
    void aCancellationBetweenTwoRunsCancelsTheGraph() {
        cluster.useWorkers(2);
        GraphHandle<String> open = akkord.submit("open", Task.call(FurtherRunsTest::leaveStepOpen, false));
        pass(60);
        Results.await(open.cancel("enough"));

        assertThatThrownBy(open::await).isInstanceOf(GraphCancelledException.class);
        assertThat(LEDGER).doesNotContain("next run");
    }

    static String continues() {
        return Session.current().continueAsNew(Task.call(String::strip, " next "));
    }

    @Test
    void aNestedOrUnnamedWorkflowIsRefusedButANamedChildContinues() {
        Task<String> continues = Task.call(FurtherRunsTest::continues).impure();

        assertThatThrownBy(() -> akkord.compute(continues)).hasMessageContaining("only a named graph");
        assertThatThrownBy(() -> workflow(() ->
                                inside(Task.call(FurtherRunsTest::continues).impure()))
                        .await())
                .hasMessageContaining("submit it under a name of its own");
        assertThat(akkord.compute(
                        "parent",
                        Task.call(() -> Session.current()
                                        .compute(
                                                "child",
                                                Task.call(FurtherRunsTest::continues)
                                                        .impure()))
                                .impure()))
                .isEqualTo("next");
    }

    @Test
    void aWorkflowCannotLeaveItsSagaForANewRun() {
        GraphHandle<String> saga = workflow(() -> Saga.run(steps -> {
            steps.step(slow("book", 1), slow("cancel", 1));
            return continues();
        }));

        assertThatThrownBy(saga::await).hasMessageContaining("inside of a saga");
        assertThat(LEDGER).containsExactly("book", "cancel");
    }

    @Test
    void aSignalStartsTheFirstRunReachesARunningOneAndStartsAnotherAfterTheEnd() {
        akkord.signalWithStart("items", collector(), "item", "a");
        akkord.signalWithStart("items", collector(), "item", "end", "message-1");
        assertThat(akkord.attach("items", Object.class).await()).isEqualTo(List.of("a"));

        akkord.signalWithStart("items", collector(), "item", "end", "message-1");
        assertThat(akkord.attach("items", Object.class).await()).isEqualTo(List.of("a"));

        akkord.signalWithStart("items", Task.call(FurtherRunsTest::collect, List.of("b")), "item", "c");
        akkord.signalWithStart("items", collector(), "item", "end", "message-1");
        restart(false);
        send("d", "end");
        assertThat(akkord.attach("items", Object.class).await()).isEqualTo(List.of("b", "c", "d"));
    }

    @Test
    void eachSignalThatComesAfterTheLastWaitOfARunStartsARunUnlessAnotherRunReadsIt() {
        akkord.signalWithStart("items", Task.call(FurtherRunsTest::serveOne), "item", "first");
        pass(60);
        akkord.signalWithStart("items", Task.call(FurtherRunsTest::serveOne), "item", "second");
        akkord.signalWithStart("items", Task.call(FurtherRunsTest::serveOne), "item", "third");
        restart(false);
        pass(6_000);

        assertThat(LEDGER).containsExactly("first", "second", "third");
        assertThat(akkord.attach("items", Object.class).await()).isEqualTo("third");
        assertThat(statusOf(akkord.attach("items")).state()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Workflow("test-two-names")
    static List<String> twoNames(List<String> before) {
        inside(after(600));
        List<String> all = new ArrayList<>(before);
        all.add(inside(Task.first(Task.awaiting("a", String.class), Task.awaiting("b", String.class))));
        all.add(inside(Task.first(Task.awaiting("a", String.class), Task.awaiting("b", String.class))));
        return all.size() == 6 ? all : Session.current().continueAsNew(Task.call(FurtherRunsTest::twoNames, all));
    }

    @Test
    void bufferedSignalsOfSeveralNamesWinRacesInTheOrderOfTheirArrival() {
        List<String> sent = List.of("b1", "b2", "a1", "b3", "b4", "a2");
        GraphHandle<List<String>> items =
                akkord.submit("items", Task.call(FurtherRunsTest::twoNames, List.<String>of()));
        sent.forEach(value -> akkord.signal("items", value.substring(0, 1), value));
        restart(false);

        assertThat(items.await()).isEqualTo(sent);
    }

    @Workflow("test-serve-one")
    static String serveOne() {
        String item = inside(Task.awaiting("item", String.class));
        inside(after(600));
        inside(slow(item, 1));
        return item;
    }

    @Test
    void aSignalThatItsWorkflowNeverReadsStartsExactlyOneRun() {
        akkord.signalWithStart("items", slow("run", 600), "item", "first");
        akkord.signalWithStart("items", slow("run", 600), "item", "second");
        pass(6_000);

        assertThat(LEDGER).containsExactly("run", "run");
        assertThat(statusOf(akkord.attach("items")).state()).isEqualTo(GraphStatus.State.COMPLETED);
    }

    @Test
    void aSignalDoesNotReplaceARunThatHasFailed() {
        akkord.submit("items", Task.call(FurtherRunsTest::decline));
        pass(60);

        assertThatThrownBy(() -> akkord.signalWithStart("items", collector(), "item", "a"))
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContaining("retry the graph or delete it");
    }

    static final class Log {
        String text = "";

        int append(int chars) {
            if (chars < 0) {
                throw new IllegalArgumentException("a negative length");
            }
            text += "x".repeat(chars);
            return text.length();
        }

        int refuse(byte[] largeArgument) {
            return append(-largeArgument.length);
        }

        String read() {
            return text;
        }
    }

    @Test
    void anEntityWithALargeStateKeepsFewCallsAndStillRepeatsEarlierAnswers() {
        Entity<Log> log = akkord.entity("log", Log::new);
        assertThat(log.callOnce("first", Log::append, 300_000)).isEqualTo(300_000);
        assertThat(log.callOnce("large", Log::read)).hasSize(300_000);
        assertThatThrownBy(() -> log.callOnce("wrong", Log::append, -1)).isInstanceOf(TaskFailedException.class);
        IntStream.rangeClosed(1, 20)
                .forEach(call -> assertThat(log.call(Log::append, 1)).isEqualTo(300_000 + call));
        restart(false);

        assertThat(statusOf(akkord.attach(log.id())).tasks()).isLessThan(50);
        assertThat(log.callOnce("first", Log::append, 300_000)).isEqualTo(300_000);
        assertThatThrownBy(() -> log.callOnce("first", Log::append, 1)).isInstanceOf(GraphRejectedException.class);
        assertThat(log.callOnce("large", Log::read)).hasSize(300_000);
        assertThat(workflow(() -> Session.current().entity("log", Log::new).callOnce("large", Log::read))
                        .await())
                .hasSize(300_000);
        assertThatThrownBy(() -> log.callOnce("wrong", Log::append, 1)).hasMessageContaining("a negative length");
        assertThat(log.call(Log::append, 0)).isEqualTo(300_020);
    }

    @Test
    void anEntityKeepsItsStateThroughARunInWhichAllCallsFail() {
        Entity<Log> log = akkord.entity("log", Log::new);
        log.call(Log::append, 7);
        IntStream.range(0, 12)
                .forEach(call -> assertThatThrownBy(() -> log.call(Log::refuse, new byte[1_000_000]))
                        .isInstanceOf(TaskFailedException.class));

        assertThat(statusOf(akkord.attach(log.id())).attribute(GraphStatus.RUN).orElseThrow())
                .isGreaterThan(2);
        assertThat(log.call(Log::append, 1)).isEqualTo(8);
    }

    /** Sends the second try of a signal without a key, whose id the graph does not know. */
    private ClientReply repeatAfter(Duration age, GraphId graph) {
        AtomicLong nanos = new AtomicLong();
        SignalTries tries =
                new SignalTries(List.of(String.class.getName()), true, () -> nanos.getAndAdd(age.toNanos()));
        tries.next();
        List<ClientReply> replies = new ArrayList<>();
        cluster.tell(new GatewayCommand.ToGraph(
                graph.value(),
                new GraphCommand.SendSignal(age.toNanos(), "unread", tries.next(), 1, 0, new byte[1], replies::add)));
        pass(1);
        return replies.get(0);
    }

    @Test
    @Tag("release")
    void afterThousandsOfCallsAnEntityRepeatsNeitherACallWithAKeyNorOneThatItHasForgotten() {
        Entity<Log> log = akkord.entity("log", Log::new);
        log.callOnce("first", Log::append, 1);
        // A large call ends the first run, whose signals are never forgotten.
        assertThatThrownBy(() -> log.call(Log::refuse, new byte[3 << 20])).isInstanceOf(TaskFailedException.class);
        log.call(Log::append, 0);
        pass(600);
        IntStream.range(0, 4_600).forEach(call -> log.call(Log::append, 0));
        restart(false);

        assertThatThrownBy(() -> log.callOnce("first", Log::append, 1))
                .hasMessageContaining("the call was not run again");
        assertThat(repeatAfter(Duration.ofSeconds(660), log.id()))
                .isInstanceOf(ClientReply.Refused.class)
                .asString()
                .contains("no longer knows");
        assertThat(repeatAfter(Duration.ofSeconds(300), log.id())).isInstanceOf(ClientReply.Accepted.class);
        assertThat(log.call(Log::append, 0)).isEqualTo(1);
    }

    @Test
    void aRepeatedCallWhoseAnswerWasDroppedFailsWithoutRunning() {
        Entity<Log> log = akkord.entity("log", Log::new);
        log.call(Log::append, 1_000_000);
        IntStream.range(0, 22).forEach(call -> log.callOnce("read-" + call, Log::read));

        assertThatThrownBy(() -> log.callOnce("read-0", Log::read))
                .isInstanceOf(GraphNotFoundException.class)
                .hasMessageContaining("keeps only its latest answers");
    }
}
