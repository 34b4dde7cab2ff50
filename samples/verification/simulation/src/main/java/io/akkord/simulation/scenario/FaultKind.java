package io.akkord.simulation.scenario;

/** A kind of fault that may occur repeatedly in a simulated run. */
public enum FaultKind {
    WORKER_CRASH,
    /** A worker stands still. */
    FREEZE,
    /** A worker is cut off from all others. */
    CUT_OFF,
    /** The actor system of a worker starts anew; its process lives on. */
    SYSTEM_RESTART,
    SUPERVISOR_CRASH,
    COORDINATOR_CRASH,
    EVERYTHING_CRASH,
    /** A worker loses a result. */
    RESULT_LOSS,
    CHECKPOINT_DAMAGE,
    /** The checkpoint store refuses writes for two seconds. */
    STORE_OUTAGE,
    /** A worker is told to leave. */
    LEAVE,
    /** The coordinator stands still. */
    STANDSTILL,
    /** Two workers lose each other. */
    PARTING,
    /** The tasks of another coordinator take all slots of a worker. */
    NEIGHBOUR
}
