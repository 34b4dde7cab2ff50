package io.akkord.execution.sweep;

import io.akkord.api.Disturbance;
import io.akkord.execution.inline.InlineCluster;

/**
 * A moment at which a run can be disturbed.
 *
 * @param when completes a sentence about a disturbance, as in "while Shop.charge ran"
 * @param node the name of the process that has reached the point
 * @param graph the graph on whose behalf it has done so, or an empty text
 * @param resource what is being accessed, or an empty text
 */
record Point(String when, String node, String graph, String resource, boolean isWrite) {
    boolean admits(Disturbance disturbance) {
        return switch (disturbance) {
            case LOST_ANSWER -> isWrite;
            case OUTAGE -> !resource.isEmpty();
            case NODE_OUTAGE -> !resource.isEmpty() && !resource.equals(InlineCluster.JOURNAL);
            case CANCELLATION -> !graph.isEmpty();
            default -> true;
        };
    }

    /** Whether the program is about to change its own files or services. */
    boolean isVisibleWrite() {
        return isWrite && !Disturber.OWN_STORES.contains(resource);
    }

    /** Returns the resource and the verb of an access. */
    String kindOfAccess() {
        return resource + when.replaceFirst(".*? was( \\S+).*", "$1");
    }
}
