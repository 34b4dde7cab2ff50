package io.akkord.core.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.link.Payload;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.Completions;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.SpaceLevel;
import io.akkord.core.supervisor.SchedulerBench;
import io.akkord.core.supervisor.event.GraphEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SupervisorTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final GraphSegment ONE_TASK =
            SchedulerBench.segment(0, new int[][] {{}}, new int[] {0}, TaskOptions.DEFAULT);
    private static final String OUTPUT = ONE_TASK.outputNames().get(0);

    private FakeHost host = new FakeHost(List.of());

    private List<ClientReply> ask(Function<Recipient<ClientReply>, GraphCommand> request) {
        return host.ask(request);
    }

    private List<ClientReply> submit(boolean open) {
        byte[] bytes = SegmentCodec.encode(ONE_TASK);
        return ask(client -> new GraphCommand.SubmitGraph(
                1, SegmentCodec.digest(bytes), GraphOptions.DEFAULT, open, 0, bytes, client));
    }

    private void passivate() {
        submit(false);
        ask(client -> new GraphCommand.PauseGraph("me", "", client));
        host.pass(host.settings().retention().untilPassivation().plus(SECOND));
    }

    private GraphStatus status() {
        return ((ClientReply.Status) ask(GraphCommand.GetStatus::new).get(0)).status();
    }

    private void startAfter(Consumer<SchedulerBench> ending) {
        SchedulerBench bench = new SchedulerBench().submit(ONE_TASK, GraphOptions.DEFAULT, false);
        bench.join("worker");
        ending.accept(bench);
        host = new FakeHost(bench.journal);
    }

    @Test
    void aRepeatedRequestToAcceptCodeGetsTheFirstAnswer() {
        List<ClientReply> first = ask(client -> new GraphCommand.AcceptCode(1, Map.of(), "ada", client));
        submit(false);

        assertThat(ask(client -> new GraphCommand.AcceptCode(1, Map.of(), "ada", client)))
                .hasSize(1)
                .isEqualTo(first);
        assertThat(ask(client -> new GraphCommand.AcceptCode(2, Map.of(), "ada", client)))
                .isNotEqualTo(first);
    }

    @Test
    void aReplyIsHeldUntilTheCommit() {
        submit(true);
        host.commitTime = SECOND;
        List<ClientReply> replies = new ArrayList<>();
        host.self().tell(new GraphCommand.CancelTask(OUTPUT, replies::add));
        host.self().tell(new GraphCommand.GetResult(OUTPUT, replies::add));

        host.pass(SECOND.minusMillis(1));
        assertThat(replies).isEmpty();

        host.pass(SECOND);
        assertThat(replies).hasExactlyElementsOfTypes(ClientReply.TaskStates.class, ClientReply.ResultCancelled.class);
    }

    @Test
    void aQuestionThatWaitedBehindASubmissionAlsoWaitsForItsCommit() {
        host.cleanupTime = SECOND;
        host.commitTime = SECOND;
        submit(false);
        List<ClientReply> replies = ask(GraphCommand.DescribeGraph::new);

        host.pass(SECOND);
        assertThat(replies).isEmpty();

        host.pass(SECOND);
        assertThat(replies).hasExactlyElementsOfTypes(ClientReply.Described.class);
    }

    @Test
    void aDamagedResultIsReportedWhileAnUnavailableJournalGivesNoAnswer() {
        startAfter(bench -> bench.complete("worker", Completions.INLINE, 0));

        host.readAnswer = new StoreAnswer.Unknown<>("timed out");
        assertThat(ask(client -> new GraphCommand.GetResult(OUTPUT, client))).isEmpty();

        host.readAnswer = new StoreAnswer.Failed<>("bad checksum");
        assertThat(ask(client -> new GraphCommand.GetResult(OUTPUT, client)))
                .containsExactly(new ClientReply.ResultMissing("the journal could not be read: bad checksum"));
    }

    @Test
    void watchingAnOpenGraphRenewsItsLeaseButAskingForItsStatusDoesNot() {
        Duration almost = host.settings().clientLease().minus(SECOND);
        submit(true);
        host.pass(almost);
        ask(GraphCommand.WatchGraph::new);
        host.pass(almost);
        assertThat(status().state()).isEqualTo(GraphStatus.State.RUNNING);

        host.pass(SECOND.multipliedBy(3));
        assertThat(status().state()).isEqualTo(GraphStatus.State.CANCELLED);
        assertThat(status().message()).contains("the client's lease ran out");
    }

    @Test
    void aGraphThatOnlyWaitsIsPassivatedAndOnlyAChangeWakesItEarly() {
        passivate();
        assertThat(host.hasStopped).isTrue();
        assertThat(host.toldCatalogue).last().isInstanceOf(CatalogueCommand.WakeLater.class);

        host = new FakeHost(host.journal);
        assertThat(host.<CatalogueCommand>ask(GraphCommand.WakeGraph::new))
                .hasExactlyElementsOfTypes(CatalogueCommand.WakeLater.class);
        assertThat(status().epoch()).isEqualTo(1);

        ask(client -> new GraphCommand.UnpauseGraph("me", client));
        assertThat(status().epoch()).isEqualTo(2);
        assertThat(host.toldCatalogue).contains(new CatalogueCommand.GraphAsleep("graph"));
    }

    @Test
    void aFullDiskRefusesANewGraphForNow() {
        host.disk = SpaceLevel.NO_ADMISSION;

        assertThat(submit(false))
                .containsExactly(
                        new ClientReply.Refused("no room", Attributes.NONE.with(AttributeKeys.TEMPORARY, true)));
        assertThat(host.journal).isEmpty();
    }

    @Test
    void onAFullDiskAChangeWaitsAndTheStatusSaysWhy() {
        submit(true);
        int events = host.journal.size();
        host.disk = SpaceLevel.NO_WRITES;

        List<ClientReply> replies = ask(client -> new GraphCommand.SealGraph(0, client));
        host.pass(SECOND);
        assertThat(replies).isEmpty();
        assertThat(host.journal).hasSize(events);
        assertThat(status().message()).get().asString().contains(host.pause());

        host.disk = SpaceLevel.AMPLE;
        host.pass(SECOND);
        assertThat(replies).hasExactlyElementsOfTypes(ClientReply.Accepted.class);
    }

    @Test
    void aCancellationIsCommittedEvenOnAFullDisk() {
        submit(true);
        host.disk = SpaceLevel.NO_WRITES;

        List<ClientReply> replies = ask(client -> new GraphCommand.CancelGraph("it fills the disk", client));

        assertThat(replies).hasExactlyElementsOfTypes(ClientReply.Accepted.class);
        assertThat(status().state()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    @Test
    void aRetryOnAFullDiskIsCommittedOnceThereIsRoom() {
        startAfter(bench -> bench.fail("worker", 0));
        host.disk = SpaceLevel.NO_WRITES;
        ask(client -> new GraphCommand.RetryGraph(1, "me", client));
        host.pass(SECOND);

        host.disk = SpaceLevel.AMPLE;
        host.pass(SECOND);

        assertThat(host.journal).hasAtLeastOneElementOfType(GraphEvent.GraphResumed.class);
    }

    @Test
    void aResumedGraphIsWokenEvenIfItsClientNeverAsksAgain() {
        startAfter(bench -> bench.fail("worker", 0));
        host.toldCatalogue.clear();

        ask(client -> new GraphCommand.RetryGraph(1, "me", client));

        assertThat(host.toldCatalogue)
                .hasExactlyElementsOfTypes(CatalogueCommand.EnterGraph.class, CatalogueCommand.GraphAsleep.class);
    }

    @Test
    void aLateFrameDoesNotMakeADormantSupervisorDecide() {
        passivate();
        host = new FakeHost(host.journal);
        int events = host.journal.size();
        WorkerInfo worker = new WorkerInfo("worker", 1, 1, "node", Set.of(), 1, Map.of(), 0, "path", "host", 1);
        host.roster = new Roster(1, List.of(worker), Set.of(), List.of(), List.of());

        ask(nobody -> new LocalWorkerFrame("worker", 1, 1, 1, new Payload.Several(List.of()), 0));

        assertThat(host.journal).hasSize(events);
    }

    @Test
    void aGraphThatEndsAfterARestartWithoutAnEntryIsEnteredSoThatItIsPruned() {
        startAfter(bench -> {});
        ask(client -> new GraphCommand.CancelGraph("not needed", client));

        assertThat(host.toldCatalogue)
                .extracting(command -> command.getClass().getSimpleName())
                .containsSubsequence("EnterGraph", "LeaveGraph");
    }
}
