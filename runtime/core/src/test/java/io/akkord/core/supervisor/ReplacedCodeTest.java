package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.state.GraphState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A worker that has run a graph's former code must drop the graph, also if it gets no further task of it. */
class ReplacedCodeTest {
    private final SchedulerBench bench = new SchedulerBench();

    private void replaceTheCodeWhileATaskRuns() {
        GraphSegment plain = SchedulerBench.segment(0, new int[][] {{}}, new int[] {0}, TaskOptions.DEFAULT);
        ProgramCode sent = new ProgramCode("former", "", List.of());
        bench.submit(
                        plain.withOperationTable(
                                List.of(plain.operationTable().get(0).withProgram(sent))),
                        GraphOptions.DEFAULT,
                        false)
                .join("a");
        assertThat(bench.scheduler.interventions().replaceCode("new", "somebody", 0))
                .isEmpty();
        bench.decide();
        bench.present.clear();
        bench.crash();
    }

    @Test
    void itIsToldAsSoonAsItIsMetAgain() {
        replaceTheCodeWhileATaskRuns();
        bench.join("b");

        bench.register("a", 1);

        assertThat(bench.dispatched("a")).isEmpty();
        assertThat(bench.sent("a", ToWorker.OpenBranch.class))
                .singleElement()
                .matches(branch -> branch.open().anew());
    }

    @Test
    void itIsToldIfTheGraphHasEndedMeanwhile() {
        replaceTheCodeWhileATaskRuns();
        bench.scheduler.interventions().cancel("not needed", 0);
        bench.decide();

        bench.register("a", 1);

        assertThat(bench.instructions).contains(new Instruction.Send(0, new ToWorker.CloseGraph()));
    }

    @Test
    void theNewCodeRunsInAnotherBranchWithTheSameTokens() {
        replaceTheCodeWhileATaskRuns();
        bench.join("b");

        assertThat(bench.sent("b", ToWorker.OpenBranch.class)).singleElement().satisfies(open -> {
            assertThat(open.branch()).isNotZero();
            assertThat(open.marks().isEmpty()).isTrue();
        });
        assertThat(GraphState.fromSnapshot(bench.state.toSnapshot())
                        .view()
                        .timeline()
                        .branch())
                .isEqualTo(bench.view().timeline().branch());
    }
}
