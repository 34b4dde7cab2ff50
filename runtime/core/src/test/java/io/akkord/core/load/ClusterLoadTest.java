package io.akkord.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.TaskOptions;
import io.akkord.core.liveness.Roster;
import io.akkord.core.liveness.WorkerInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ClusterLoadTest {
    private static final Footprint GPU = new Footprint(false, Map.of("gpu", 1));
    private static final Requirement ANY = new Requirement(Footprint.SLOT, Optional.empty(), 0);
    private static final WorkerInfo PLAIN = new WorkerInfo("plain", 1, 1, "", Set.of(), 2, Map.of(), 0, "", "", 0);
    private static final WorkerInfo RICH =
            new WorkerInfo("rich", 2, 1, "", Set.of("ssd"), 4, Map.of("gpu", 1), 0, "", "", 0);

    private final ClusterLoad cluster = new ClusterLoad();
    private final List<String> woken = new ArrayList<>();

    private void register(Set<String> leaving, WorkerInfo... workers) {
        cluster.follow(new Roster(1, List.of(workers), leaving, List.of(), List.of()), roster -> {});
    }

    private ClusterLoad.Account waiting(String graph, Requirement requirement, int tasks) {
        ClusterLoad.Account account = cluster.open(graph, () -> woken.add(graph));
        account.update(new LoadUpdate(Map.of(), List.of(), Map.of(requirement, tasks), Set.of()));
        return account;
    }

    private ClusterLoad.Account running(String graph, WorkerInfo worker, Footprint footprint, int tasks) {
        ClusterLoad.Account account = cluster.open(graph, () -> woken.add(graph));
        account.update(new LoadUpdate(
                Map.of(cluster.of(worker), Load.NONE.plus(footprint, tasks)), List.of(), Map.of(), Set.of()));
        return account;
    }

    @Test
    void eachFreeSlotWakesOneGraphInTheOrderOfTheirArrival() {
        ClusterLoad.Account large = waiting("large", ANY, 1000);
        IntStream.range(0, 100).forEach(i -> waiting("small" + i, ANY, 1));

        register(Set.of(), PLAIN);

        assertThat(woken).containsExactly("large", "small0");
        assertThat(large.takeOffers()).hasSize(1);
    }

    @Test
    void theOffersOfAGraphThatEndsPassToTheNextOne() {
        register(Set.of(), PLAIN);
        ClusterLoad.Account first = waiting("first", ANY, 2);
        ClusterLoad.Account second = waiting("second", ANY, 5);
        assertThat(second.takeOffers()).isEmpty();

        first.close();

        assertThat(second.takeOffers()).hasSize(2);
    }

    @Test
    void aDeclinedOfferIsNotRepeatedUntilTheGraphWantsItAgain() {
        register(Set.of(), PLAIN);
        ClusterLoad.Account graph = waiting("graph", ANY, 1);
        List<Offer> offers = graph.takeOffers();

        graph.update(new LoadUpdate(Map.of(), offers, Map.of(ANY, 1), Set.copyOf(offers)));
        assertThat(graph.takeOffers()).isEmpty();

        graph.update(new LoadUpdate(Map.of(), List.of(), Map.of(ANY, 1), Set.of()));
        assertThat(graph.takeOffers()).hasSize(1);
    }

    @Test
    void tasksThatWaitForAResourceLeaveTheirSlotsToOthers() {
        register(Set.of(), RICH);
        running("training", RICH, GPU, 4);

        assertThat(waiting("gpu", new Requirement(GPU, Optional.empty(), 0), 9).takeOffers())
                .isEmpty();
        assertThat(waiting("plain", ANY, 9).takeOffers()).hasSize(3);
    }

    @Test
    void aTaskWithALabelIsOfferedOnlyWorkersThatHaveIt() {
        register(Set.of(), PLAIN, RICH);

        assertThat(waiting("graph", new Requirement(Footprint.SLOT, Optional.of("ssd"), 0), 9)
                        .takeOffers())
                .hasSize(4)
                .allMatch(offer -> offer.worker().info().equals(RICH));
    }

    @Test
    void stepsAreOfferedThreadsOfAWorkerWhoseSlotsAreTaken() {
        register(Set.of(), PLAIN);
        running("batch", PLAIN, Footprint.SLOT, 2);
        running("orders", PLAIN, Footprint.STEP, 5);

        assertThat(waiting("graph", new Requirement(Footprint.STEP, Optional.empty(), 8), 9)
                        .takeOffers())
                .hasSize(3);
    }

    @Test
    void aWorkerThatIsLeavingIsNotOffered() {
        register(Set.of("plain"), PLAIN);

        assertThat(waiting("graph", ANY, 1).takeOffers()).isEmpty();
    }

    @Test
    void theTasksOfOtherCoordinatorsTakeSlotsUntilTheWorkerReportsTheirEnd() {
        register(Set.of(), PLAIN);
        cluster.reported("plain", 1, LoadReport.of(Load.NONE.plus(Footprint.SLOT, 2)));
        waiting("graph", ANY, 1);

        cluster.reported("plain", 77, LoadReport.of(Load.NONE));
        assertThat(woken).as("after a report under another registration").isEmpty();

        cluster.reported("plain", 1, LoadReport.of(Load.NONE));
        assertThat(woken).containsExactly("graph");
    }

    @Test
    void aNewSupervisorReplacesTheLoadThatItsPredecessorHasLeft() {
        register(Set.of(), PLAIN);
        ClusterLoad.Account former = running("graph", PLAIN, Footprint.SLOT, 2);

        running("graph", PLAIN, Footprint.SLOT, 1);
        former.close();

        assertThat(cluster.of(PLAIN).total()).isEqualTo(Load.NONE.plus(Footprint.SLOT, 1));
    }

    @Test
    void aTaskWithSeveralSlotsNeedsAllOfThemFree() {
        Footprint three = Footprint.of(false, TaskOptions.DEFAULT.withSlots(3));
        Requirement wide = new Requirement(three, Optional.empty(), 0);
        assertThat(wide.isMetBy(PLAIN, Load.NONE)).isFalse();
        assertThat(wide.isMetBy(RICH, Load.NONE.plus(Footprint.SLOT, 1))).isTrue();
        assertThat(wide.isMetBy(RICH, Load.NONE.plus(three, 1))).isFalse();
    }
}
