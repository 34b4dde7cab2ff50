package io.akkord.core.scaling;

import static io.akkord.core.scaling.PoolWorker.State.BUSY;
import static io.akkord.core.scaling.PoolWorker.State.IDLE;
import static io.akkord.core.scaling.PoolWorker.State.LEAVING;
import static io.akkord.core.scaling.PoolWorker.State.QUEUED;
import static io.akkord.core.scaling.PoolWorker.State.STARTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.scaling.PoolWorker.State;
import io.akkord.core.scaling.ScalingPolicy.Observation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScalingPolicyTest {
    private ScalingPolicy policy = policy(0, 6);
    private boolean hasOthers;

    private static ScalingPolicy policy(int minimum, int maximum) {
        return new ScalingPolicy(
                new ScalingRules(minimum, maximum, Integer.MAX_VALUE, Duration.ofSeconds(30), Duration.ofSeconds(100)));
    }

    private static PoolWorker worker(String name, State state) {
        return new PoolWorker(name, state, 0);
    }

    private ScalingDecision at(int second, int desired, PoolWorker... pool) {
        return policy.decide(new Observation(desired, List.of(pool), hasOthers), second * 1_000_000_000L);
    }

    @Test
    void itGrowsAtOnceWithinItsBounds() {
        assertThat(at(0, 100).start()).isEqualTo(6);
        policy = policy(2, 6);
        assertThat(at(0, 0).start()).isEqualTo(2);
    }

    @Test
    void noMoreAreOnTheirWayThanMayStartTogether() {
        policy = new ScalingPolicy(new ScalingRules(0, 6, 2, Duration.ofSeconds(30), Duration.ofSeconds(100)));
        assertThat(at(0, 6).start()).isEqualTo(2);
        assertThat(at(1, 6, worker("a", STARTING), worker("b", STARTING)).start())
                .isZero();
        assertThat(at(2, 6, worker("a", BUSY), worker("b", STARTING)).start()).isOne();
    }

    @Test
    void thoseOnTheirWayCountAsThereAndThoseThatLeaveAgainstTheMaximum() {
        PoolWorker[] pool = {worker("a", QUEUED), worker("b", STARTING), worker("c", LEAVING)};
        assertThat(at(0, 2, pool).start()).isZero();
        assertThat(at(1, 6, pool).start()).isEqualTo(3);
    }

    @Test
    void aWorkerLeavesWhenItWasNeitherDesiredNorBusyForTheIdleTime() {
        at(0, 1, worker("a", IDLE));
        at(20, 0, worker("a", BUSY));
        assertThat(at(50, 0, worker("a", IDLE)).drain()).isEmpty();
        assertThat(at(51, 0, worker("a", IDLE)).drain()).containsExactly("a");
    }

    @Test
    void theIdleTimeBeginsAtTheFirstLookAndAfterLooksWereMissed() {
        assertThat(at(1_000, 0, worker("a", IDLE)).drain()).isEmpty();
        policy.forgetNeeds();
        assertThat(at(2_000, 0, worker("a", IDLE)).drain()).isEmpty();
        assertThat(at(2_031, 0, worker("a", IDLE)).drain()).containsExactly("a");
    }

    @Test
    void thoseThatHaveNotJoinedGoFirstAndThenThoseWithTheLeastToHandOver() {
        PoolWorker[] pool = {
            new PoolWorker("light", IDLE, 1),
            new PoolWorker("very heavy", IDLE, 1_000),
            worker("busy", BUSY),
            worker("starting", STARTING),
            worker("queued", QUEUED)
        };
        at(0, 5, pool);
        ScalingDecision decision = at(31, 2, pool);
        assertThat(decision.stop()).containsExactly("queued", "starting");
        assertThat(decision.drain()).containsExactly("light");
    }

    @Test
    void theLastOneWaitsForThoseThatLeaveAndStaysForItsResultsUnlessOthersCanTakeThem() {
        at(0, 0, worker("a", IDLE), worker("b", IDLE));
        assertThat(at(31, 0, worker("a", IDLE), worker("b", IDLE)).drain()).containsExactly("b");
        assertThat(at(32, 0, worker("a", IDLE), worker("b", LEAVING)).drain()).isEmpty();
        assertThat(at(900, 0, new PoolWorker("a", IDLE, 1)).drain()).isEmpty();
        hasOthers = true;
        assertThat(at(901, 0, new PoolWorker("a", IDLE, 1)).drain()).containsExactly("a");
    }

    @Test
    void aWorkerThatLooksForItsCoordinatorIsNotTakenForOneThatNobodyNeeds() {
        at(0, 0, new PoolWorker("a", IDLE, 1));
        at(500, 0, new PoolWorker("a", IDLE, 1));
        assertThat(at(501, 0, worker("a", STARTING)).changesNothing()).isTrue();
        assertThat(at(590, 0, worker("a", STARTING)).changesNothing()).isTrue();
        assertThat(at(602, 0, worker("a", STARTING)).stop()).containsExactly("a");
    }

    @Test
    void aDrainThatHasNoEffectIsRepeatedAndNotDoubledMeanwhile() {
        PoolWorker[] pool = {worker("a", IDLE), worker("b", IDLE)};
        at(0, 1, pool);
        assertThat(at(31, 1, pool).drain()).containsExactly("b");
        assertThat(at(32, 1, pool).changesNothing()).isTrue();
        assertThat(at(62, 1, pool).drain()).containsExactly("b");
    }

    @Test
    void theTimeoutOfAStartBeginsWhenTheQueueHasEnded() {
        at(0, 1, worker("a", QUEUED));
        assertThat(at(5_000, 1, worker("a", STARTING)).changesNothing()).isTrue();
        assertThat(at(5_100, 1, worker("a", STARTING)).changesNothing()).isTrue();
        ScalingDecision late = at(5_101, 1, worker("a", STARTING));
        assertThat(late.stop()).containsExactly("a");
        assertThat(late.backOff()).contains(Arrivals.FIRST_PAUSE);
        assertThat(at(5_105, 1).start()).isZero();
        assertThat(at(5_106, 1).start()).isOne();
    }

    @Test
    void startsThatFailUnseenAreRepeatedEverLaterUntilAWorkerJoins() {
        List<Integer> starts = new ArrayList<>();
        for (int second = 0; second <= 924; second++) {
            if (at(second, 3).start() > 0) {
                starts.add(second);
            }
        }
        assertThat(starts).containsExactly(0, 6, 17, 38, 79, 160, 321, 622, 923);
        at(925, 3, worker("a", BUSY));
        assertThat(at(929, 3, worker("a", BUSY)).start()).isEqualTo(2);
    }

    @Test
    void aWorkerThatDiesAfterItHasJoinedIsReplacedAtOnce() {
        at(0, 1);
        at(1, 1, worker("a", BUSY));
        ScalingDecision decision = at(2, 1);
        assertThat(decision.start()).isOne();
        assertThat(decision.backOff()).isEmpty();
    }

    @Test
    void anOutageDoesNotCountAgainstAWorkerThatIsStarting() {
        at(0, 1, worker("a", STARTING));
        at(40, 1, worker("a", STARTING));
        policy.forgetNeeds();

        assertThat(at(1_000, 0, worker("a", STARTING)).changesNothing()).isTrue();
        assertThat(at(1_060, 1, worker("a", STARTING)).changesNothing()).isTrue();
        assertThat(at(1_061, 1, worker("a", STARTING)).stop()).containsExactly("a");
    }

    @Test
    void aStartThatWasWithdrawnIsNotTakenForOneThatFailed() {
        policy.withdraw(at(0, 2));

        assertThat(at(1, 2).start()).isEqualTo(2);
    }
}
