package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.TaskOptions;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.Provenance;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.message.Completions;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SummariesTest {

    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();

    private GraphSummary summary() {
        return bench.scheduler.summary(new GraphId("g"), "here");
    }

    @Test
    void aGraphThatIsHeldUpStaysRunningAndItsConditionSaysByWhat() {
        bench.submit(NONE);
        assertThat(summary().word()).isEqualTo("WAITS-FOR-WORKERS");

        bench.join("a");
        assertThat(summary().word()).isEqualTo("RUNNING");

        bench.scheduler.pauseDispatch("the disk is full");
        assertThat(summary().word()).isEqualTo("PAUSED");
        assertThat(summary().status().state()).isEqualTo(GraphStatus.State.RUNNING);

        bench.complete("a", Completions.INLINE, 0);
        assertThat(summary().word()).isEqualTo("COMPLETED");
    }

    @Test
    void aTaskThatNoWorkerMayRunWaitsForWorkers() {
        bench.submit(TaskOptions.DEFAULT.withRole("gpu"), GraphOptions.DEFAULT, false, NONE, NONE)
                .join("a");

        assertThat(summary().condition()).isEqualTo(Condition.WAITS_FOR_WORKERS);
    }

    @Test
    void aWorkersShareHasOnlyResultsThatAreNeededAndNowhereElse() {
        bench.submit(NONE, NONE, new int[] {0, 1}).join("a");
        bench.completeSized("a", Completions.HELD, 700, 0);
        bench.completeSized("a", Completions.CHECKPOINT, 50, 1);

        assertThat(summary().shares()).containsExactly(new GraphSummary.Share("a", 1, 1, 700));
    }

    @Test
    void whatTheClientSaidOfItselfOutlivesTheSupervisorAndHidesNoHindrance() {
        Provenance client = new Provenance("Ada with L\n", "my.Main");
        ProgramCode program = new ProgramCode("", "two\nlines with more", List.of()).from(client);
        bench.submit(
                SchedulerBench.segment(0, new int[][] {NONE}, NONE, TaskOptions.DEFAULT)
                        .withProgram(program),
                GraphOptions.DEFAULT,
                false);
        bench.crash();

        assertThat(summary().provenance()).contains(new Provenance("Ada with L?", "my.Main"));
        assertThat(program.whyNotSent()).isEqualTo("two\nlines with more");
        assertThat(ProgramCode.NONE.provenance()).isEmpty();
    }

    @Test
    void theTimeOfAPauseIsAnAttributeThatASnapshotKeeps() {
        GraphState state = new GraphState();
        byte[] segment = SegmentCodec.encode(SchedulerBench.segment(0, new int[][] {NONE}, NONE, TaskOptions.DEFAULT));
        state.apply(new GraphEvent.GraphPart(0, 0, segment));
        state.apply(new GraphEvent.GraphSubmitted(1, SegmentCodec.digest(segment), GraphOptions.DEFAULT, false, 1, 0));
        state.apply(new GraphEvent.GraphPaused("Ada Lovelace", "outage", 60_500));

        GraphStatus status = GraphState.fromSnapshot(state.toSnapshot()).status(GraphId.of("g"), 0);

        assertThat(status.attribute(GraphStatus.PAUSED_SINCE)).contains(Instant.ofEpochSecond(60));
    }
}
