package io.akkord.core.explain;

import io.akkord.api.GraphStatus;
import java.util.List;
import java.util.Map;

/**
 * Why tasks of a graph have failed for good.
 *
 * @param causes those of the most tasks first
 * @param cancelled tasks that a client cancelled
 * @param skipped tasks that do not run because of the others
 * @param lostWorkers addresses of workers that were lost while they had tasks of it, which ran again elsewhere
 */
public record FailureReport(
        GraphStatus status, List<Cause> causes, int cancelled, int skipped, List<String> lostWorkers) {

    /**
     * Tasks of one operation whose innermost exceptions are of one class, and were thrown at one place.
     *
     * @param type class of that exception
     * @param message that of the first task
     * @param place innermost frame that is not the JDK's; empty if there is none
     * @param keys of the first few tasks
     * @param nodes how many failed on each node; without those that failed on none
     */
    public record Cause(
            int tasks,
            String operation,
            String type,
            String message,
            String place,
            List<String> keys,
            Map<String, Integer> nodes) {}
}
