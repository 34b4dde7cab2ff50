package io.akkord.core.liveness;

import java.util.List;
import java.util.Set;

/**
 * The registered workers, as a coordinator's directory publishes them.
 *
 * @param version differs after each change
 * @param leaving ids of the workers that are about to leave
 * @param deaths what other workers were executing when their processes ended
 * @param stuck the task bodies that ignore their interrupt
 */
public record Roster(
        long version, List<WorkerInfo> workers, Set<String> leaving, List<WorkerDeath> deaths, List<StuckBody> stuck) {
    public static final Roster EMPTY = new Roster(0, List.of(), Set.of(), List.of(), List.of());
}
