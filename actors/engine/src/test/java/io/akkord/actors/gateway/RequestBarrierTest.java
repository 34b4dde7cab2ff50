package io.akkord.actors.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.actors.entity.UncommittedEvents;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.GraphId;
import io.akkord.core.coordination.Request;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.persistence.chain.ChainPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RequestBarrierTest {

    private static final GraphId FIRST = new GraphId("first");
    private static final GraphId SECOND = new GraphId("second");

    private final TestInbox<ClientReply> replies = TestInbox.create();
    private final Recipient<ClientReply> client = ActorRecipient.of(replies.getRef());
    private final List<GraphId> askedToCommit = new ArrayList<>();
    private final List<GatewayCommand> passed = new ArrayList<>();
    private final UncommittedEvents uncommitted = new UncommittedEvents(graph -> {});
    private final BehaviorTestKit<GatewayCommand> barrier = BehaviorTestKit.create(RequestBarrier.before(
            Behaviors.receiveMessage(request -> {
                passed.add(request);
                return Behaviors.same();
            }),
            uncommitted));

    private void hold(GraphId graph, boolean isNew) {
        uncommitted.beginHolding(graph, isNew, () -> askedToCommit.add(graph));
    }

    private void stopSupervisorOf(GraphId graph) {
        uncommitted.put(graph, new UncommittedEvents.Entry(new ChainPosition(1, 1), List.of(), List.of()));
    }

    private GatewayCommand write(String reason) {
        return new GatewayCommand.ToGraph("other", new GraphCommand.CancelGraph(reason, client));
    }

    private GatewayCommand read() {
        return new GatewayCommand.ToGraph("other", new GraphCommand.GetStatus(client));
    }

    private List<GatewayCommand> passed() {
        barrier.selfInbox().getAllReceived().forEach(barrier::run);
        return passed;
    }

    @Test
    void requestsWaitForAllHeldResultsAndKeepTheirOrder() {
        List<GatewayCommand> requests = List.of(write("a"), read(), write("b"));
        hold(FIRST, false);
        hold(SECOND, false);

        requests.forEach(barrier::run);
        uncommitted.committed(SECOND);
        assertThat(passed()).isEmpty();
        uncommitted.committed(FIRST);

        assertThat(passed()).isEqualTo(requests);
        assertThat(askedToCommit).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    @Test
    void aRequestDoesNotWaitForResultsThatCameAfterIt() {
        hold(FIRST, false);
        barrier.run(write("early"));
        hold(SECOND, false);
        barrier.run(write("late"));

        uncommitted.committed(FIRST);

        assertThat(passed()).containsExactly(write("early"));
    }

    @Test
    void aStatusQueryCausesNoCommitOfAnotherGraph() {
        hold(FIRST, false);

        barrier.run(read());

        assertThat(passed()).containsExactly(read());
        assertThat(askedToCommit).isEmpty();
    }

    @Test
    void aNewPureGraphDelaysNoRequest() {
        hold(FIRST, true);

        barrier.run(write("a"));

        assertThat(passed()).containsExactly(write("a"));
    }

    @Test
    void aStalledCommitDelaysNeitherLeasesNorReadsOfOtherGraphs() {
        GatewayCommand read = new GatewayCommand.ToGraph("third", new GraphCommand.GetStatus(client));
        Request.Entry lock = new Request.Entry(1, Request.Phase.BEGUN, Optional.empty());
        GatewayCommand renewal = new GatewayCommand.Coordinate(new Request("owner", 1, 1, 0, List.of(lock)), client);
        hold(FIRST, false);

        List.of(write("a"), read, renewal).forEach(barrier::run);

        assertThat(passed()).containsExactly(read, renewal);
    }

    @Test
    void aDelayedRequestWakesTheGraphWhoseSupervisorHasStopped() {
        hold(FIRST, false);
        stopSupervisorOf(FIRST);

        barrier.run(write("a"));

        assertThat(passed()).singleElement().isInstanceOfSatisfying(GatewayCommand.ToGraph.class, to -> {
            assertThat(to.graph()).isEqualTo(FIRST.value());
            assertThat(to.command()).isInstanceOf(GraphCommand.WakeGraph.class);
        });
    }

    @Test
    void aLostResultFailsTheRequestsThatWaitedForItAndNoLaterOnes() {
        hold(FIRST, false);
        barrier.run(write("early"));
        stopSupervisorOf(FIRST);

        uncommitted.abandon(FIRST);
        barrier.run(write("late"));

        assertThat(passed()).containsExactly(write("late"));
        assertThat(replies.getAllReceived()).singleElement().isInstanceOf(ClientReply.Damaged.class);
    }
}
