package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.GraphEvent;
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
    void aGraphThatCanGrowGoesOnInAnotherBranch() {
        bench.submitGrowing(NONE, NONE);
        bench.join("a");
        int kept = bench.journal.size();
        bench.crash();
        assertThat(bench.view().timeline().hasBranched()).as("nothing was lost").isFalse();

        bench.crash(kept);

        assertThat(bench.view().isEnded()).isFalse();
        assertThat(bench.view().timeline().hasLostWork()).isTrue();
        assertThat(bench.sent("a", ToWorker.OpenBranch.class)).singleElement().matches(open -> open.branch() != 0);
    }

    @Test
    void whatAWorkerDidOfALostExtensionIsDropped() {
        lose();
        bench.completeAttempts("a", INLINE, new int[] {1}, 1);
        bench.inventory("a", new int[] {1}, NONE, NONE);
        assertThat(bench.cancelled("a")).contains(1);
        assertThat(bench.recorded()).containsExactly(0);
    }
}
