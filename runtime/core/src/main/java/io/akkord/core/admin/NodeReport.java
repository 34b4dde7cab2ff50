package io.akkord.core.admin;

import io.akkord.core.liveness.WorkerInfo;
import java.util.List;
import java.util.Optional;

/**
 * A node as a coordinator sees it.
 *
 * @param address {@code host:port}
 * @param roles with the labels of its worker, in ascending order
 * @param version its release; empty if it does not answer, or does not say
 * @param lease empty unless it is a registered worker
 * @param load empty if it does not answer
 */
public record NodeReport(
        String address, List<String> roles, State state, String version, Optional<Lease> lease, Optional<Load> load) {

    public NodeReport {
        roles = List.copyOf(roles);
    }

    /** Where a node stands. */
    public enum State {
        /** It answers, and is not yet a member, or its worker not registered. */
        JOINING,
        UP,
        LEAVING,
        /** It is still a member or registered, and does not answer. */
        UNREACHABLE;

        public static State of(boolean answers, boolean leaves, boolean hasJoined) {
            if (!answers) {
                return UNREACHABLE;
            }
            if (leaves) {
                return LEAVING;
            }
            return hasJoined ? UP : JOINING;
        }
    }

    /**
     * A worker's registration.
     *
     * @param silentMillis age of its last heartbeat
     */
    public record Lease(WorkerInfo worker, long silentMillis, boolean leaving) {}

    /**
     * What a node says of itself; without a worker it has no slots and no results.
     *
     * @param resultBytes of the results in its memory
     * @param spilledBytes of the results on its disk
     * @param heapBytes in use, with garbage
     */
    public record Load(int busySlots, long resultBytes, long spilledBytes, long heapBytes, long heapLimitBytes) {}

    public boolean isCoordinator() {
        return roles.contains("coordinator");
    }

    public Optional<WorkerInfo> worker() {
        return lease.map(Lease::worker);
    }

    /** Whether this is its address, or its worker's id. */
    public boolean isNamed(String name) {
        return address.equals(name)
                || worker().filter(worker -> worker.workerId().equals(name)).isPresent();
    }
}
