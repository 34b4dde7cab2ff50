package io.akkord.core.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.Sharing;
import io.akkord.api.TaskOptions;
import io.akkord.core.access.AdmissionPolicy;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.supervisor.SchedulerBench;
import io.akkord.core.supervisor.state.GraphState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdmissionTest {
    private static final byte[] TASKS =
            SegmentCodec.encode(SchedulerBench.segment(0, new int[][] {{}}, new int[] {0}, TaskOptions.DEFAULT));

    private final FakeHost host = new FakeHost(List.of());

    @BeforeEach
    void configure() {
        host.admission = new AdmissionPolicy(Map.of("reports", Set.of(), "closed", Set.of("ada")), true, 10);
    }

    /** Returns the refusal. */
    private String submit(String pool, Optional<String> inherited) {
        List<ClientReply> replies = host.ask(client -> new GraphCommand.SubmitGraph(
                1,
                SegmentCodec.digest(TASKS),
                GraphOptions.DEFAULT.withPool(pool).withPriority(-4).withWeight(2),
                false,
                0,
                TASKS,
                client,
                inherited));
        return replies.get(0) instanceof ClientReply.Refused refused ? refused.message() : "";
    }

    @Test
    void anUnknownPoolIsRefusedWithTheUsableOnesAndLeavesNoEvent() {
        assertThat(submit("reprots", Optional.empty())).contains("no pool reprots", "[default, reports]");
        assertThat(host.journal).isEmpty();
        assertThat(submit("default", Optional.empty())).isEmpty();
    }

    @Test
    void aFullQueueRefusesANewGraphButNotAnExistingName() {
        host.queuedGraphs = Map.of("reports", 10);
        assertThat(submit("reports", Optional.empty())).contains("akkord.coordinator.queued-graphs-limit is 10");
        host.queuedGraphs = Map.of("reports", 9);
        assertThat(submit("reports", Optional.empty())).isEmpty();
        host.queuedGraphs = Map.of("closed", 10);
        assertThat(submit("closed", Optional.empty())).isEmpty();
    }

    @Test
    void aChildPassesAFullQueueAndKeepsARemovedPoolButCannotChooseAClosedOne() {
        host.queuedGraphs = Map.of("removed", 10);
        assertThat(submit("closed", Optional.of("removed"))).contains("akkord.pools.closed.users");
        assertThat(submit("removed", Optional.of("removed"))).isEmpty();
    }

    @Test
    void theValuesSurviveAReplayAndASnapshot() {
        submit("reports", Optional.empty());
        GraphState replayed = new GraphState();
        host.journal.forEach(replayed::apply);
        assertThat(Sharing.of(
                        GraphState.fromSnapshot(replayed.toSnapshot()).view().options()))
                .isEqualTo(Sharing.NONE.withPool("reports").withPriority(-4).withWeight(2));
    }

    @Test
    void theFullQueueOfOnePoolLeavesAnotherItsPartOfTheLimit() {
        host.queuedGraphs = Map.of("bob", 10, "reports", 5);
        assertThat(submit("reports", Optional.empty())).contains("15 graphs are waiting");
        host.queuedGraphs = Map.of("bob", 10, "reports", 4);
        assertThat(submit("reports", Optional.empty())).isEmpty();
    }
}
