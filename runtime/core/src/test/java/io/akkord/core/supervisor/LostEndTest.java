package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The store of the journal has lost its end, and workers remember what stood there. */
class LostEndTest {

    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();

    /** One task is recorded; the second life and an extension are lost. */
    private int lose() {
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, true, NONE, NONE);
        bench.join("a");
        bench.complete("a", INLINE, 0);
        int kept = bench.journal.size();
        bench.crash();
        bench.inventory("a", NONE, NONE, NONE);
        assertThat(bench.extend(1, 1, NONE, NONE)).isEmpty();
        assertThat(bench.dispatched("a")).containsExactly(1);
        bench.crash(kept);
        return kept;
    }

    @Test
    void theNextLifeNamesTheLossUnderAnEpochThatNobodyHasSeen() {
        int kept = lose();
        assertThat(bench.view().epoch()).isEqualTo(3);
        assertThat(bench.events(GraphEvent.EventsLost.class)).singleElement().satisfies(lost -> {
            assertThat(lost.first()).isEqualTo(kept + 1L);
            assertThat(bench.scheduler.status(new GraphId("g")).message().orElse(""))
                    .contains(lost.text());
        });
    }

    @Test
    void whatAWorkerDidOfALostExtensionIsDropped() {
        lose();
        bench.completeAttempts("a", INLINE, new int[] {1}, 1);
        bench.inventory("a", new int[] {1}, NONE, NONE);
        assertThat(bench.cancelled("a")).contains(1);
        assertThat(bench.recorded()).containsExactly(0);
    }

    @Test
    void anExtensionDoesNotGetTheNumbersOfAFirstCallThatWasLost() {
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, true, NONE, NONE);
        int worker = bench.join("a");
        int kept = bench.journal.size();
        byte[] tasks =
                SegmentCodec.encode(SchedulerBench.segment(0, new int[][] {NONE}, new int[] {0}, TaskOptions.DEFAULT));
        bench.scheduler.received(worker, new ToSupervisor.Called(new CallId(0, 1, 2, 0), 1, tasks));
        bench.decide();
        assertThat(bench.dispatched("a")).containsExactly(1);

        bench.crash(kept);
        Optional<String> refusal = bench.extend(1, 1, NONE, NONE);
        bench.completeAttempts("a", INLINE, new int[] {1}, 1);

        assertThat(bench.recorded())
                .as("the result of the call, as that of the extension")
                .isEmpty();
        assertThat(refusal.orElse("")).contains("open a new graph");
        assertThat(bench.view().isEnded()).as("its futures go on").isFalse();
    }

    @Test
    void aGrowingGraphThatWasLostAsAWholeDoesNotBeginAgainWithItsTokens() {
        bench.submitGrowing(NONE, NONE);
        bench.crash(0);

        bench.submitGrowing(NONE, NONE);

        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    /** What others return is numbered in the order in which they return, and effects are known outside by their numbers. */
    @Test
    void aGraphEndsIfItsTasksCouldGetTheNumbersOfOthers() {
        bench.submitGrowing(NONE, NONE);
        bench.join("a");
        int kept = bench.journal.size();
        bench.crash();
        assertThat(bench.view().isEnded()).as("nothing was lost").isFalse();
        bench.crash(kept);
        assertThat(bench.scheduler.status(new GraphId("g"))).satisfies(status -> {
            assertThat(status.state()).isEqualTo(GraphStatus.State.CANCELLED);
            assertThat(status.message().orElse("")).contains("submit it again under another name");
        });
        assertThat(bench.sent("a", ToWorker.CloseGraph.class)).hasSize(1);
    }

    @Test
    void aGraphEndsIfABodyCallsForTasksWhoseNumbersOthersMayHaveHad() {
        bench.submit(NONE, NONE);
        bench.join("a");
        int kept = bench.journal.size();
        bench.crash();
        bench.crash(kept);
        assertThat(bench.view().isEnded()).as("nobody has called").isFalse();
        bench.scheduler.received(bench.number("a"), new ToSupervisor.Called(new CallId(0, 1, 2, 0), 1, new byte[0]));
        bench.scheduler.decide(0, 0);
        assertThat(bench.view().outcome()).isEqualTo(GraphStatus.State.CANCELLED);
    }
}
