package io.akkord.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.protocol.SealedTypes;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.scenario.FaultSet;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The scheduler, its journal and the workers' dataflow through a simulated cluster with faults. */
class SoakTest {

    private static final int SEEDS = 300;

    private static final int LEAVING_SEEDS = 100;

    private static final int STANDSTILL_SEEDS = 80;

    private static final int PARTING_SEEDS = 100;

    private static final int SUSPEND_SEEDS = 50;
    private static final int CROWDED_SEEDS = 80;

    /** A worker is seldom lost just while a body of it has run for long, so a few seeds more may be needed for that. */
    private static final int MOST_SEEDS = 5000;

    /** The first seeds with the rarest events: retries are expedited, a call is suspended, and a pause ends before a change of format. */
    private static final long[] RARE_SEEDS = {352, 504, 1203};

    @Test
    void randomGraphsSurviveRandomFaultsAndNothingThatMustHoldIsEverBroken() {
        Soak soak = new Soak(FaultSet.ALL);
        Set<Class<?>> happened = new HashSet<>();
        int blamed = 0;
        int copied = 0;
        for (long seed = 1; seed <= SEEDS || (blamed == 0 && seed <= MOST_SEEDS); seed++) {
            Soak.Schedule schedule = soak.run(seed);
            assertThat(schedule.violation()).as(soak.commandFor(seed)).isEmpty();
            for (GraphEvent event : schedule.events()) {
                happened.add(event.getClass());
                blamed += event instanceof GraphEvent.WorkerLost lost ? count(lost.executing(), (byte) 1) : 0;
                copied += event instanceof GraphEvent.TasksDispatched dispatched
                        ? count(dispatched.reasons(), GraphEvent.TasksDispatched.REASON_SPECULATIVE)
                        : 0;
            }
        }
        for (long seed : RARE_SEEDS) {
            Soak.Schedule rare = soak.run(seed);
            assertThat(rare.violation()).as(soak.commandFor(seed)).isEmpty();
            rare.events().forEach(event -> happened.add(event.getClass()));
        }
        Soak crowded = new Soak(FaultSet.CROWDED);
        for (long seed = 1; !happened.contains(GraphEvent.EffectsRecalled.class) && seed <= MOST_SEEDS; seed++) {
            Soak.Schedule run = crowded.run(seed);
            assertThat(run.violation()).as(crowded.commandFor(seed)).isEmpty();
            run.events().forEach(event -> happened.add(event.getClass()));
        }
        assertThat(blamed).as("bodies that ran when their worker was lost").isPositive();
        assertThat(copied).as("copies of stragglers").isPositive();
        assertThat(happened)
                .as("facts that some seed led to; if one is missing the simulation is too tame")
                .containsExactlyInAnyOrderElementsOf(SealedTypes.records(GraphEvent.class).stream()
                        // A journal that loses its end breaks most invariants by design; LostCommitsTest covers it.
                        .filter(type -> type != GraphEvent.EventsLost.class)
                        // No simulated operator resets a workflow; WorkflowSweepsTest covers it.
                        .filter(type -> type != GraphEvent.WorkflowReset.class)
                        // No simulated graph has further runs; LongLifeSweepsTest covers them.
                        .filter(type -> type != GraphEvent.RunBegan.class && type != GraphEvent.RunInherited.class)
                        .filter(type -> type != GraphEvent.RunRequested.class)
                        // No simulated schedule has a clock that was ahead; see ScheduleRunsTest.
                        .filter(type -> type != GraphEvent.ScheduleRewound.class)
                        // Only earlier releases have recorded these.
                        .filter(type -> type != GraphEvent.RunDue.class && type != GraphEvent.SignalReceived.class)
                        .toList());
    }

    @Test
    void workersThatLeaveWhenTheyMayCostNothing() {
        Soak soak = new Soak(FaultSet.LEAVING);
        int left = 0;
        for (long seed = 1; seed <= LEAVING_SEEDS; seed++) {
            Soak.Schedule schedule = soak.run(seed);
            assertThat(schedule.violation()).as(soak.commandFor(seed)).isEmpty();
            left += (int) schedule.events().stream()
                    .filter(GraphEvent.WorkerLeaving.class::isInstance)
                    .count();
        }
        assertThat(left).as("workers that left").isGreaterThan(LEAVING_SEEDS / 2);
    }

    @Test
    void aCoordinatorThatStoodStillHasLostNobody() {
        Soak soak = new Soak(FaultSet.STANDSTILL);
        for (long seed = 1; seed <= STANDSTILL_SEEDS; seed++) {
            Soak.Schedule schedule = soak.run(seed);
            assertThat(schedule.violation()).as(soak.commandFor(seed)).isEmpty();
            assertThat(schedule.events()).as(soak.commandFor(seed)).noneMatch(GraphEvent.WorkerLost.class::isInstance);
        }
    }

    @Test
    void workersThatLoseEachOtherEndTheGraphAndNobodyIsLost() {
        Soak soak = new Soak(FaultSet.PARTING);
        int madeAgain = 0;
        for (long seed = 1; seed <= PARTING_SEEDS; seed++) {
            Soak.Schedule schedule = soak.run(seed);
            assertThat(schedule.violation()).as(soak.commandFor(seed)).isEmpty();
            assertThat(schedule.events()).as(soak.commandFor(seed)).noneMatch(GraphEvent.WorkerLost.class::isInstance);
            madeAgain += (int) schedule.events().stream()
                    .filter(GraphEvent.ResultsMissing.class::isInstance)
                    .count();
        }
        assertThat(madeAgain).as("results that were out of reach").isGreaterThan(PARTING_SEEDS / 2);
    }

    @Test
    void workersThatWakeUpBeginNoEffectThatAnotherOneWasGiven() {
        Soak soak = new Soak(FaultSet.SUSPEND);
        int lost = 0;
        for (long seed = 1; seed <= SUSPEND_SEEDS; seed++) {
            Soak.Schedule schedule = soak.run(seed);
            assertThat(schedule.violation()).as(soak.commandFor(seed)).isEmpty();
            lost += (int) schedule.events().stream()
                    .filter(GraphEvent.WorkerLost.class::isInstance)
                    .count();
        }
        assertThat(lost).as("workers that were given up").isPositive();
    }

    @Test
    void tasksMoveAwayFromOccupiedWorkersUnderAllFaults() {
        Soak soak = new Soak(FaultSet.CROWDED);
        int moved = 0;
        for (long seed = 1; seed <= CROWDED_SEEDS; seed++) {
            Soak.Schedule schedule = soak.run(seed);
            assertThat(schedule.violation()).as(soak.commandFor(seed)).isEmpty();
            for (GraphEvent event : schedule.events()) {
                moved += event instanceof GraphEvent.TasksDispatched dispatched
                        ? count(dispatched.reasons(), GraphEvent.TasksDispatched.REASON_MOVED)
                        : 0;
            }
        }
        assertThat(moved).as("tasks that moved").isGreaterThan(CROWDED_SEEDS);
    }

    private static int count(byte[] column, byte value) {
        int n = 0;
        for (byte each : column) {
            n += each == value ? 1 : 0;
        }
        return n;
    }

    @Test
    void theSameSeedDoesTheSame() {
        Soak soak = new Soak(FaultSet.ALL);
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(soak.run(seed).hash())
                    .as("seed %d", seed)
                    .isEqualTo(soak.run(seed).hash());
        }
    }
}
