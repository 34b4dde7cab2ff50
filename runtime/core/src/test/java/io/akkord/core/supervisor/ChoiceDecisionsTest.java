package io.akkord.core.supervisor;

import static io.akkord.core.message.Completions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphOptions;
import io.akkord.api.Task;
import io.akkord.core.graph.compiler.FakeEncoder;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.supervisor.event.GraphEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChoiceDecisionsTest {
    private final SchedulerBench bench = new SchedulerBench();

    private void submit(Task<?> output) {
        GraphCompiler compiler = new GraphCompiler(new FakeEncoder(), GraphOptions.DEFAULT);
        bench.submit(compiler.extend(Graph.of(output).outputs()), GraphOptions.DEFAULT, false)
                .join("a");
    }

    private List<Integer> choices() {
        return bench.events(GraphEvent.ChoiceMade.class).stream()
                .map(made -> made.decision().input())
                .toList();
    }

    @Test
    void aRetriedRaceIsWonByTheEffectThatHasEndedSinceItFailed() {
        submit(Task.first(Task.call(() -> 1L).effect(), Task.call(() -> 2L).effect()));
        bench.fail("a", 0);
        bench.complete("a", INLINE, 1);

        assertThat(bench.scheduler.interventions().retry("somebody", 0)).isEmpty();
        bench.decide();
        bench.crash();

        assertThat(choices()).containsExactly(1);
    }
}
