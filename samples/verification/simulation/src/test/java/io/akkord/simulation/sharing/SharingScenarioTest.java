package io.akkord.simulation.sharing;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.RetryPolicy;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.TaskOptions;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.MutantCatalogue;
import io.akkord.simulation.Soak;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Violation;
import io.akkord.simulation.cluster.World;
import io.akkord.simulation.scenario.WorkerSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator of competing graphs measures what happens, and its invariants tell right from wrong. */
class SharingScenarioTest {

    private static final GraphOptions IN_TURN = GraphOptions.DEFAULT.withSharding(ShardingStrategy.ROUND_ROBIN);

    @Test
    void graphsOfThreeCoordinatorsTakeTurnsInOneSlot() {
        SharingReport report = SharingScenario.on(1, 1)
                .coordinators(3)
                .submit(ZERO, 3, Job.single(ofSeconds(1)).ownedBy("ada"))
                .checked()
                .run();

        assertThat(report.startsOn(0))
                .extracting(start -> start.at().toSeconds())
                .containsExactly(0L, 1L, 2L);
        assertThat(report.graphs()).extracting(SharingReport.Graph::owner).containsOnly("ada");
        assertThat(report.idealMeanWait()).isEqualTo(ofSeconds(1));
        assertThat(report.meanWait()).isBetween(ofSeconds(1), ofMillis(1_100));
    }

    @Test
    void anEffectBeginsAgainAfterItsWorkerDiedButNotAfterItsSupervisorCrashed() {
        SharingReport report = SharingScenario.on(1, 1)
                .submit(ZERO, Job.single(ofSeconds(10)).withTasks(TaskOptions::asEffect))
                .join(ofSeconds(1), 1, WorkerSpec.of(1))
                .crashSupervisors(ofSeconds(2), 0)
                .kill(ofSeconds(8), 0)
                .run();

        assertThat(report.graphs().get(0).startsOf(0))
                .extracting(SharingReport.Start::worker)
                .containsExactly(0, 1);
    }

    @Test
    void aTaskUsesUpItsTriesWhenTheOnlyWorkerIsBroken() {
        Job job = Job.single(ofSeconds(1)).withTasks(task -> task.withRetry(RetryPolicy.tries(3)));

        SharingReport.Graph graph = SharingScenario.on(1, 1)
                .breakDown(ZERO, 0)
                .submit(ZERO, job)
                .run()
                .graphs()
                .get(0);

        assertThat(graph.starts()).hasSize(3);
        assertThat(graph.outcome()).isEqualTo(GraphStatus.State.FAILED);
    }

    @Test
    void aSlotMayIdleWhileTasksLackAnInputALabelOrAResource() {
        SharingReport report = SharingScenario.on(
                        List.of(WorkerSpec.of(2).withLabel("licensed").withResource("gpu", 1), WorkerSpec.of(1)))
                .submit(ZERO, Job.chain(2, ofSeconds(3)))
                .submit(ofSeconds(10), Job.batch(4, ofSeconds(3)).withTasks(task -> task.withRole("licensed")))
                .submit(ofSeconds(20), Job.batch(2, ofSeconds(3)).withTasks(task -> task.withResource("gpu", 1)))
                .run();

        assertThat(report.graphs())
                .extracting(graph -> graph.response().toSeconds())
                .containsOnly(6L);
    }

    @Test
    void aGraphThatWaitsBehindOlderWorkDoesNotStarve() {
        SharingReport report = SharingScenario.on(1, 1)
                .submit(ZERO, 2, Job.single(ofSeconds(200)))
                .run();

        assertThat(report.graphs()).anyMatch(graph -> graph.waited().toSeconds() == 200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ignored-retract", "unpublished-joiner"})
    void aBugThatKeepsWorkFromANewWorkerIsFound(String mutant) {
        assertFinds(
                mutant,
                Invariant.NO_SLOT_IDLES,
                SharingScenario.on(1, 1)
                        .submit(ZERO, Job.batch(40, ofMillis(200)))
                        .join(ofSeconds(1), 1, WorkerSpec.of(1)));
    }

    @Test
    void aGraphThatIsNeverServedIsFoundWhileLaterOnesKeepTheSlotBusy() {
        assertFinds(
                "neglected-graph",
                Invariant.NO_GRAPH_STARVES,
                SharingScenario.on(1, 1)
                        .submit(ZERO, 2, Job.single(ofSeconds(1)))
                        .submit(ofMillis(500), Job.batch(160, ofMillis(500))));
    }

    @Test
    void aGraphThatIsNeverServedIsFoundWhateverItsShardingStrategy() {
        assertFinds(
                "neglected-graph",
                Invariant.NO_GRAPH_STARVES,
                SharingScenario.on(2, 1)
                        .submit(ZERO, 2, Job.single(ofSeconds(1)).withOptions(IN_TURN)));
    }

    @Test
    void aSeedRunsTheSameWayEachTime() {
        assertThat(Soak.sharing().run(3).hash()).isEqualTo(Soak.sharing().run(3).hash());
    }

    private static void assertFinds(String name, Invariant invariant, SharingScenario scenario) {
        Mutant mutant = MutantCatalogue.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();

        assertThat(scenario.run().graphs())
                .extracting(SharingReport.Graph::outcome)
                .containsOnly(GraphStatus.State.COMPLETED);
        assertThatThrownBy(() -> scenario.run(
                        World.Options.ORDINARY.withSeams(mutant.seams().get())))
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.invariant()).isEqualTo(invariant));
    }
}
