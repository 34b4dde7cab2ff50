package io.akkord.core.lease;

import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.StuckBody;
import io.akkord.core.liveness.WorkerDeath;
import io.akkord.core.load.LoadByCoordinator;
import java.util.List;

/** A worker, as its {@link LeaseClient} sees it. */
public interface LeaseHolder {
    /** This registration and its links are void from now on. The number 0 stands for the time before the first one. */
    void registrationEnded(long registration);

    /** A heartbeat was answered, so the lease lasts for {@code leaseNanos} from the moment when it was sent. */
    void leaseConfirmed(long registration, long sentNanos, long leaseNanos);

    /** Returns how long coordinators may be silent. It outlives the client, so that a slow coordinator is not left repeatedly. */
    AdaptiveTimeout coordinatorTimeout();

    /** Every known coordinator has registered the worker. This may be called repeatedly. */
    default void registered() {}

    /** Called once, when no coordinator has answered for too long and the worker should join the cluster again. */
    default void orphaned() {}

    /** Returns whether the worker is stopping for good. */
    default boolean isLeaving() {
        return false;
    }

    /** An operator wants the worker to leave. This may be called repeatedly. */
    default void askedToLeave() {}

    default List<StuckBody> stuckBodies() {
        return List.of();
    }

    /** Returns what earlier workers on this machine were executing when their processes ended. */
    default List<WorkerDeath> foundDead() {
        return List.of();
    }

    /** Returns the load that the worker has measured last. */
    default LoadByCoordinator load() {
        return LoadByCoordinator.NONE;
    }
}
