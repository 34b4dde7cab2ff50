package io.akkord.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** Covers the situations that the simulation does not produce. */
class CoordinatorLeaseTest {

    private static final long SECOND = 1_000_000_000L;

    private final CoordinatorLease lease = new CoordinatorLease(holder("own"), Duration.ofSeconds(7));

    @Test
    void theRowsOfACopiedDatabaseExpireWithoutBeingJoined() {
        List<LeaseStep> steps = run(12, GossipView.alone(false), "", second -> List.of(member(5)));

        assertThat(steps).contains(new LeaseStep.Expire(member(5))).noneMatch(LeaseStep.Enter.class::isInstance);
    }

    @Test
    void aMemberOfAnotherClusterNeverServesAndResigns() {
        List<LeaseStep> steps = run(90, GossipView.alone(true), "", second -> List.of(member(second)));

        assertThat(steps)
                .hasOnlyElementsOfTypes(LeaseStep.Wait.class, LeaseStep.Resign.class)
                .last()
                .isInstanceOf(LeaseStep.Resign.class);
    }

    @Test
    void aMemberHasOneLeaseToWriteItsFirstRow() {
        assertThat(run(11, new GossipView(true, List.of("new"), List.of()), "own", second -> List.of()))
                .containsExactly(new LeaseStep.Down("new"));
    }

    private List<LeaseStep> run(int seconds, GossipView gossip, String cluster, IntFunction<List<LeaseRow>> others) {
        List<LeaseStep> steps = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            LeaseRow own = lease.nextRenewal(gossip, second * SECOND);
            List<LeaseRow> rows = new ArrayList<>(others.apply(second));
            rows.add(new LeaseRow(own.holder(), own.renewal(), cluster, own.isMember(), own.unreachable()));
            steps.addAll(lease.renewed(rows, second * SECOND));
        }
        return steps;
    }

    private static LeaseRow member(long renewal) {
        return new LeaseRow(holder("other"), renewal, "other", true, List.of());
    }

    private static LeaseRow.Holder holder(String id) {
        return new LeaseRow.Holder(id, id + ":2551", "", Duration.ofSeconds(10));
    }
}
