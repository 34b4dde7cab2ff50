package io.akkord.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.admin.NodeReport.State;
import io.akkord.core.liveness.WorkerInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DrainPlanTest {

    private static NodeReport worker(String address, State state, Set<String> labels, Map<String, Integer> resources) {
        WorkerInfo info = new WorkerInfo("id-" + address, 1, 1, address, labels, 4, resources, 0, "path", "host", 1);
        return new NodeReport(
                address,
                List.of("worker"),
                state,
                "",
                Optional.of(new NodeReport.Lease(info, 0, false)),
                Optional.empty());
    }

    private static NodeReport coordinator(String address, State state) {
        return new NodeReport(address, List.of("coordinator"), state, "", Optional.empty(), Optional.empty());
    }

    @Test
    void workersThatLeaveOrDoNotAnswerStandInForNobody() {
        NodeReport drained = worker("a", State.UP, Set.of("ssd", "eu"), Map.of("gpu", 1));
        List<NodeReport> all = List.of(
                drained,
                worker("b", State.UP, Set.of("eu"), Map.of()),
                worker("c", State.LEAVING, Set.of("ssd"), Map.of()),
                worker("d", State.UNREACHABLE, Set.of(), Map.of("gpu", 1)));

        DrainPlan plan = DrainPlan.of(drained, all, List.of());

        assertThat(plan.slotsLeft()).isEqualTo(4);
        assertThat(plan.lacking()).containsExactly("gpu", "ssd");
        assertThat(plan.refused()).isFalse();
    }

    @Test
    void aCoordinatorLeavesOnlyIfAnotherStays() {
        NodeReport drained = coordinator("a", State.UP);

        assertThat(DrainPlan.of(drained, List.of(drained, coordinator("b", State.LEAVING)), List.of())
                        .refused())
                .isTrue();
        assertThat(DrainPlan.of(drained, List.of(drained, coordinator("b", State.UP)), List.of())
                        .refused())
                .isFalse();
    }
}
