package io.akkord.core.graph;

import io.akkord.api.internal.ClusterFeature;

/**
 * The version of a cluster says which stored formats and messages its nodes may write. It is raised only when every node
 * understands the new ones, so that a cluster can be upgraded while it runs, and rolled back until then. Code does not
 * compare versions, but asks whether a {@link ClusterFeature} is in one.
 */
public final class ClusterVersion {

    /** The version of release 0.2, which has none of the features. */
    public static final int OLDEST = 2;

    /** The highest version that this build understands. */
    public static final int NEWEST = 5;

    private ClusterVersion() {}
}
