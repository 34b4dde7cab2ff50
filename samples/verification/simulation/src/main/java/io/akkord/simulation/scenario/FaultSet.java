package io.akkord.simulation.scenario;

import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.scenario.Plan.Weather;

/** Which kinds of faults a soak lets happen. */
public enum FaultSet {
    /** None at all. */
    NONE,
    /** Messages are lost, repeated, reordered and late. */
    NETWORK,
    /** Workers crash, freeze, are cut off and start anew. */
    WORKERS,
    /** Supervisors and coordinators crash, between any two steps. */
    SUPERVISORS,
    /** Nothing goes wrong, but workers are told to leave and others come, all the time. */
    LEAVING,
    /** Nothing goes wrong, but the coordinator stands still for longer than any lease, again and again. */
    STANDSTILL,
    /** Nothing goes wrong, but workers stand still again and again, in every second schedule together with their clocks. */
    SUSPEND,
    /** Nothing goes wrong, but two workers that see everybody else do not reach each other, some for good. */
    PARTING,
    /** All of these, everything at once, and lost results and damaged checkpoints too. */
    ALL,
    /** As {@link #ALL}, while other graphs keep taking all slots of a worker, so that many tasks move. */
    CROWDED;

    private static final long OFTEN = 30 * SimRandom.MILLI;
    /** Who stands still is replaced only by those that do not. */
    private static final long NOW_AND_THEN = 300 * SimRandom.MILLI;

    boolean hasAll() {
        return this == ALL || this == CROWDED;
    }

    Weather weather(Weather drawn) {
        return hasAll() || this == NETWORK ? drawn : Weather.FINE;
    }

    FaultRates troubles(FaultRates drawn) {
        return switch (this) {
            case ALL -> drawn;
            case CROWDED -> drawn.with(FaultKind.NEIGHBOUR, OFTEN);
            case NONE, NETWORK -> FaultRates.NONE;
            case LEAVING -> atLeast(OFTEN, FaultKind.LEAVE, drawn);
            case STANDSTILL -> atLeast(OFTEN, FaultKind.STANDSTILL, drawn);
            case SUSPEND -> atLeast(NOW_AND_THEN, FaultKind.FREEZE, drawn);
            case PARTING -> atLeast(OFTEN, FaultKind.PARTING, drawn);
            case WORKERS ->
                drawn.only(
                        FaultKind.WORKER_CRASH,
                        FaultKind.FREEZE,
                        FaultKind.CUT_OFF,
                        FaultKind.SYSTEM_RESTART,
                        FaultKind.LEAVE,
                        FaultKind.PARTING);
            case SUPERVISORS ->
                new FaultRates(
                        drawn.only(FaultKind.SUPERVISOR_CRASH, FaultKind.COORDINATOR_CRASH)
                                .means(),
                        drawn.crashAtCommit(),
                        false);
        };
    }

    private static FaultRates atLeast(long mean, FaultKind kind, FaultRates drawn) {
        return FaultRates.NONE.with(kind, Math.max(drawn.mean(kind), mean));
    }
}
